"""Runs haplan under the name kubectl-haplan. A wheel cannot hold a symbolic link."""

import os
import sys


def main():
    # pipx links to this script from another directory.
    scripts = os.path.dirname(os.path.realpath(sys.argv[0]))
    os.execv(os.path.join(scripts, "haplan"), ["kubectl-haplan", *sys.argv[1:]])

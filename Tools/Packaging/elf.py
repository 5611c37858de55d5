"""Reads the two facts about an executable that decide where it can run."""

import struct
from typing import Optional

MACHINES = {62: "amd64", 183: "arm64"}
PT_INTERP = 3


def machine(program: bytes) -> Optional[str]:
    """Returns amd64 or arm64, or None for any other file, such as a script."""
    if len(program) < 64 or not program.startswith(b"\x7fELF\x02\x01"):
        return None
    return MACHINES.get(struct.unpack_from("<H", program, 18)[0])


def is_static(program: bytes) -> bool:
    """Returns whether the program runs without a dynamic loader."""
    if not machine(program):
        return False
    start, size, count = struct.unpack_from("<Q14xHH", program, 32)
    return all(struct.unpack_from("<I", program, start + n * size)[0] != PT_INTERP for n in range(count))

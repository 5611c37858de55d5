"""Runs the shell steps of a CI job against a release that is served on loopback.

Usage: ci_jobs.py HAPLAN REPOSITORY DIRECTORY github|gitlab|action|guide

`guide` is the job in docs/ci.md, which needs no release.
"""
import functools, http.server, os, pathlib, re, shutil, subprocess, sys, threading
import yaml

haplan, repository, top, system = sys.argv[1], *map(pathlib.Path, sys.argv[2:4]), sys.argv[4]
work, dist, temp = top / "work", top / "dist", top / "temp"
work.mkdir()
temp.mkdir()

# A debug build takes minutes to compress, so the release holds a script that runs it.
wrapper = top / "wrapper"
wrapper.write_text(f'#!/bin/sh\nexec "{haplan}" "$@"\n')
wrapper.chmod(0o755)


class Handler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


def serve_release() -> str:
    """Packages and serves a release, and returns its URL."""
    subprocess.run(["sh", repository / "bin/release", dist], check=True, capture_output=True,
                   env={**os.environ, "HAPLAN": str(wrapper)})
    server = http.server.HTTPServer(("127.0.0.1", 0), functools.partial(Handler, directory=dist))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


url = "" if system == "guide" else serve_release()


def git(*words):
    command = ["git", "-c", "user.name=n", "-c", "user.email=n@example.com", *words]
    return subprocess.run(command, cwd=work, check=True, capture_output=True, text=True).stdout


def commit(zones, requirements="[1 machine]"):
    """Commits a change on top of the base branch. The cluster is in the second of two directories."""
    for name, layout in ("dev", "a: 1, b: 1, c: 1"), ("prod", zones):
        (work / name).mkdir(exist_ok=True)
        (work / name / "cluster.yaml").write_text(
            f"apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {{name: {name}}}\n"
            f"spec:\n  controlPlane: {{zones: {{{layout}}}}}\n  etcd: stacked\n")
    (work / ".haplan.yaml").write_text(f"requirements: {{survive: {requirements}}}\n")
    git("add", "dev", "prod", ".haplan.yaml")
    git("commit", "--allow-empty", "-m", "change")


def generate(*flags):
    result = subprocess.run([haplan, "init", "--ci", system, "--print", *flags],
                            check=True, capture_output=True, text=True)
    return yaml.safe_load(result.stdout), result.stderr


def shell(script, env):
    return subprocess.run(["bash", "-e", "-c", script], cwd=work, env={**os.environ, **env},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def run_github(steps: list[dict], job_env: dict[str, str], context: dict, base: str = "main") -> tuple[int, str]:
    """Runs the steps as a runner does, and returns the status and the log. `base` is empty for a push."""
    def expand(values):
        def value(match):
            terms = [term.strip() for term in match[1].split("||")]
            return next(filter(None, (t[1:-1] if t[0] == "'" else context.get(t) for t in terms)), "")
        return {key: re.sub(r"\$\{\{(.*?)\}\}", value, text) for key, text in values.items()}

    def holds(condition):
        name, operator, value = re.fullmatch(r"(\S+) ([!=]=) '(.*)'", condition).groups()
        return (context.get(name, "") == value) == (operator == "==")

    shutil.rmtree(temp)
    temp.mkdir()
    (temp / "path").write_text("")
    context = {**context, "runner.temp": str(temp)}
    env = {"RUNNER_TEMP": str(temp), "GITHUB_PATH": str(temp / "path"), "GITHUB_BASE_REF": base,
           "RUNNER_OS": "Linux", "RUNNER_ARCH": "X64", "GITHUB_OUTPUT": str(temp / "output"),
           "GITHUB_STEP_SUMMARY": str(temp / "summary"), **expand(job_env)}
    env["GIT_CONFIG_GLOBAL"] = str(temp / "gitconfig")
    context["env.HAPLAN_RELEASE"] = env.get("HAPLAN_RELEASE")
    status, log = 0, ""
    for step in (step for step in steps if "run" in step or "actions/cache" in step["uses"]):
        if status and "always()" not in step.get("if", ""):
            continue
        if system != "github" and not all(
                holds(term) for term in step.get("if", "always()").split(" && ") if term != "always()"):
            continue
        if "uses" in step:
            options = expand(step["with"])
            entry = top / "cache" / options["key"].replace("/", "_")
            if "/save@" in step["uses"]:
                shutil.rmtree(entry, ignore_errors=True)
                shutil.copytree(options["path"], entry)
            elif entry.exists():
                shutil.copytree(entry, options["path"])
                context[f"steps.{step['id']}.outputs.cache-hit"] = "true"
            continue
        (temp / "output").write_text("")
        is_installed = bool((temp / "path").read_text())
        env["PATH"] = ":".join((temp / "path").read_text().split() + [os.environ["PATH"]])
        result = shell(step["run"], {**env, **expand(step.get("env", {}))})
        status, log = status or result.returncode, log + result.stdout
        for line in (temp / "output").read_text().splitlines():
            key, value = line.split("=", 1)
            context[f"steps.{step['id']}.outputs.{key}"] = value
        if status and not is_installed:
            break
    return status, log


def run(job, variable=None, release=url):
    if system == "action":
        return run_action({"release": release, "paths": "dev\nprod\n", "compare": "origin/main...HEAD"}, "pull_request")
    if system == "github":
        job = job["jobs"]["haplan"]
        return run_github(job["steps"], job["env"], {"vars.HAPLAN_RELEASE": variable})
    job = job["haplan"]
    # With rules, the job would create a merge request pipeline that lacks the other jobs.
    assert "rules" not in job
    env = {**job["variables"], "CI_PROJECT_DIR": str(work), "TMPDIR": str(temp), "CI_DEFAULT_BRANCH": "main",
           **({"HAPLAN_RELEASE": variable} if variable else {})}
    target = git("rev-parse", "origin/main").strip()
    branch, merge_request, merged_results = (
        shell("\n".join(job["before_script"] + job["script"]), {**env, **pipeline})
        for pipeline in ({"CI_COMMIT_BRANCH": "topic"},
                         {"CI_MERGE_REQUEST_DIFF_BASE_SHA": target, "CI_MERGE_REQUEST_TARGET_BRANCH_SHA": ""},
                         {"CI_MERGE_REQUEST_DIFF_BASE_SHA": "HEAD~", "CI_MERGE_REQUEST_TARGET_BRANCH_SHA": target}))
    assert branch.returncode == merge_request.returncode == merged_results.returncode, (branch, merge_request, merged_results)
    return branch.returncode, branch.stdout


def expect(result, status, text=""):
    assert result[0] == status and text in result[1], result


def write_action_source() -> pathlib.Path:
    """Creates the action's directory, with a stand-in for the build."""
    source = top / "action"
    for name in "Sources", "bin", ".build":
        (source / name).mkdir(parents=True)
    (source / "Package.swift").write_text("")
    (source / "bin/haplan").write_text(f'#!/bin/sh\necho BUILDING\nln -sf "{wrapper}" "{source}/.build/haplan"\n')
    (source / "bin/haplan").chmod(0o755)
    return source


def run_action(inputs: dict[str, str], event: str) -> tuple[int, str]:
    """Runs the action with the `with` section of a step."""
    action = yaml.safe_load((repository / "action.yml").read_text())
    assert inputs.keys() <= action["inputs"].keys(), inputs
    base = "main" if event == "pull_request" else ""
    context = {f"inputs.{name}": inputs.get(name, entry["default"]).replace("${{ github.base_ref }}", base)
               for name, entry in action["inputs"].items()}
    return run_github(action["runs"]["steps"], {}, {**context, "github.action_path": str(top / "action")}, base)


def check_git_source(open_job: dict) -> None:
    """Builds from a local repository, with a stand-in for the build, from an empty cache and from a full one."""
    source = top / "haplan.git"
    (source / "bin").mkdir(parents=True)
    (source / "bin/haplan").touch(0o755)

    def publish(version: str) -> None:
        (source / "bin/haplan").write_text(
            f'#!/bin/sh\necho BUILDING {version}\ncd "$(dirname "$0")/.."\nmkdir .build\nln -s "{wrapper}" .build/haplan\n')
        for words in ["init"], ["add", "."], ["commit", "-m", version]:
            git("-C", source, *words)

    publish("pinned")
    job, remark = generate("--from", f"file://{source}")
    assert "swift:" in str(job) and "not pinned" not in remark, remark
    publish("later")
    expect(run(job), 0, "BUILDING pinned")
    source.rename(top / "gone.git")
    result = run(job)
    assert result[0] == 0 and "BUILDING" not in result[1], result
    expect(run(open_job, variable=f"file://{top}/gone.git"), 0, "BUILDING later")


def check_guide() -> None:
    """Runs the documented job for both events, on a harmless change and two harmful ones."""
    blocks = (repository / "docs/ci.md").read_text().split("```")
    text = next(block for block in blocks if "OWNER/haplan" in block).removeprefix("yaml\n")
    # The other loaders read the key `on` as a boolean.
    workflow = yaml.load(text, yaml.BaseLoader)
    assert workflow["on"] == {"pull_request": "", "push": {"branches": ["main"]}}, workflow
    checkout, inputs = (step["with"] for step in workflow["jobs"]["haplan"]["steps"])
    assert checkout == {"fetch-depth": "0"}, checkout
    programs = top / "programs"
    programs.mkdir()
    (programs / "swift").symlink_to("/usr/bin/true")
    os.environ["PATH"] = f"{programs}:{os.environ['PATH']}"
    write_action_source()
    expect(run_action(inputs, "push"), 0, "BUILDING")

    for zones, event, status, reason in (
        ("a: 2, b: 1, c: 2", "push", 0, "Skipping haplan diff"),
        ("a: 2, b: 1, c: 2", "pull_request", 0, "no regressions"),
        ("a: 1, b: 1", "push", 1, "requirement-unmet"),
        ("a: 1, b: 1", "pull_request", 1, "requirement-unmet"),
        # Only `diff` fails this change.
        ("a: 1, b: 1, c: 1", "push", 0, "Skipping haplan diff"),
        ("a: 1, b: 1, c: 1", "pull_request", 1, "worse"),
    ):
        commit(zones)
        result = run_action(inputs, event)
        expect(result, status, reason)
        summary = (temp / "summary").read_text()
        assert summary and "BUILDING" not in result[1], result
        assert event == "push" or summary in result[1], result

    # A revision that needs no base branch is compared on a push too.
    expect(run_action({"compare": "origin/main...HEAD"}, "push"), 1, "worse")
    # A shallow checkout fails only if a comparison is requested.
    git("update-ref", "-d", "refs/remotes/origin/main")
    (work / ".git/shallow").write_text(git("rev-parse", "HEAD"))
    expect(run_action({}, "pull_request"), 0)
    expect(run_action(inputs, "pull_request"), 2, "fetch-depth")


git("init", "-b", "main")
commit("a: 2, b: 2, c: 1")
git("update-ref", "refs/remotes/origin/main", "HEAD")
if system == "guide":
    check_guide()
    print("passed")
    sys.exit()
if system == "action":
    job = yaml.safe_load((repository / "action.yml").read_text())
    # Without a release, the action builds once for each version of its source.
    source = write_action_source()
    for version, builds in ("1", True), ("1", False), ("2", True):
        (source / "Sources/main.swift").write_text(version)
        result = run(job, release="")
        assert result[0] == 0 and ("BUILDING" in result[1]) == builds, result
    first = next(step for step in job["runs"]["steps"] if "command -v swift" in step.get("run", ""))
    bare = subprocess.run(["/bin/bash", "-c", first["run"]], env={"PATH": str(source / "Sources")},
                          capture_output=True, text=True)
    assert bare.returncode == 1 and "::error::This runner has no Swift" in bare.stdout, bare
else:
    job, remark = generate()
    if built_in := os.environ["BUILT_IN_RELEASE"]:
        # This job must not run without the variable, because it would download from the real URL.
        assert built_in in str(job) and "HAPLAN_RELEASE" not in remark, remark
    else:
        assert "HAPLAN_RELEASE" in remark and "--from" in remark, remark
        expect(run(job), 2, "variable HAPLAN_RELEASE")
    expect(run(job, variable=url + "/"), 0)
    check_git_source(job)
    job, remark = generate("--from", url)
    assert "HAPLAN_RELEASE" not in remark, remark
    assert ("cannot block a merge" in remark and "  rules: [" in remark) if system == "gitlab" else not remark, remark
expect(run(job), 0)
# `check` fails this change, and only `diff` fails the next two.
commit("a: 1, b: 1")
expect(run(job), 1, "requirement-unmet")
commit("a: 1, b: 1, c: 1")
expect(run(job), 1)
commit("a: 2, b: 2, c: 1", requirements="[]")
expect(run(job), 1)
commit("a: 2, b: 2, c: 1")
expect(run(job), 0)
# A requirement that cannot be verified fails, unless the repository's own policy lowers it.
commit("a: 2, b: 2, c: 1", requirements="[1 rack]")
git("update-ref", "refs/remotes/origin/main", "HEAD")
expect(run(job), 1, "requirement-level-unknown")
(work / ".haplan.yaml").write_text("severity: {requirement-level-unknown: warning}\n")
expect(run(job), 0)
with next(dist.glob("*.tar.gz")).open("ab") as archive:
    archive.write(b"x")
expect(run(job), 1, "FAILED")
print("passed")

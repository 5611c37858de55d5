import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The artifacts that `bin/release` builds, including the man pages.
@Suite struct ReleaseTests {
  @Test func `man pages pass groff and cover every command`() throws {
    let directory = try TemporaryDirectory()
    #expect(try Haplan.run(["man", "--output-dir", "m"], cwd: directory.url).status == 0)
    let names = try FileManager.default.contentsOfDirectory(atPath: directory.file("m/man1").path)
    #expect(Set(names).isSuperset(of: ["haplan.1", "haplan-check.1", "haplan-config-show.1"]))
    let page = try directory.read("m/man1/haplan-check.1")
    for part in ["write\\-baseline", ".SH EXAMPLES", "\\-\\-fail\\-on"] {
      #expect(page.contains(part), "\(part)")
    }
    #expect(try directory.read("m/man5/haplan.yaml.5").contains("per\\-file\\-ignores"))
    #expect(try Haplan.run(["man", "nothing"]).status == 2)
  }

  @Test(.requires("groff", CompletionTests.has("groff")))
  func `groff accepts the man pages`() throws {
    let directory = try TemporaryDirectory()
    #expect(try Haplan.run(["man", "--output-dir", "m"], cwd: directory.url).status == 0)
    let script = """
      for page in m/*/*; do groff -man -ww -z -T utf8 "$page" || exit 1; done
      """
    let groff = try Haplan.shell(script, [], cwd: directory.url)
    #expect(groff.status == 0)
    #expect(groff.stderr.isEmpty, "\(groff.stderr)")
  }

  @Test(
    .slow, .requiresLinux(for: "the Debian package"),
    .requires("dpkg-deb", CompletionTests.has("dpkg-deb")))
  func `the packages of one binary are complete and reproducible`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; export HAPLAN="$1/haplan"
      # A word for the program, which would take minutes to pack as it is built for tests.
      printf '#!/bin/sh\\nexec "%s" "$@"\\n' "$0" >"$HAPLAN"; chmod +x "$HAPLAN"
      sh bin/release "$1/one" 2>/dev/null; sh bin/release "$1/two" 2>/dev/null
      cd "$1"; cmp one/checksums.txt two/checksums.txt
      cd one; sha256sum --check checksums.txt >/dev/null; tar xzf haplan-*.tar.gz
      ls; cd haplan-*/; ./haplan --version; ls completions man/man1
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, directory.url.path])
    #expect(result.status == 0, "\(result.stderr)")
    let version = try Haplan.run(["--version"]).stdout
    #expect(result.stdout.contains(version))
    for name in ["checksums.txt", "haplan.bash", "_haplan", "haplan.fish", "haplan-check.1"] {
      #expect(result.stdout.contains("\(name)\n"), "\(name)")
    }
    let unpack = """
      dpkg-deb -x one/haplan_*.deb tree && cd tree/usr && ./bin/haplan --version
      test -s share/bash-completion/completions/haplan && test -s share/man/man1/haplan.1.gz
      """
    let package = try Haplan.shell(unpack, [], cwd: directory.url)
    #expect(package.status == 0, "\(package.stderr)")
  }

  @Test func `the release build falls back to the plain one without the LLVM tools`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; mkdir "$0/bin" "$0/Tools"; cp Tools/build-with-profile Tools/optimized-build.sh "$0/Tools"
      for name in build install-needs swiftc; do printf '#!/bin/sh\\necho %s\\n' $name >"$0/bin/$name"; done
      chmod +x "$0"/bin/*; PATH="$0/bin:$PATH" "$0/Tools/build-with-profile"
      """
    let result = try Haplan.shell(script, [directory.url.path])
    #expect(result.status == 0 && result.stdout.hasSuffix("\nbuild\n"), "\(result.stderr)")
    #expect(result.stderr.contains("building without a profile"))
  }

  @Test func `a release stops if its binary fails the command tests`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; mkdir -p "$0/bin" "$0/Tools" "$0/$(dirname "$1")"; cp bin/release "$0/bin"; cp "$1" "$0/$1"
      cd "$0"; printf '#!/bin/sh\\n' | tee bin/install-needs >Tools/build-with-profile
      printf '#!/bin/sh\\necho "tested $1"; exit 1\\n' >Tools/test-binary
      chmod +x bin/* Tools/*; bin/release
      """
    let address = "Sources/Features/UserManual/ReleaseAddress.swift"
    let result = try Haplan.shell(script, [directory.url.path, address])
    #expect(result.status == 1 && result.stdout == "tested .build/bin/haplan\n", "\(result.stderr)")
  }

  @Test func `a failure of tar leaves no tarball`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      for name in tar gtar; do ln -s /usr/bin/false "$1/$name"; done
      PATH="$1:$PATH" HAPLAN="$0" bin/release "$1/dist" || ls "$1/dist" "$1/tar"
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, directory.url.path])
    #expect(
      result.stderr.contains("GNU tar") && !result.stdout.contains(".tar.gz")
        && !result.stdout.isEmpty)
  }

  /// Only `uname` is replaced, so this checks the choice of packages and not that they run on a Mac.
  @Test func `a release for macOS has a wheel, and reports the missing Linux packages`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; export HAPLAN="$1/haplan"; printf '#!/bin/sh\\nexec "%s" "$@"\\n' "$0" >"$HAPLAN"
      printf '#!/bin/sh\\n[ "$1" = -s ] && echo Darwin || echo arm64\\n' >"$1/uname"
      chmod +x "$HAPLAN" "$1/uname"; PATH="$1:$PATH" sh bin/release "$1/dist"
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, directory.url.path])
    let packages = try directory.read("dist/checksums.txt")

    #expect(packages.contains("darwin-arm64.tar.gz") && packages.contains("-macosx_15_0_"))
    #expect(!packages.contains(".deb") && result.stderr.contains("skipped the Linux packages"))
    #expect(try directory.read("dist/haplan.rb").contains("depends_on \"libyaml\""))
  }

  @Test func `the index lists every platform of one version`() throws {
    let directory = try TemporaryDirectory()
    let current = ["haplan-1.2.3-linux-amd64.tar.gz", "haplan-1.2.3-linux-arm64.tar.gz"]
    for name in current + ["haplan-1.2.2-linux-amd64.tar.gz"] { try directory.write(name, name) }
    let result = try Haplan.shell("Tools/Packaging/index 1.2.3 \"$0\"", [directory.url.path])
    #expect(result.status == 0, "\(result.stderr)")
    for file in ["checksums.txt", "krew.yaml", "haplan.rb"] {
      let text = try directory.read(file)
      #expect(current.allSatisfy { text.contains($0) } && !text.contains("1.2.2-"), "\(file)")
    }
  }

  /// Mirrors krew's manifest validation (krew internal/index/validation).
  @Test func `the plugin manifest passes krew's validation`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; export HAPLAN="$1/haplan"; printf '#!/bin/sh\\nexec "%s" "$@"\\n' "$0" >"$HAPLAN"
      chmod +x "$HAPLAN"; RELEASES="file://$1/dist" sh bin/release "$1/dist" 2>/dev/null
      cd "$1/dist"; python3 - <<'PYTHON'
      import hashlib, re, tarfile, yaml
      plugin = yaml.safe_load(open("krew.yaml"))
      assert plugin["apiVersion"] == "krew.googlecontainertools.github.com/v1alpha2"
      assert plugin["kind"] == "Plugin" and re.fullmatch("[a-z0-9-]+", plugin["metadata"]["name"])
      spec = plugin["spec"]
      assert re.fullmatch(r"v\\d+\\.\\d+\\.\\d+", spec["version"]), spec["version"]
      assert 0 < len(spec["shortDescription"]) <= 50 and spec["description"] and spec["homepage"]
      for platform in spec["platforms"]:
          assert platform["selector"]["matchLabels"].keys() <= {"os", "arch"}
          archive = open(platform["uri"].removeprefix("file://"), "rb").read()
          assert hashlib.sha256(archive).hexdigest() == platform["sha256"]
          names = tarfile.open(platform["uri"].removeprefix("file://")).getnames()
          assert all(f["from"] in names for f in platform["files"]), platform["files"]
          assert platform["files"][0]["from"].endswith("/" + platform["bin"])
      print("taken")
      PYTHON
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, directory.url.path])
    #expect(result.stdout == "taken\n", "\(result.stderr)")
  }

  /// Runs the real lintian, if it is installed. Warnings that arise because a script replaces the
  /// binary are ignored.
  @Test(.slow, .requires("lintian", CompletionTests.has("lintian")))
  func `lintian reports nothing`() throws {
    let directory = try TemporaryDirectory()
    let script = """
      set -e; export HAPLAN="$1/haplan"; printf '#!/bin/sh\\nexec "%s" "$@"\\n' "$0" >"$HAPLAN"
      chmod +x "$HAPLAN"; sh bin/release "$1/dist" 2>/dev/null
      lintian --allow-root "$1"/dist/*.deb 2>&1 | grep -v 'override\\|architecture-independent' || true
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, directory.url.path])
    #expect(result.stdout.isEmpty, "\(result.stdout)")
  }
}

import FormatRegistry
import FormatSupport
import Syntax

/// The file names under which format detection reads an input, because readers depend on the name.
private let names = [
  "input.yaml", "input.json", "input.txt", "install.sh", "main.tf", "etcd.service", "haproxy.cfg",
  "nginx.conf", "keepalived.conf", "hosts.ini", "etcd.env", "README.md", "k3s/config.yaml",
]

/// The entry point for libFuzzer. An even first byte selects a file name for format detection and
/// the readers, and an odd one selects a parser. The other bytes are the file. From 224 on, they
/// generate an Ansible repository instead.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ start: UnsafePointer<UInt8>, _ count: Int) -> CInt {
  guard count > 0 else { return 0 }
  let choice = Int(start[0] / 2)
  let file = SourceFile(
    id: FileID(0), path: names[choice % names.count],
    bytes: Array(UnsafeBufferPointer(start: start + 1, count: count - 1)))
  guard start[0] < 224 else {
    Repository(file.bytes).read()
    return 0
  }
  guard !start[0].isMultiple(of: 2) else {
    _ = Formats.read(FormatInput(file))
    return 0
  }
  switch choice % 7 {
  case 0: _ = ShellScript(MappedText(file))
  case 1: _ = HCLFile(file)
  case 2: _ = JSONParser.parse(file)
  case 3:
    for entry in UnitFile(MappedText(file)).sections.flatMap(\.entries) {
      _ = ExecCommand.read(entry)
    }
  case 4: _ = HAProxyConfig(file)
  case 5: _ = BlockConfig(file, .nginx)
  default: _ = BlockConfig(file, .keepalived)
  }
  return 0
}

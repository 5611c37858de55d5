import Syntax
import Testing

@Suite struct CommentTests {
  private func code(_ text: String, named name: String) -> String {
    let file = SourceFile(id: FileID(0), path: name, text: text).withoutComments
    return file.text(file.span)
  }

  @Test(arguments: [
    ("a.yaml", "a: it's # one\n# two", "a: it's #    \n#    "),
    ("a.yaml", "a: |\n  it's\n  # one\nb: 1 # two", "a: |\n  it's\n  #    \nb: 1 #    "),
    ("a.yaml", "a: |\n x\nb: 'y\n z'\n# one", "a: |\n x\nb: 'y\n z'\n#    "),
    ("a.tf", "/* one\ntwo */\na = 1 // x", "/*    \n    */\na = 1 //  "),
    ("hosts", "; one\nm1 ip=1 # two", ";    \nm1 ip=1 #    "),
    ("keepalived.conf.j2", "! one\n# two", "!    \n#    "),
    ("run", "#!/bin/sh\n# one \\", "#!/bin/sh\n#     \\"),
    ("a.md", "# Title\n<!-- one -->", "# Title\n<!--     -->"),
  ])
  func `a comment's text becomes spaces`(name: String, text: String, expected: String) {
    #expect(code(text, named: name) == expected)
  }

  @Test(arguments: [
    ("a.yaml", "a: 'one # two'\nb: c#d"), ("a.yaml", "a: \"one\n  # two\"\nb: 'it''s # x'"),
    ("a.yaml", "#cloud-config\n#@ end\n# {% endif %}"), ("a.tf", "a = \"https://b # c\""),
    ("a.cfg", "server a #ADDRESS#:6443"), ("a.service", "ExecStart=etcd # --name a"),
    ("paste.txt", "# etcdctl member list"),
  ])
  func `other text stays`(name: String, text: String) {
    #expect(code(text, named: name) == text)
  }
}

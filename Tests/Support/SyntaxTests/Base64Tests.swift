import Syntax
import Testing

struct Base64Tests {
  @Test(arguments: [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foobar", "Zm9vYmFy")])
  func `the test vectors of RFC 4648 match`(plain: String, encoded: String) {
    #expect(Base64.decoded(Array(encoded.utf8)) == Array(plain.utf8))
  }

  @Test func `line breaks and missing padding are accepted`() {
    #expect(Base64.decoded(Array("Zm9v\r\n Yg".utf8)) == Array("foob".utf8))
  }

  @Test func `other characters are rejected`() {
    #expect(Base64.decoded(Array("Zm9v!mFy".utf8)) == nil)
  }
}

internal import CheckPipeline
internal import Syntax

/// A Language Server Protocol 3.17 server that provides diagnostics, hover, completion, code
/// actions and code lenses.
package struct LanguageServer {
  private enum Failure: Int {
    case parse = -32700
    case invalidRequest = -32600
    case methodNotFound = -32601
    case notInitialized = -32002
  }

  private let write: ([UInt8]) -> Void
  private var documents: [String: OpenDocument] = [:]
  /// `nil` if the editor has no directory open.
  private var workspace: Workspace?
  /// The paths of other files for which diagnostics were published, and may need to be cleared.
  private var publishedPaths: Set<String> = []
  private var isInitialized = false
  private var isShutDown = false
  private var hasExited = false

  /// Serves requests until the client sends `exit` or `read` returns no bytes. Returns the exit
  /// status that the protocol specifies: 0 if the client sent `shutdown` first, otherwise 1.
  package static func serve(
    read: () -> [UInt8], write: @escaping ([UInt8]) -> Void
  ) -> Int32 {
    var server = LanguageServer(write: write)
    var stream = MessageStream()
    while !server.hasExited {
      let bytes = read()
      guard !bytes.isEmpty else { break }
      stream.append(bytes)
      reading: while !server.hasExited {
        switch stream.next() {
        case .message(let message): server.handleMessage(message)
        case .incomplete: break reading
        case .broken: return 1
        }
      }
    }
    return server.isShutDown ? 0 : 1
  }

  // MARK: Messages

  private mutating func handleMessage(_ message: [UInt8]) {
    let file = SourceFile(id: FileID(0), path: "message", bytes: message)
    let parsed = JSONParser.parse(file)
    guard parsed.problems.isEmpty, let root = parsed.documents.first?.root,
      root.kind == .mapping
    else { return replyWithError(nil, .parse, "the message is not a JSON object") }
    let id = root["id"]
    guard let method = root["method"]?.text else {
      if id == nil { replyWithError(nil, .invalidRequest, "the message has no method") }
      return
    }
    let parameters = root["params"]
    if method == "exit" {
      hasExited = true
    } else if let id {
      handleRequest(method, id, parameters)
    } else {
      handleNotification(method, parameters)
    }
  }

  private mutating func handleRequest(_ method: String, _ id: DataNode, _ parameters: DataNode?) {
    if method == "initialize" {
      isInitialized = true
      let directories = parameters?["workspaceFolders"].map { Array($0.items) } ?? []
      let root = directories.first?["uri"]?.text ?? parameters?["rootUri"]?.text
      workspace = root.flatMap(FileURI.path).map(Workspace.init)
      return reply(id, Self.capabilities)
    }
    guard isInitialized else {
      return replyWithError(id, .notInitialized, "the server is not initialized")
    }
    let document = parameters?["textDocument"]?["uri"].flatMap { documents[$0.text] }
    switch method {
    case "shutdown":
      isShutDown = true
      reply(id, .null)
    case "textDocument/codeAction":
      reply(id, .list(parameters.flatMap { document?.codeActions($0) } ?? []))
    case "textDocument/completion":
      reply(id, .list(parameters.flatMap { document?.completions($0) } ?? []))
    case "textDocument/codeLens": reply(id, .list(document?.codeLenses ?? []))
    case "textDocument/hover": reply(id, parameters.flatMap { document?.hover($0) } ?? .null)
    default: replyWithError(id, .methodNotFound, "unsupported method \(method)")
    }
  }

  private mutating func handleNotification(_ method: String, _ parameters: DataNode?) {
    guard isInitialized, let document = parameters?["textDocument"], let uri = document["uri"]?.text
    else {
      if isInitialized, method == "workspace/didChangeWatchedFiles" { recheckDocuments() }
      if isInitialized, method == "initialized" { publishWorkspaceDiagnostics() }
      return
    }
    switch method {
    case "textDocument/didOpen":
      open(uri, document["version"]?.int(), document["text"]?.text)
    case "textDocument/didChange":
      // The server requests full text sync, so the last change holds the whole document.
      let changes = parameters?["contentChanges"].map { Array($0.items) } ?? []
      open(uri, document["version"]?.int(), changes.last?["text"]?.text)
    case "textDocument/didClose":
      documents[uri] = nil
      publish(["uri": .text(uri), "diagnostics": []])
    default: break
    }
  }

  private mutating func open(_ uri: String, _ version: Int?, _ text: String?) {
    guard let path = FileURI.path(of: uri), let text else { return }
    check(uri, path, version, Array(text.utf8))
  }

  private mutating func check(_ uri: String, _ path: String, _ version: Int?, _ bytes: [UInt8]) {
    var texts: [String: [UInt8]] = [:]
    for document in documents.values { texts[document.path] = document.bytes }
    texts[path] = bytes
    let document = OpenDocument(
      uri: uri, path: path, version: version, bytes: bytes, texts: texts, workspace: workspace)
    documents[uri] = document
    publish(document.diagnostics)
    publishRelatedDiagnostics(document)
  }

  /// Publishes the diagnostics of the other inputs, which a change to one document can affect.
  private mutating func publishRelatedDiagnostics(_ document: OpenDocument) {
    let open = Dictionary(documents.values.map { ($0.path, $0) }) { first, _ in first }
    for path in document.paths where path != document.path {
      if document.hasDiagnostics(of: path) {
        publishedPaths.insert(path)
      } else if publishedPaths.remove(path) == nil, open[path] == nil {
        continue
      }
      publish(document.diagnostics(of: path, open: open[path]))
    }
  }

  /// Publishes the diagnostics of the whole workspace, before any document is open.
  private mutating func publishWorkspaceDiagnostics() {
    guard let first = workspace?.first else { return }
    let document = OpenDocument(
      uri: "", path: first.path, version: nil, bytes: first.bytes, texts: [:], workspace: workspace)
    if document.hasDiagnostics(of: first.path) {
      publishedPaths.insert(first.path)
      publish(document.diagnostics(of: first.path, open: nil))
    }
    publishRelatedDiagnostics(document)
  }

  private mutating func recheckDocuments() {
    workspace?.refresh()
    for document in documents.values.sorted(by: { $0.uri < $1.uri }) {
      check(document.uri, document.path, document.version, document.bytes)
    }
  }

  private static let capabilities: JSONValue = [
    "capabilities": [
      "positionEncoding": "utf-16", "textDocumentSync": ["openClose": true, "change": 1],
      "hoverProvider": true, "completionProvider": ["triggerCharacters": [" ", "{", "["]],
      "codeActionProvider": ["codeActionKinds": ["quickfix", "source.fixAll.haplan"]],
      "codeLensProvider": [:],
    ],
    "serverInfo": ["name": "haplan", "version": .text(HaplanVersion.text)],
  ]

  // MARK: Writing

  private func reply(_ id: DataNode, _ result: JSONValue) {
    send(["jsonrpc": "2.0", "id": Self.value(of: id), "result": result])
  }

  private func replyWithError(_ id: DataNode?, _ failure: Failure, _ text: String) {
    send([
      "jsonrpc": "2.0", "id": id.map(Self.value) ?? .null,
      "error": ["code": .integer(failure.rawValue), "message": .text(text)],
    ])
  }

  private func publish(_ diagnostics: JSONValue) {
    send([
      "jsonrpc": "2.0", "method": "textDocument/publishDiagnostics", "params": diagnostics,
    ])
  }

  /// Returns a request ID, which is an integer or a string, for use in the response.
  private static func value(of id: DataNode) -> JSONValue {
    id.int().map(JSONValue.integer) ?? .text(id.text)
  }

  private func send(_ message: JSONValue) {
    let bytes = message.render(isCompact: true)
    write(Array("Content-Length: \(bytes.count)\r\n\r\n".utf8) + bytes)
  }
}

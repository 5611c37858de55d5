"""A small LSP client that drives `haplan lsp` and checks its responses.

usage: lsp_client.py HAPLAN FOLDER
"""
import json
import pathlib
import subprocess
import sys

binary, folder = sys.argv[1], pathlib.Path(sys.argv[2])


class Client:
    def __init__(self):
        self.process = subprocess.Popen(
            [binary, "lsp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd=folder)
        self.next_id = 0
        self.notices = []

    def send(self, message, pieces=1):
        body = json.dumps({"jsonrpc": "2.0", **message}, ensure_ascii=False).encode()
        data = b"Content-Length: %d\r\n\r\n" % len(body) + body
        step = max(1, len(data) // pieces)
        for start in range(0, len(data), step):
            self.process.stdin.write(data[start:start + step])
            self.process.stdin.flush()

    def read(self):
        length = None
        while True:
            line = self.process.stdout.readline()
            assert line, "the server has gone"
            if line == b"\r\n":
                break
            name, value = line.decode().split(":")
            if name.lower() == "content-length":
                length = int(value)
        return json.loads(self.process.stdout.read(length))

    def notify(self, method, params, pieces=1):
        self.send({"method": method, "params": params}, pieces)

    def request(self, method, params):
        self.next_id += 1
        self.send({"id": self.next_id, "method": method, "params": params})
        while True:
            message = self.read()
            if message.get("id") == self.next_id and "method" not in message:
                return message
            self.notices.append(message)

    def diagnostics(self, uri):
        while True:
            for index, notice in enumerate(self.notices):
                if notice["params"]["uri"] == uri:
                    return self.notices.pop(index)["params"]
            self.notices.append(self.read())


def position(text, offset):
    """Returns the line and UTF-16 column of an offset in `text`."""
    line = text.count("\n", 0, offset)
    start = text.rfind("\n", 0, offset) + 1
    return {"line": line, "character": len(text[start:offset].encode("utf-16-le")) // 2}


def index(text, place):
    lines = text.split("\n")
    units = lines[place["line"]].encode("utf-16-le")[:2 * place["character"]]
    return sum(len(l) + 1 for l in lines[:place["line"]]) + len(units.decode("utf-16-le"))


def applied(text, edits):
    for edit in sorted(edits, key=lambda e: index(text, e["range"]["start"]), reverse=True):
        start, end = (index(text, edit["range"][k]) for k in ("start", "end"))
        text = text[:start] + edit["newText"] + text[end:]
    return text


text = """apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: "ä𝒳"}
spec:
  controlPlane:
    count: 3
    controllerManager: # 𝒳𝒳
      flags: {x-𝒳: "𝒳", leader-elect-lease-duration: 10s, leader-elect-renew-deadline: 10s}
  etcd: stacked
""".replace('x-𝒳: "𝒳", ', 'authorization-webhook-cache-authorized-ttl: "1s", ')
path = folder / "ä b.yaml"
uri = "file://" + str(folder) + "/%C3%A4%20b.yaml"

client = Client()
early = client.request("textDocument/hover", {})
assert early["error"]["code"] == -32002, early
hello = client.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
capabilities = hello["result"]["capabilities"]
assert capabilities["textDocumentSync"]["openClose"] is True
assert capabilities["hoverProvider"] and capabilities["codeActionProvider"]
assert hello["result"]["serverInfo"]["name"] == "haplan"
client.notify("initialized", {})

# Diagnostics, with UTF-16 positions. The message arrives in chunks.
client.notify("textDocument/didOpen", {"textDocument": {
    "uri": uri, "languageId": "yaml", "version": 1, "text": text}}, pieces=7)
told = client.diagnostics(uri)
assert told["version"] == 1
assert [d["code"] for d in told["diagnostics"]] == ["leader-elect-lease-not-greater-than-renew"]
found = told["diagnostics"][0]
assert found["severity"] == 1 and found["source"] == "haplan"
at = text.index("10s,")
assert found["range"] == {"start": position(text, at), "end": position(text, at + 3)}, found
related = found["relatedInformation"][0]["location"]
assert related["range"]["start"] == position(text, text.index("10s}")), related

# Code actions are the fixes.
document = {"uri": uri}
actions = client.request("textDocument/codeAction", {
    "textDocument": document, "range": found["range"], "context": {"diagnostics": [found]}})["result"]
quick = [a for a in actions if a["kind"] == "quickfix"]
assert [a["title"] for a in quick] == ["raise --leader-elect-lease-duration to 15s"], actions
mended = text.replace("10s,", "15s,")
assert list(quick[0]["edit"]["changes"]) == [uri]
assert applied(text, quick[0]["edit"]["changes"][uri]) == mended
whole = [a for a in actions if a["kind"] == "source.fixAll.haplan"]
assert len(whole) == 1 and applied(text, whole[0]["edit"]["changes"][uri]) == mended
top = {"start": {"line": 0, "character": 0}, "end": {"line": 0, "character": 0}}
only = client.request("textDocument/codeAction", {
    "textDocument": document, "range": top, "context": {"diagnostics": [], "only": ["quickfix"]}})
assert only["result"] == [], only

# Code lens and hover show the fault tolerance.
lenses = client.request("textDocument/codeLens", {"textDocument": document})["result"]
assert len(lenses) == 1, lenses
assert "down: kube-controller-manager will not start" in lenses[0]["command"]["title"], lenses
hover = client.request("textDocument/hover", {
    "textDocument": document, "position": position(text, at + 1)})["result"]["contents"]
assert hover["kind"] == "markdown"
assert "leader-elect-lease-not-greater-than-renew" in hover["value"]
assert "| nodes | 3 | 1 |" in hover["value"], hover

# Fixing the text clears the finding.
client.notify("textDocument/didChange", {
    "textDocument": {"uri": uri, "version": 2}, "contentChanges": [{"text": mended}]})
told = client.diagnostics(uri)
assert told == {"uri": uri, "version": 2, "diagnostics": []}, told

# Malformed text is a problem, and an unrelated file is ignored.
client.notify("textDocument/didChange", {
    "textDocument": {"uri": uri, "version": 3},
    "contentChanges": [{"text": text.replace("spec:", "spec: [")}]})
codes = [d["code"] for d in client.diagnostics(uri)["diagnostics"]]
assert codes and set(codes) == {"input-problem"}, codes
other = "file://" + str(folder) + "/README.md"
client.notify("textDocument/didOpen", {"textDocument": {
    "uri": other, "languageId": "markdown", "version": 1, "text": "# nothing {{ of }} ours\n"}})
assert client.diagnostics(other)["diagnostics"] == []
none = client.request("textDocument/hover", {
    "textDocument": {"uri": other}, "position": {"line": 0, "character": 0}})
assert none["result"] is None

# The configuration is checked too.
config = "file://" + str(folder) + "/.haplan.yaml"
client.notify("textDocument/didOpen", {"textDocument": {
    "uri": config, "languageId": "yaml", "version": 1, "text": "ignore: [quorom]\n"}})
wrong = client.diagnostics(config)["diagnostics"]
assert len(wrong) == 1 and wrong[0]["range"]["start"] == {"line": 0, "character": 9}, wrong

# Closing a document, unknown methods, and shutdown.
client.notify("textDocument/didClose", {"textDocument": document})
assert client.diagnostics(uri)["diagnostics"] == []
client.notify("$/setTrace", {"value": "off"})
unknown = client.request("textDocument/rename", {"textDocument": document})
assert unknown["error"]["code"] == -32601
assert client.request("shutdown", None)["result"] is None
client.notify("exit", None)
assert client.process.wait(10) == 0

# All files of a workspace folder are checked together, including unopened ones.
place = folder / "all"
(place / "lb").mkdir(parents=True)
spec = """apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: two}
spec:
  controlPlane: {count: 2}
  etcd: stacked
"""
(place / "two.yaml").write_text(spec)
(place / "lb/haproxy.cfg").write_text("defaults\n  mode tcp\nlisten api\n  bind :6443\n"
                                      "  server m1 10.0.0.1:6443\n  server m2 10.0.0.2:6443\n")
client = Client()
client.request("initialize", {"rootUri": "file://" + str(place), "capabilities": {}})
client.notify("initialized", {})
two = "file://" + str(place) + "/two.yaml"
proxy = "file://" + str(place) + "/lb/haproxy.cfg"
assert [d["code"] for d in client.diagnostics(two)["diagnostics"]] == ["etcd-two-members"]
told = client.diagnostics(proxy)["diagnostics"]
assert "lb-no-health-check" in [d["code"] for d in told], told
assert not any("codeDescription" in d for d in told)
half = spec + "  loadBalancers:\n    - name: lb-1\n      ki"
client.notify("textDocument/didOpen", {"textDocument": {
    "uri": two, "languageId": "yaml", "version": 1, "text": half}})


def completions(text, at):
    result = client.request("textDocument/completion", {
        "textDocument": {"uri": two}, "position": position(text, at)})["result"]
    return {item["label"]: item["insertText"] for item in result}


known = completions(half, len(half))
assert known["kind"] == "kind: " and known["vip"] == "vip: " and "etcd" not in known, known
client.notify("textDocument/didChange", {"textDocument": {"uri": two, "version": 2},
                                         "contentChanges": [{"text": half + "nd: "}]})
known = completions(half + "nd: ", len(half) + 4)
assert known["haproxy"] == "haproxy" and "count" not in known, known
known = completions(half + "nd: ", half.index("count"))
assert "zones" in known and "etcdEndpoints" in known, known
hover = client.request("textDocument/hover", {
    "textDocument": {"uri": two}, "position": position(half, half.index("ount: 2"))})["result"]
assert hover["contents"]["value"].startswith("**count**: "), hover
client.process.kill()

# The hints follow `improve --write`, and its changes are one quick fix.
even = """etcd: stacked
controlPlane:
  apiServer: {flags: {etcd-servers: "https://10.0.0.1:2379"}}
  nodes:
""" + "".join(f"    - {{name: n{n}, address: 10.0.0.{n}}}\n" for n in range(1, 5))
client = Client()
client.request("initialize", {"capabilities": {}})
client.notify("textDocument/didOpen", {"textDocument": {"uri": uri, "version": 1, "text": even}})
told = {d["code"]: d for d in client.diagnostics(uri)["diagnostics"]}
assert told["etcd-even-member-count"]["message"].endswith("\nremove n4"), told
assert "n4" not in told["etcd-servers-incomplete"]["message"], told
[action] = client.request("textDocument/codeAction", {
    "textDocument": {"uri": uri}, "range": told["etcd-even-member-count"]["range"], "context": {"only": ["quickfix"]}})["result"]
odd = applied(even, action["edit"]["changes"][uri])
assert "10.0.0.4" not in odd and "https://10.0.0.3:2379" in odd, odd

# No quick fix changes another setting through an alias.
aliased = """etcd: stacked
controlPlane:
  count: 3
  controllerManager: {flags: {leader-elect-lease-duration: &short 10s, node-monitor-period: *short}}
"""
client.notify("textDocument/didChange", {
    "textDocument": {"uri": uri, "version": 2}, "contentChanges": [{"text": aliased}]})
told = {d["code"]: d for d in client.diagnostics(uri)["diagnostics"]}
actions = client.request("textDocument/codeAction", {
    "textDocument": {"uri": uri}, "range": told["leader-elect-lease-not-greater-than-renew"]["range"],
    "context": {"only": ["quickfix"]}})["result"]
assert all("&short 10s" in applied(aliased, a["edit"]["changes"][uri]) for a in actions), actions
client.process.kill()

# Exiting without a shutdown is an error, and so is a malformed message.
client = Client()
client.request("initialize", {"capabilities": {}})
client.notify("exit", None)
assert client.process.wait(10) == 1
client = Client()
client.process.stdin.write(b"GET / HTTP/1.1\r\n\r\n")
client.process.stdin.close()
assert client.process.wait(10) == 1
client = Client()
client.process.stdin.write(b"Content-Length: 3\r\n\r\n{]}")
client.process.stdin.flush()
assert client.read()["error"]["code"] == -32700
client.process.stdin.close()
assert client.process.wait(10) == 1
print("in order")

import ClusterModel
import Syntax
import Testing

@testable import LoadBalancerFormats

/// What a keepalived check does once HAProxy is gone.
@Suite struct CheckScenarioTests {
  private func reaction(
    of script: String, named name: String = "check.sh", timeout: Double = 10, isRoot: Bool = true
  ) -> VRRPScript.Reaction {
    let file = SourceFile(id: FileID(0), path: name, bytes: Array(script.utf8))
    let scenario = CheckScenario(addresses: ["10.0.0.5"], timeout: timeout, isRoot: isRoot) {
      $0 == name ? file : nil
    }
    return scenario.outcome(of: MappedText("/etc/keepalived/\(name)".utf8, from: file.span))
      .reaction
  }

  @Test(arguments: [
    "pidof haproxy", "killall -0 haproxy && exit 0\nexit 1", "set -e\npgrep -x haproxy\necho up",
    "#!/bin/bash -e\nnc -z -w 2 localhost 8443\necho up",
    "set -o pipefail\nsystemctl is-active haproxy | tee log",
    "quit() { echo \"$*\" >&2; exit 1; }\ncurl -sk https://localhost:${PORT}/healthz || quit down",
    "[ -f /etc/maintenance ] && exit 0\nss -ltn | grep -q ':8443 '", "</dev/tcp/127.0.0.1/8443",
    "n=`ps -C haproxy --no-header | wc -l`\n[ $n -gt 0 ]", "ps aux | grep -q '[h]aproxy'",
    "code=$(curl -s -o /dev/null -w '%{http_code}' https://10.0.0.5:8443/)\n[[ $code == 200 || $code == 401 ]]",
    "case \"$(systemctl is-active haproxy)\" in\n  active) exit 0 ;;\n  *) exit 1 ;;\nesac",
    "i=0\nwhile [ $i -lt 3 ]; do pidof haproxy && exit 0; i=$((i+1)); done\nexit 1",
    "pidof haproxy\nstatus=$?\nlogger checked\nexit $status",
    "pidof haproxy || systemctl restart haproxy",
    "for ((i = 1; i <= 2; i++)); do lsof -iTCP:8443 && exit 0; done\nexit 1",
    "left=2\nwhile ((left > 0)); do pidof haproxy && exit; left=$((left - 1)); done\nexit 1",
    "ss -Hltn \"sport = :${1:-8443}\" | grep -q LISTEN",
    "timeout 2 bash -c 'echo > /dev/tcp/localhost/8443'",
  ])
  func `a script fails`(script: String) { #expect(reaction(of: script) == .fails) }

  @Test(arguments: [
    "pidof haproxy || systemctl stop keepalived",
    "pgrep haproxy || kill $(cat /run/keepalived.pid)",
    "if [ $(ps -ef | grep haproxy | grep -v grep | wc -l) -eq 0 ]; then service keepalived stop; fi",
    """
    misses=0
    for try in $(seq 1 3); do
      pid=$(pgrep haproxy)
      if [[ $pid == "" ]]; then misses=$(expr $misses + 1); sleep 1; continue; else misses=0; break; fi
    done
    [[ $misses != "0" ]] && pkill keepalived
    """,
  ])
  func `a script stops keepalived`(script: String) {
    #expect(reaction(of: script) == .stopsKeepalived)
  }

  @Test(arguments: [
    "pidof haproxy || true", "pidof haproxy || logger down", "pidof haproxy\necho checked",
    "exit 0",
    "systemctl is-active haproxy | tee log", "ps aux | grep haproxy",
    "test ! -e /etc/keepalived/drain",
    "ping -c1 10.0.0.1", "(pidof haproxy || exit 1)\nexit 0", "systemctl is-active kubelet",
    "check() { pidof haproxy || return 1; }\ncheck\nexit 0",
    "set -e\npidof haproxy && echo up\necho done",
  ])
  func `a script is unaffected`(script: String) { #expect(reaction(of: script) == .unaffected) }

  @Test(arguments: [
    "#!/usr/bin/python3\nimport sys\n", "/opt/site/probe --quick", "test -f /run/haproxy.pid",
    "pidof frontdoor",
    "echo 'show info' | socat stdio /run/haproxy.sock | grep -q Uptime",
    "curl -sk https://10.0.0.77:6443/healthz",
    "pidof haproxy || killall -9 keepalived", "while true; do pidof haproxy; done",
    "if pidof haproxy; then",
    "again() { again; }\nagain", "/etc/keepalived/check.sh", "x=a\nwhile :; do x=$x$x; done",
    String(repeating: "(", count: 5000), String(repeating: "true && ", count: 1500) + "true",
  ])
  func `a script cannot be classified`(script: String) { #expect(reaction(of: script) == .unknown) }

  @Test func `pgrep finds a script that is named after the proxy`() {
    #expect(reaction(of: "#!/bin/sh\npgrep haproxy", named: "check_haproxy.sh") == .unaffected)
    #expect(reaction(of: "#!/bin/sh\npgrep -x haproxy", named: "check_haproxy.sh") == .fails)
    #expect(reaction(of: "#!/usr/bin/env bash\npgrep haproxy", named: "check_haproxy.sh") == .fails)
  }

  @Test func `a script stops keepalived only if it has the time and the right`() {
    let script = "pidof haproxy && exit 0\nsleep 3\nsystemctl stop keepalived"
    #expect(reaction(of: script, timeout: 2) == .fails)
    #expect(reaction(of: script, isRoot: false) == .unknown)
  }
}

internal import ClusterModel
internal import Syntax

/// Steps that set or change the endpoint, once the new load balancers are up. The old endpoint keeps
/// working throughout.
extension MigrationContext {
  var endpointSteps: [Step] {
    guard let endpoint else { return [] }
    guard tool == .kubeadm else {
      let change =
        "add \(endpoint.host ?? "a VIP or DNS name for all API servers") to the API server certificates (certSANs), "
        + "then point the kubeconfigs of kubelets, kube-proxy and administrators at \(endpoint.title)"
      return [
        endpointStep(
          "Switch to \(endpoint.title)",
          routing(endpoint) + Shell.manual(change, until: "the config is changed"))
      ]
    }
    let hosts = migration.serving(migration.start).map { server($0).host }
    return [
      reachStep(endpoint, from: hosts), certificateStep(endpoint, on: hosts),
      clusterConfigurationStep(endpoint),
      configMapStep, kubeletStep(endpoint), administratorStep(endpoint, on: hosts),
    ]
  }

  /// The work on the endpoint that no step does, as imperatives.
  var remainingEndpointWork: [String] {
    if let old = portToRetire {
      return ["once no client uses it, remove port \(old) from the load balancers"]
    }
    guard endpoint == nil, from.endpoint == nil, from.balancers.isEmpty, targetPath != nil,
      let address = (to.endpoint ?? to.balancers.firstResult(\.vip))?.value
    else { return [] }
    return ["check that every client uses the endpoint \(Visible.text(address)); FROM shows none"]
  }

  /// The reason and remedy if the load balancers could not serve the old and the new endpoint together.
  var portRefusal: (reason: String, change: String?)? {
    let port =
      endpoint?.port ?? (to.endpoint ?? from.endpoint).flatMap { HostPort.parse($0.value)?.port }
    if let port, let site = balancers.added.first(where: { collides($0, on: port) }) {
      return (
        "\(site.title) would need port \(port), which kube-apiserver uses on that node",
        "give the endpoint in TO another port, such as \(StandardPort.proxyOnNodes), or run the "
          + "load balancers on their own machines"
      )
    }

    guard let endpoint, endpoint.keepsHost, let old = endpoint.replacedPort,
      !balancers.added.isEmpty,
      balancers.removed.contains(where: { $0.balancer.vip != nil })
    else { return nil }
    return (
      "the VIP moves to other load balancers and from port \(old) to \(endpoint.port), but only one machine "
        + "holds it at a time, so clients of one port would be cut off",
      "give the new load balancers another VIP in TO, or change the port in a migration of its own"
    )
  }

  /// Returns whether a new proxy cannot listen on a port. If a node of FROM has a proxy too, or the
  /// API servers bind to one address, the two evidently share it.
  private func collides(_ site: BalancerSite, on port: Int) -> Bool {
    guard site.balancer.kind.isProxy, let node = site.node, node.isStacked,
      self.port(of: node) == port
    else { return false }
    return !from.balancers.contains { $0.kind.isProxy && $0.node != nil }
      && to.apiServers.allSatisfy { $0.invocation.flag("bind-address") == nil }
  }

  private func endpointStep(_ title: String, _ commands: [String], verify: [Check] = []) -> Step {
    var step = manualStep(.changeConfig, "the endpoint", migration.figures(migration.start))
    step.title = title
    step.run = commands
    step.duringNote = "the old address keeps working"
    step.ifItFails = "fix the cause, and run the step again"
    guard !verify.isEmpty else { return step }
    step.verify = verify
    step.waitUntil = "the commands have finished"
    return step
  }

  /// Returns the manual work on the path to the API that no load balancer step covers.
  private func routing(_ endpoint: EndpointChange) -> [String] {
    let names = Words.listed(balancers.remaining.map(\.title))
    let isHeld = (from.balancers + balancers.added.map(\.balancer)).contains {
      $0.vip?.value == endpoint.host && endpoint.host != nil
    }
    var work: [String] = []
    if balancers.remaining.isEmpty || endpoint.host == nil && balancers.added.isEmpty {
      work.append(
        "set up a load balancer or VIP for \(endpoint.title); `haplan plan --help` shows how to generate the config"
      )
    } else if !isHeld, !endpoint.keepsHost {
      let host = endpoint.host ?? endpoint.title
      let isName = IPAddress.parse(host) == nil
      work.append(
        isName ? "point the DNS record of \(host) at \(names)" : "let \(names) serve \(host) too")
    }
    if let old = portToRetire {
      work.append("make \(names) listen on port \(endpoint.port) as well as \(old)")
    }
    guard !work.isEmpty else { return [] }
    return Shell.manual(work.joined(separator: ", and "), until: "\(endpoint.title) is set up")
  }

  /// The old port of the load balancers that stay, if clients move to another.
  private var portToRetire: Int? {
    balancers.remaining.count > balancers.added.count ? endpoint?.replacedPort : nil
  }

  private func reachStep(_ endpoint: EndpointChange, from hosts: [String]) -> Step {
    let probes = hosts.map { on($0, "curl -gksS -m 5 \"https://$ENDPOINT/readyz\"") }
    return endpointStep(
      "Check that \(endpoint.title) reaches the API",
      routing(endpoint) + [
        RepairProcedure.check(
          "[ -n \"$ENDPOINT_HOST\" ]", else: "set ENDPOINT_HOST in the shell setup")
      ]
        + probes.map { "again \($0)" }, verify: probes.prefix(1).map { Check($0, expect: "ok") })
  }

  /// kubeadm never overwrites a certificate, so it issues the new one in another directory. The names come
  /// from the old certificate, which may have more than the ConfigMap.
  private func certificateStep(_ endpoint: EndpointChange, on hosts: [String]) -> Step {
    let script = """
      sudo sh -es "$ENDPOINT_HOST" <<'EOF'
      cd /etc/kubernetes/pki
      names=$(openssl x509 -in apiserver.crt -noout -text |
        grep -A1 'Alternative Name' | sed '1d; s/DNS://g; s/IP Address://g; s/ //g')
      new=$(mktemp -d)
      ln -s "$PWD/ca.crt" "$PWD/ca.key" "$new"
      kubeadm init phase certs apiserver --cert-dir "$new" \\
        --kubernetes-version "$(kubeadm version -o short)" \\
        --apiserver-cert-extra-sans "${names:?},$1"
      mv --backup=numbered "$new/apiserver.crt" "$new/apiserver.key" .
      rm -r "$new"
      EOF
      """
    let port = sides.servers.first.map(self.port) ?? StandardPort.apiServer
    let probe =
      "sudo curl -gsS --cacert /etc/kubernetes/pki/ca.crt --connect-to ::127.0.0.1:\(port) \"https://$ENDPOINT/readyz\""
    var step = endpointStep(
      "Add \(endpoint.host ?? endpoint.title) to the API server certificates",
      hosts.flatMap { [on($0, script), "again " + on($0, probe)] },
      verify: hosts.map { Check(on($0, probe), expect: "ok") })
    step.duringNote = "each API server reloads its certificate without a restart"
    step.ifItFails =
      "run the step again; the old files are kept in /etc/kubernetes/pki, as apiserver.*.~1~"
    return step
  }

  private func clusterConfigurationStep(_ endpoint: EndpointChange) -> Step {
    let read =
      "kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}'"
    let patch = "printf '%s\\n' \"$CONFIG\" | kubectl patch --local -f - --type merge"
    let names = [endpoint.oldHost, "$ENDPOINT_HOST"].compactMap(\.self).map { "'\($0)'" }.joined(
      separator: ",")
    return endpointStep(
      "Store \(endpoint.title) in kubeadm-config",
      [
        "CONFIG=$(\(read))",
        "NAMES=$(\(patch) -p {} -o jsonpath='{range .apiServer.certSANs[*]}\"{@}\",{end}')",
        "NAMES=\"apiServer: {certSANs: [$NAMES\(names)]}\"",
        "CONFIG=$(\(patch) -o yaml -p \"--- {controlPlaneEndpoint: '$ENDPOINT', $NAMES}\")",
        "kubectl -n kube-system create configmap kubeadm-config --dry-run=client -o json --from-literal=ClusterConfiguration=\"$CONFIG\" | "
          + "kubectl -n kube-system patch configmap kubeadm-config --patch-file /dev/stdin",
      ],
      verify: [
        Check(read + " | grep -F \"$ENDPOINT\"", expect: "controlPlaneEndpoint has the new value")
      ])
  }

  /// `kubeadm join` takes its server from cluster-info, whichever address it was given.
  private var configMapStep: Step {
    func rewrite(_ name: String, in namespace: String) -> String {
      "kubectl -n \(namespace) get configmap \(name) -o json | "
        + "sed \"s#server: https://[][0-9A-Za-z.:-]*#server: https://$ENDPOINT#\" | kubectl replace -f -"
    }
    var step = endpointStep(
      "Update cluster-info and kube-proxy",
      [
        rewrite("cluster-info", in: "kube-public"),
        "PROXY=$(kubectl -n kube-system get daemonset kube-proxy --ignore-not-found -o name)",
        "if [ -n \"$PROXY\" ]; then \(rewrite("kube-proxy", in: "kube-system")) && kubectl -n kube-system rollout restart \"$PROXY\"; fi",
      ],
      verify: [
        Check(
          "kubectl -n kube-public get configmap cluster-info -o yaml | grep -F \"$ENDPOINT\"",
          expect: "the new server"),
        Check(
          "kubectl -n kube-system get pods -l k8s-app=kube-proxy",
          expect: "every pod is new and Running"),
        Check(
          nil,
          expect:
            "a network plugin that has the API's address, such as Cilium's k8sServiceHost, has the new one"
        ),
      ])
    step.duringNote = "kube-proxy restarts on one node at a time"
    return step
  }

  /// Returns the remote command that points kubeconfigs at the endpoint.
  private static func repoint(_ files: String) -> String {
    "sudo sed -i.old \"'/server/s#https://[][0-9A-Za-z.:-]*#https://$ENDPOINT#'\" \(files)"
  }

  private func kubeletStep(_ endpoint: EndpointChange) -> Step {
    let file = "/etc/kubernetes/kubelet.conf"
    func onEveryNode(_ commands: [String]) -> String {
      let calls = commands.map { "ssh -n \"$host\" -- \($0)" }.joined(separator: " && ")
      // A dual-stack node has two addresses, and a second visit would overwrite its backup.
      return "(for host in $(echo \"$NODES\" | cut -d' ' -f1); do \(calls) || exit; done)"
    }
    var step = endpointStep(
      "Point every kubelet at \(endpoint.title)",
      [
        "NODES=$(kubectl get nodes -o jsonpath='{range .items[*]}{.status.addresses[?(@.type==\"InternalIP\")].address}{\"\\n\"}{end}')",
        onEveryNode([
          "curl -gksS -m 5 \"https://$ENDPOINT/readyz\"", Self.repoint(file),
          "sudo systemctl restart kubelet",
        ]),
      ], verify: [Check("kubectl get nodes", expect: "every node is still Ready after a minute")])
    step.duringNote = "each kubelet restarts, and its pods keep running"
    step.ifItFails =
      "change \(file) by hand on the remaining nodes; each old file is kept as kubelet.conf.old"
    return step
  }

  private func administratorStep(_ endpoint: EndpointChange, on hosts: [String]) -> Step {
    endpointStep(
      "Point the administrators at \(endpoint.title)",
      hosts.map { on($0, Self.repoint("'/etc/kubernetes/*admin.conf'")) } + [
        "kubectl --server \"https://$ENDPOINT\" get --raw=/readyz",
        "CLUSTER=$(kubectl config view --minify -o jsonpath='{.clusters[0].name}')",
        "kubectl config set-cluster \"$CLUSTER\" --server \"https://$ENDPOINT\"",
      ],
      verify: hosts.map {
        Check(
          on($0, "'sudo grep server: /etc/kubernetes/*.conf'"),
          expect: "only the endpoint and this node's own address")
      } + [
        Check(nil, expect: "every other copy of a kubeconfig, such as in CI, has the new server")
      ])
  }
}

internal import ClusterModel

/// The `explain` pages about concepts, as opposed to rules.
package struct Topics: Sendable {
  package let name: String
  package let title: String
  package let text: String

  /// All topics.
  package static let all = [
    quorum, topologies, classes, domains, timings, profiles, survive, descriptions, recovery,
  ]

  private static let descriptions = Topics(
    name: "descriptions", title: "a cluster in your own words",
    text: """
      haplan reads any YAML or JSON that describes a Kubernetes control plane. Keys
      are matched by their words, whatever the letter case and separators.

        name: prod
        masters:                  # or a count, or a list of names or addresses
          - {name: m1, ip: 10.0.0.1, zone: a}
          - {name: m2, ip: 10.0.0.2, zone: b}
          - {name: m3, ip: 10.0.0.3, zone: c}
        etcd: stacked             # or {mode: external, members: [e1, e2, e3]}
        load_balancer: {type: haproxy, hosts: [m1, m2], vip: 10.0.0.9}
        scheduler: {flags: [--leader-elect-lease-duration=30s]}
        requirements: {survive: [1 zone]}

      Compare these lines of `haplan check` with what you meant:

        Read as    the topology that haplan understood
        Not read   keys that did not reach the model and might matter; -v lists
                   the other unknown keys too
        Assumed    how each ambiguity was settled

      If a directory scan names the file as not checked, add
      `apiVersion: haplan.dev/v1alpha1` to it.

      A later release may understand more of a description. A file with a `name` and
      only the keys of a spec is that spec; see `haplan explain spec`.
      """)

  private static let topologies = Topics(
    name: "topologies", title: "stacked or external etcd, and three or five members",
    text: """
      Stacked etcd runs a member on each control-plane node. It needs the fewest
      machines, but losing a node loses an API server and an etcd member at once, and
      etcd shares the node's disk and CPU.

      External etcd runs on its own hosts. It takes more machines, and quorum
      stays the same: 3 members tolerate 1 failure either way. In return, you can
      drain or rebuild a control-plane node without touching etcd.

      Three members are enough to survive 1 failure. Choose five to survive 2, or 1
      while another machine is in maintenance. Five members in three zones still
      survive the loss of only 1 zone.

      To put these designs side by side, run:

        haplan table --topology stacked,external --members 3,5

      Add `--zones a,b,c` to include zone failures.
      """)

  private static let quorum = Topics(
    name: "quorum", title: "etcd failure tolerance",
    text: """
      etcd commits a write once a majority of its configured voting members have it.
      Learners do not vote. Failed members still count: a 3-member cluster that loses
      2 members does not become a 1-member cluster.

        voting members   quorum   failures tolerated
      \(quorumRows)

      An even member count tolerates no more failures than the odd count below it, and
      adds a machine that can fail. Two members are worse than one, because losing
      either of them stops writes.

      Without quorum, writes and linearizable reads fail. Running pods keep running,
      but nothing is rescheduled. An API server works as long as etcd has quorum and
      at least one voting member in its own --etcd-servers list is up.
      """)

  /// The computed rows of the quorum table, for 1 to 9 voting members.
  private static var quorumRows: String {
    (1...9).map { voters in
      let quorum = EtcdCluster.quorum(of: voters)
      return "  \(voters)                \(quorum)        \(voters - quorum)"
    }.joined(separator: "\n")
  }

  private static let classes = Topics(
    name: "classes", title: "types of failure",
    text: """
      node                 a control-plane or etcd machine, with everything on it
      etcd-member          one etcd process, including learners
      api-server           one kube-apiserver process
      controller-manager   one kube-controller-manager process
      scheduler            one kube-scheduler process
      load-balancer        one load balancer; cloud, DNS and node-local
                           load balancers are assumed to stay up
      machine              any node or load balancer host
      zone, rack, …        any failure-domain type that the input uses

      JSON reports give these figures for each type:

        guaranteed   the largest N such that any N failures are survived
        bestCase     the largest N such that some set of N failures is survived
        weakestCut   the smallest set that causes an outage (the first by name)
        cuts         the number of minimal sets that cause an outage
      """)

  private static let domains = Topics(
    name: "domains", title: "failure domains",
    text: """
      A failure domain is a group of machines that fail together, such as a zone, a
      rack or a power feed. Each node, etcd member and load balancer names its domain
      of each type. Several names of one type are redundant, like dual power feeds:
      the machine fails only when all of them have failed.

      etcd survives the loss of a domain if the voting members outside it still form a
      quorum. With two zones, one always holds at least half of the members, so no
      member count survives the loss of either zone. One member in a third zone fixes
      that. Spread 3 members 1-1-1, and 5 members at least 2-2-1. Surviving one zone
      plus one more node takes 9 members in 3 zones, 7 in 4 zones, or 5 in 5 zones.

      A machine without a domain of some type is assumed to be outside all of them. If
      its real location could lower a figure, the figure is shown as an upper bound
      (≤ 1) and the missing fact is listed.
      """)

  private static let timings = Topics(
    name: "timings", title: "failover times",
    text: """
      Keep the default timings unless you need a faster failover: a lease of 15s, a
      renew deadline of 10s and a retry period of 2s. After a node is lost, a standby
      controller manager or scheduler then takes over within:

        24 s   if each API server uses only its local etcd member, as with kubeadm
        39 s   if --etcd-servers lists several members, and the failure takes one
        69 s   if the standby connects through a load balancer (84 s with both)

      For another limit, haplan chooses the timings and prints the flags:

        haplan check --failover 20s cluster.yaml

      Shorter timings restart a healthy leader sooner when the API is slow.

      Leader election

      kube-controller-manager and kube-scheduler elect a leader through a Lease, with
      L = lease duration (15 s), D = renew deadline (10 s) and R = retry period (2 s).
      client-go requires L > D and D > 1.2 × R. A standby polls at least every
      P = 2.2 × R (4.4 s), and a request times out after Q = D / 2, or at least 1 s.

      A standby counts L from F, the time at which it first reads the last renewal.
      F is P, unless the failure also takes an etcd member, which may be etcd's
      leader. That read then waits for an etcd election of up to T (1.9 s): F is
      max(P, T) if T is shorter than Q, and otherwise T + P.

        failover after a crash   L - R to F + L + P                      13 to 23.8 s
        old leader steps down    D to R + D + Q after its last renewal   10 to 17 s
        margin                   floor(L) - D - R                        3 s

      Only kube-scheduler needs the last Q, in which it tries to release its lease.
      With a negative margin, a standby can take over while the old leader is still
      active. A positive margin does not rule that out: client-go provides no fencing,
      and by default the scheduler can outlast its lease by 2 s. The lease duration is
      stored in whole seconds.

      Two more waits can add to a failover:

        a dead etcd member   10 s + P
        a load balancer      up to 45 s (takeoverAfterHang)

      A wait counts only if the failure causes it, so a crashed process has none. A
      cluster's figure is the worst time over the loss of one process, machine or
      failure domain that leaves a standby, and for a domain also a quorum. A machine
      without a stated domain may share one with etcd, which adds only the election.

      The first wait applies if --etcd-servers lists several members, and the failure
      takes one of them together with the leader. An API server keeps using a member
      that lost power for 10 s, and no flag changes that. A complete list is still
      better, because the API server then outlives any one member. Its price is the
      slower failover, and that healthy leaders may restart: after the loss of any
      member unless D is above 10 s, and of etcd's leader unless D is above 18 s. On
      k3s, a lost lease restarts the whole server, including its etcd member.

      The second applies if the failure takes an API server or a load balancer, and
      the standby connects through the endpoint. It does on OpenShift, and if the
      cluster was installed with kubespray up to 2.30 and loadbalancer_apiserver. It
      is shorter if the load balancer closes connections (see API servers). Talos's
      KubePrism is an exception that haplan does not model: it can pick another node's
      API server, and drops a silent connection after 30 s.

      With CoordinatedLeaderElection, one API server assigns the lease, and may fail
      too. Its own failover, which --coordinated-leadership-lease-duration sets, comes
      first, and then a ballot of up to 10 s and P: 38.2 s in all by default. A tie
      between replicas that first started in the same second can add more ballots.

      To set a limit, pass --failover 10s to plan, check or improve, or require
      controllerTakeover. haplan chooses the longest timings that meet it, in the
      ratio 15:10:2, and L stays at least 1.5 × D. D stays at least 3 s, and above
      every stall: two election timeouts, a dead listed member, the load balancer's
      health check, and webhooks that fail open. Below that, only R shrinks. With
      etcd's default timings, the shortest limit for stacked etcd is 8 s, or 30 s if
      the API servers list all members. A limit does not cover the clients of a
      failed API server.

      etcd

      h = heartbeat interval (100 ms), E = election timeout in heartbeats (10), and
      m = surviving members. After the leader crashes, a follower starts an election
      E to 2E - 1 intervals after the last heartbeat. Split votes add to these times.

        election          (E - 2) × h to T = (2E - 1) × h              0.8 to 1.9 s
        mean election     h × (E - 1 + sum of (1 - k/E)^m, 0 < k < E)  1.185 s (m=2)
        client failover   immediate, or after a 30 s + 10 s keepalive  0 to 40 s

      An API server has one etcd client for each resource type, which leaves a dead
      member 10 s after its next request. A rarely used type can fail minutes later.

      If the installer is unknown, a config file or a variable that haplan cannot
      read makes these timings unknown.

      Latency is not modeled. For a slow link or disk, set --heartbeat-interval to
      the longest round trip between members, or to the 99th percentile of
      etcd_disk_wal_fsync_duration_seconds if that is longer, and at least to 100.
      Set --election-timeout to 10 times as much. Use the same values, in
      milliseconds, on every member, and keep D above twice the election timeout.

      Installers

      These differ from the defaults. With an installer that haplan does not know, or
      with kubeadm patches, a limit is not proven until the input shows the lease.

        k3s, RKE2, RKE       etcd 500 and 5,000 ms
        kubespray, KubeKey   etcd 250 and 5,000 ms, unless kubeadm runs KubeKey's etcd
        MicroK8s             L = 60 s and D = 30 s; no members are listed
        OpenShift            L, D and R are 15, 12 and 3 s for the controller manager,
                             and 137, 107 and 26 s for the scheduler; etcd has 500 and
                             2,500 ms on Azure and IBM Cloud

      Virtual IPs

      keepalived moves a VIP after 2 to 3 × advert_int, plus (256 - priority) / 256
      seconds (VRRPv3: intervals). kube-vip takes L - R to L + 4.4 × R + 3 s, with
      its own lease settings.

      API servers

      The kubernetes Service drops a crashed API server after 5 to 25 s (a 15 s lease,
      reconciled every 10 s). A load balancer drops it within fall × (interval +
      timeout) of its health check. There is no limit without a check, with nginx's
      passive check, or if the check only opens the port of a server that lost etcd.

      A node that loses power resets no connections. Unless the load balancer closes
      them (HAProxy: on-marked-down shutdown-sessions), client-go sends a ping after
      30 s, and gives up 15 s later. That is clientReconnect, 0 to 45 s.

      Worker nodes

      G = node-monitor-grace-period (40 s; 50 s since Kubernetes 1.32) and
      M = node-monitor-period (5 s). A crashed node becomes NotReady after more than
      G - 10 s and at most G + M. Its pods are evicted one toleration period (300 s)
      later: 340 to 355 s after the crash with G = 50 s. A new controller manager
      leader starts G anew, so add its takeover for a control-plane node.
      """)

  private static let profiles = Topics(
    name: "profiles", title: "strictness levels",
    text: """
      A profile sets the severity of each rule. It does not change the fault-tolerance
      figures.

        lab        For clusters that are not meant to be highly available. Config that
                   cannot work is still an error, but most findings about redundancy
                   are notes or are not reported.
        standard   For highly available clusters.
        prod       Like standard, but some notes and warnings are more severe.
        auto       The default: lab for kind and k3d, standard for several nodes, and
                   for one node:

        one node in            named prod   named dev   any other name
        a spec or description  standard     lab         standard
        an installer's config  standard     lab         lab

      The name is `environment`, or else the cluster's own, but never the checkout's.
      `pre-prod`, `staging`, `test` and `lab` count as dev. Config without a node
      count, an endpoint or a joining node counts as one node. Several etcd members,
      backends or VIP holders rule out a lab, and so does a survive requirement.

      The first of these that is set applies:

        1. --profile
        2. HAPLAN_PROFILE
        3. spec.profile in the cluster's spec
        4. profile in the nearest .haplan.yaml: in the cluster's entry of `clusters`,
           in the last matching entry of `overrides`, or at the top level

      To hold one directory to a higher standard, use `overrides`. A nested
      .haplan.yaml would replace the whole policy.

      `haplan explain RULE` shows a rule's severity in each profile. To override it,
      pass --severity RULE=LEVEL or set `severity` in .haplan.yaml.
      """)

  private static let survive = Topics(
    name: "survive", title: "the syntax of requirements",
    text: """
      A requirement names failures that the control plane must survive. The syntax is
      the same in a spec or .haplan.yaml (requirements.survive), in a plan request,
      and for --survive in check, plan, improve and migrate.

        requirement = term { "+" term }
        term        = COUNT TYPE
        COUNT       = an integer from 0 to 1000
        TYPE        = node | machine | etcd-member | api-server | controller-manager
                    | scheduler | load-balancer | a failure-domain type, such as zone

      Terms joined by "+" fail at the same time. Separate requirements are checked one
      at a time. Each must hold for every possible choice of machines and domains.

        survive: [1 zone, 2 nodes]     any 1 zone, or any 2 nodes
        survive: [1 zone + 1 node]     any 1 zone plus any 1 node

      These spellings also work:

        any zone and one node   `and` for +; any, a, an, one, two or three as COUNT
        zone=1,node=1           on the command line
        2                       2 machines, on the command line
        2 failures              2 machines, unless `failure` is a key under `domains`
        2 etcd members          a TYPE with spaces
        control-plane node      node, without the hosts of external etcd
        control-plane, master   node
        member, voter           etcd-member
        apiserver               api-server
        loadbalancer            load-balancer

      Any other word is a failure-domain type: a key under `domains`, or a usual word
      for it, such as AZ. Without zones, zone refers to the sites or datacenters.

      By default, the whole control plane must stay up. To require only one service,
      use the mapping form with `of`:

        survive: [{zone: 1, node: 1, of: etcd-quorum}]

      The services are etcd-quorum, api-write, node-heartbeats, scheduling,
      reconciliation and control-plane. `haplan explain classes` defines the types.
      """)
}

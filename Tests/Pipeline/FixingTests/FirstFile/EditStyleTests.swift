import Rules
import Testing

/// The edits of `improve --write` read like a person's. Each test is a patch: a line that starts with `+`
/// is added, and one that starts with `-` is removed.
@Suite struct EditStyleTests {
  private func expectEdit(
    _ patch: String, path: String = "cluster.yaml",
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    func text(without sign: Character) -> String {
      patch.split(separator: "\n", omittingEmptySubsequences: false).filter { $0.first != sign }
        .map { $0.dropFirst() + "\n" }.joined()
    }
    let (before, after) = (text(without: "+"), text(without: "-"))
    let improved = TypedFile(before, path: path).improved
    #expect(improved.text == after, "\(improved.text)", sourceLocation: sourceLocation)
    let isMarked = ["# replace:", "# confirm:", "replace-this-"].contains(where: after.contains)
    // A requirement that depends on a marked value is unproven.
    let rules = improved.findings.filter { $0.severity > .note }.map(\.rule)
    let others = rules.filter { !isMarked || $0 != "requirement-unproven" }
    #expect(others == (isMarked ? ["placeholder-left"] : []), sourceLocation: sourceLocation)
    let crlf = TypedFile(before.replacing("\n", with: "\r\n"), path: path).improved
    #expect(crlf.text == after.replacing("\n", with: "\r\n"), sourceLocation: sourceLocation)
  }

  @Test func `a new item has the keys, order and quotes of its siblings`() {
    expectEdit(
      """
       etcd: stacked
       load_balancer: {type: kube-vip, vip: 10.1.0.10}
       control_plane:
         - ip: '10.1.0.11/24'
           hostname: cp01-fra
           mac: aa:bb:cc:00:00:01
           disk: /dev/sda
           labels:
             topology.kubernetes.io/zone: "a"
           notes: the first one

         - ip: '10.1.0.12/24'  # moved in May
           hostname: cp02-fra
           mac: aa:bb:cc:00:00:02
           disk: /dev/sda
           labels:
             topology.kubernetes.io/zone: "b"
           notes: on loan
      +
      +  - ip: '192.0.2.11/24'  # replace: 192.0.2.11 with the address of cp03-fra
      +    hostname: cp03-fra
      +    mac: TODO  # replace: TODO with the real value
      +    disk: /dev/sda
      +    labels:
      +      topology.kubernetes.io/zone: "c"  # replace: c with a real zone
      """)
  }

  @Test func `a flow item keeps its spacing and the roles that its siblings share`() {
    expectEdit(
      """
       nodes:
       - { host: 10.0.0.1, role: [controlplane, etcd, worker] }
       - { host: 10.0.0.2, role: [controlplane, etcd, worker] }
      +- { host: 192.0.2.11, role: [controlplane, etcd, worker] }  # replace: 192.0.2.11 with a real address
       - { host: 10.0.0.7, role: [worker] }
      """)
  }

  @Test func `a host without an address is marked, and continues a lettered series`() {
    expectEdit(
      """
       masters: 3
       etcd:
         topology: external
         endpoints:
           - "https://etcd-a.example.org:2379"
           - "https://etcd-b.example.org:2379"
      +    - "https://etcd-c.example.org:2379"  # replace: etcd-c.example.org with a real host
      """)
  }

  @Test func `a spec gets a copy too, and its lists follow the members`() {
    expectEdit(
      """
       apiVersion: haplan.dev/v1alpha1
       kind: Cluster
       metadata: {name: shop}
       spec:
         controlPlane:
           count: 3
           apiServer:
             flags:
               etcd-servers:
      +          - https://10.0.0.21:2379
                 - https://10.0.0.22:2379
      +          - https://192.0.2.11:2379  # replace: 192.0.2.11 with the address of e3
         etcd:
           topology: external
           flags:
      -      initial-cluster: e1=https://10.0.0.21:2380,e2=https://10.0.0.22:2380
      +      initial-cluster: e1=https://10.0.0.21:2380,e2=https://10.0.0.22:2380,e3=https://192.0.2.11:2380  # replace: 192.0.2.11 with the address of e3
           members:
             - name: "e1"
               clientURL: https://10.0.0.21:2379
             - name: "e2"
               clientURL: https://10.0.0.22:2379
      +      - name: "e3"
      +        clientURL: https://192.0.2.11:2379  # replace: 192.0.2.11 with the address of e3
      """)
  }

  @Test func `each member's own initial cluster gets the new member`() {
    expectEdit(
      """
       masters: 3
       etcd:
         topology: external
         members:
           - name: e1
             flags:
               name: e1
      -        initial-cluster: e1=https://e1:2380,e2=https://e2:2380
      +        initial-cluster: e1=https://e1:2380,e2=https://e2:2380,e3=https://e3:2380  # replace: e3 with a real host
           - name: e2
             flags:
               name: e2
      -        initial-cluster: e1=https://e1:2380,e2=https://e2:2380
      +        initial-cluster: e1=https://e1:2380,e2=https://e2:2380,e3=https://e3:2380  # replace: e3 with a real host
      +    - name: e3  # replace: e3 with a real host
      +      flags:
      +        name: e3  # replace: e3 with a real host
      +        initial-cluster: e1=https://e1:2380,e2=https://e2:2380,e3=https://e3:2380  # replace: e3 with a real host
      """)
  }

  @Test func `a copied command line gets no comment inside it`() {
    expectEdit(
      """
       etcd: stacked
       masters:
         - name: m1
           ip: 10.0.0.1
           command: |
             kube-apiserver --advertise-address=10.0.0.1
         - name: m2
           ip: 10.0.0.2
           command: |
             kube-apiserver --advertise-address=10.0.0.2
      +  - name: m3
      +    ip: 192.0.2.11  # replace: 192.0.2.11 with the address of m3
      +    command: |
      +      kube-apiserver --advertise-address=192.0.2.11
      """)
  }

  @Test func `a stacked member keeps its own pattern of names`() {
    expectEdit(
      """
       masters:
         - {name: cp1, ip: 10.0.0.1}
         - {name: cp2, ip: 10.0.0.2}
      +  - {name: cp3, ip: 192.0.2.11}  # replace: 192.0.2.11 with the address of cp3
       etcd:
         members:
           - {name: etcd1, ip: 10.0.0.1}
           - {name: etcd2, ip: 10.0.0.2}
      +    - {name: etcd3, ip: 192.0.2.11}  # replace: 192.0.2.11 with the address of cp3
      """)
  }

  @Test func `a new site is written like the others, and names its machine`() {
    expectEdit(
      """
       etcd: stacked
       sites:
         - name: ld4
           workers: 10
           masters:
             - ld4-cp1
         - name: ld5
           workers: 10
           masters:
             - ld5-cp1
      +  - name: ld6  # replace: ld6 with a real site
      +    masters:
      +      - ld6-cp1  # replace: ld6-cp1 with a real host
      """)
  }

  @Test func `a new pool gets a name of its own`() {
    expectEdit(
      """
       etcd: stacked
       pools:
         - name: masters-a
           role: master
      -    count: 2
      +    count: 1
           zone: eu-west-1a
         - name: masters-b
           role: master
           count: 1
           zone: eu-west-1b
      +  - name: masters-c
      +    role: master
      +    count: 1
      +    zone: eu-west-1c  # replace: eu-west-1c with a real zone
         - name: workers
           role: worker
           count: 9
      """)
  }

  @Test func `JSON keeps its layout, and has the marks in its values`() {
    expectEdit(
      """
       {
         "etcd": "stacked",
         "masters": [
           {
             "name": "m1",
             "ip": "10.0.0.1"
           },
           {
             "name": "m2",
             "ip": "10.0.0.2"
      +    },
      +    {
      +      "name": "m3",
      +      "ip": "replace-this-192.0.2.11"
           }
         ]
       }
      """, path: "cluster.json")
  }

  @Test func `a new host in an inventory gets the variables of its siblings`() {
    expectEdit(
      """
       [all]
       cp1 ansible_host=10.0.0.1 etcd_member_name=etcd1 ansible_user=core ansible_password=hunter2
       cp2 ansible_host=10.0.0.2 etcd_member_name=etcd2 ansible_user=core ansible_password=hunter2
      +cp3 ansible_host=192.0.2.11 etcd_member_name=etcd3 ansible_user=core ansible_password=TODO  # replace: 192.0.2.11 with the address of cp3, TODO with the real value
       [kube_control_plane]
       cp1
       cp2
      +cp3
       [etcd:children]
       kube_control_plane
      """, path: "hosts.ini")
  }

  @Test func `a removed member leaves every list, with its comment`() {
    expectEdit(
      """
       masters: 3
       etcd:
         topology: external
         flags:
      -    - --initial-cluster=e1=https://10.0.0.1:2380,e2=https://10.0.0.2:2380,e3=https://10.0.0.3:2380,e4=https://10.0.0.4:2380
      +    - --initial-cluster=e1=https://10.0.0.1:2380,e2=https://10.0.0.2:2380,e3=https://10.0.0.3:2380
         members:
           # Keep this list sorted.
           - name: e1
             ip: 10.0.0.1

           - name: e2
             ip: 10.0.0.2

           - name: e3
             ip: 10.0.0.3
      -
      -    # Added for the migration.
      -    - name: e4
      -      ip: 10.0.0.4
      -      # It has the old disk.
       apiserver:
      -  etcd-servers: [https://10.0.0.1:2379, https://10.0.0.2:2379, https://10.0.0.3:2379, https://10.0.0.4:2379]
      +  etcd-servers: [https://10.0.0.1:2379, https://10.0.0.2:2379, https://10.0.0.3:2379]
      """)
  }

  @Test func `a comment that is also about other machines stays`() {
    expectEdit(
      """
       etcd: stacked
       masters:
         - {name: m1, zone: a}
         - {name: m2, zone: b}
         - {name: m3, zone: c}
         # - {name: m0, zone: c}
      -  - {name: m4, zone: c}
      """)
  }

  @Test func `a heading stays above the machines that remain`() {
    expectEdit(
      """
       etcd: stacked
       masters:
         - {name: m1, zone: a}
         # Added in June.
      -  - {name: m2, zone: a}
         - {name: m3, zone: b}
         - {name: m4, zone: c}
      """)
  }

  @Test func `a guessed placement gets one mark, and its real racks get none`() {
    expectEdit(
      """
       etcd: stacked
       masters:
         - name: m1
           rack: r1
         - name: m2
           rack: r2
         - name: m3
           rack: r3
       load_balancers:
         vip: 10.0.0.9
         hosts:
      -    - lb1
      +    - name: lb1
      +      rack: r1  # confirm: where the load balancers are
      +    - name: lb2  # replace: lb2 with a real host
      +      rack: r2
      """)
  }

  @Test func `a machine that changes its rack keeps a power feed that is its own`() {
    expectEdit(
      """
       etcd: stacked
       masters:
         - {name: m1, rack: r1, power: a}
      -  - {name: m2, rack: r1, power: b}
      -  - {name: m3, rack: r2, power: a}
      +  - {name: m2, rack: r3, power: b}  # replace: r3 with a real rack
      +  - {name: m3, rack: r2, power: c}  # replace: c with a real power feed
       requirements: {survive: [1 rack, 1 power]}
      """)
  }

  @Test func `a lab beside another cluster is not enlarged, even to fix its flags`() {
    expectEdit(
      """
       clusters:
         - {name: dev, env: dev, masters: 1, etcd: stacked}
      -  - {name: test, env: test, masters: 1, etcd: stacked, scheduler: {lease: 5s}}
      -  - {name: prod, masters: 2, etcd: stacked}
      +  - {name: test, env: test, masters: 1, etcd: stacked, scheduler: {lease: 15s}}
      +  - {name: prod, masters: 3, etcd: stacked}
      """)
  }

  @Test func `a user's own confirm comment is not a mark`() {
    let file = TypedFile("masters: 3  # confirm: where the spares are\netcd: stacked\n")
    #expect(file.findings.isEmpty)
  }
}

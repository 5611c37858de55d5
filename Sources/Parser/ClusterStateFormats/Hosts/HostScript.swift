/// The POSIX shell script that `--ssh` runs on each host, and that `explain ssh` prints.
///
/// docs/running-cluster.md and SECURITY.md list what it reads, and `HostReport` parses its output.
package enum HostScript {
  /// The source of the script.
  package static let text = ##"""
    # Prints this machine's control-plane config, public certificates and etcd status
    # for haplan. It changes nothing. Run it as root, or as a user who can read them.
    root=${HAPLAN_ROOT:-}
    PATH=$PATH:$root/usr/local/bin:$root/opt/bin:$root/var/lib/rancher/rke2/bin
    LC_ALL=C
    export PATH LC_ALL
    sent=' '

    \##(filters)

    # Reports a path that this user cannot read, or whose directory is closed.
    check_access() {
      place=$1
      while [ -n "$place" ] && [ ! -e "$place" ]; do place=${place%/*}; done
      [ -z "$place" ] || { [ -r "$place" ] && { [ ! -d "$place" ] || [ -x "$place" ]; }; } ||
        echo "#haplan denied ${place#"$root"}"
    }

    # send FILTER FILE...: prints each file that exists, once.
    send() {
      filter=$1
      shift
      for file; do
        case $sent in *" $file "*) continue ;; esac
        case $file in "$root"/*) check_access "$file" ;; *) continue ;; esac
        [ -f "$file" ] && [ -r "$file" ] || continue
        sent="$sent$file "
        echo "#haplan file ${file#"$root"}"
        "$filter" "$file" || echo "#haplan denied ${file#"$root"}"
        [ "$({ cat "$file"; echo .; } | sed -n '$p')" = . ] || echo '#haplan unterminated'
      done
    }

    # values NAME FILE...: prints the values of a flag, YAML key or variable, with the
    # specifiers of a systemd unit expanded.
    values() {
      pattern=$1
      shift
      for each; do shift; [ ! -f "$each" ] || [ ! -r "$each" ] || set -- "$@" "$each"; done
      awk -v q="'" -v name="(^|[ \t=,{[])(--)?($pattern)(=-?|:? +)" '!/^[ \t]*#/ {
        unit = FILENAME; sub(/\.service.*/, "", unit); sub(/.*\//, "", unit)
        gsub("[\"" q "\r]", ""); gsub(/%n/, unit ".service"); gsub(/%[NpP]/, unit)
        while (match($0, name)) {
          $0 = substr($0, RSTART + RLENGTH)
          if (match($0, /^[^] \t,}\\]+/)) print substr($0, 1, RLENGTH)
        }
      }' "$@" </dev/null
    }

    # follow FILTER NAME: sends the files that this setting refers to in the files so far.
    follow() {
      # shellcheck disable=SC2086
      for path in $(values "$2" $sent | sed -n 's|^/|:/|p'); do send "$1" "$root"${path#:}; done
    }

    # A login script may have left its last line open.
    printf '\n#haplan host %s\n' "$(uname -n)"
    units='etcd kube-apiserver kube-controller-manager kube-scheduler'
    check_access "$root/etc/kubernetes/manifests"
    for manifest in "$root"/etc/kubernetes/manifests/*; do
      [ -r "$manifest" ] && ! grep -Eqs 'apiVersion|kind' "$manifest" || send config "$manifest"
    done
    for tool in k3s rke2; do
      data=$root/var/lib/rancher/$tool
      check_access "$data/server/tls"
      # An agent can have config files, both units and a `server` directory too.
      [ -d "$data/server/tls" ] || [ -d "$data/server/db/etcd" ] || [ ! -d "$data/agent" ] || continue
      units="$units $tool $tool-server"
      send config "$root/etc/rancher/$tool/config.yaml" "$root/etc/rancher/$tool"/config.yaml.d/* \
        "$data"/agent/pod-manifests/* "$data"/server/manifests/*kube-vip* "$data/server/db/etcd/config"
      send certificate "$data"/server/tls/*.crt "$data"/server/tls/etcd/*.crt
    done
    for unit in $units; do
      for directory in etc usr/local/lib usr/lib lib; do
        send config "$root/$directory/systemd/system/$unit.service"
        [ ! -f "$root/$directory/systemd/system/$unit.service" ] || break
      done
      send config "$root/etc/systemd/system/$unit.service.d"/*.conf
    done
    follow config 'EnvironmentFile'
    follow config 'config-file|ETCD_CONFIG_FILE'
    follow kubeconfig 'kubeconfig'
    send kubeconfig "$root/etc/kubernetes/kubelet.conf"
    follow certificate '[a-z-]*(cert-?file|ca-?file|client-certificate)|ETCD_[A-Z_]*(CERT|CA)_FILE'
    settings=$sent
    send config "$root/etc/haproxy/haproxy.cfg" "$root"/etc/haproxy/conf.d/*.cfg \
      "$root/etc/keepalived/keepalived.conf" "$root"/etc/keepalived/conf.d/*.conf
    follow config 'include'

    # Each entry is a context and a pattern. nginx resolves relative ones against its directory.
    includes=main:nginx.conf
    while [ -n "$includes" ]; do
      entries=$includes includes=
      for entry in $entries; do
        context=${entry%%:*} path=${entry#*:}
        case $path in /*) ;; *) path=/etc/nginx/$path ;; esac
        for included in "$root"$path; do
          case $sent in *" $included "*) continue ;; esac
          check_access "$included"
          [ -f "$included" ] && [ -r "$included" ] || continue
          if sites text "$included" | grep -q ';'; then send nginx_config "$included"; fi
          sent="$sent$included "
          includes="$includes $(sites includes "$included")"
        done
      done
    done

    # A process in another network namespace may belong to a pod, so it proves nothing.
    if [ -r "$root/proc/1/stat" ]; then
      for program in haproxy nginx keepalived; do
        state=stopped
        for process in $(grep -ls "^[0-9]* (${program}[a-z_]*) [^Z]" "$root"/proc/[0-9]*/stat); do
          [ "${process%stat}ns/net" -ef "$root/proc/self/ns/net" ] && state=running && break
          state=hidden
        done
        echo "#haplan $state $program"
      done
      # The addresses show who holds the VIP.
      awk '/32 host/ && !seen[last]++ { print "#haplan address " last } { last = $2 }' \
        "$root/proc/net/fib_trie" 2>/dev/null
      sed 's/ .*//; s/..../&:/g; s/:$//; s/^/#haplan address /' "$root/proc/net/if_inet6" 2>/dev/null
    fi

    # etcd is queried with the certificate of this machine's own member.
    # shellcheck disable=SC2086
    setting() { values "$1" $settings | head -n 1; }
    url=$(setting 'advertise-client-urls|ETCD_ADVERTISE_CLIENT_URLS')
    # With this setting, which k3s and RKE2 use, the client port serves only gRPC.
    http=$(setting 'listen-client-http-urls|ETCD_LISTEN_CLIENT_HTTP_URLS')
    ca=$(setting 'trusted-ca-file|ETCD_TRUSTED_CA_FILE')
    cert=$(setting 'ETCDCTL_CERT') key=$(setting 'ETCDCTL_KEY')
    [ -n "$cert" ] || cert=$(setting 'cert-file|ETCD_CERT_FILE') key=$(setting 'key-file|ETCD_KEY_FILE')
    # RKE2 runs its own containerd.
    CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml
    [ ! -f "$CRI_CONFIG_FILE" ] || export CRI_CONFIG_FILE

    # Runs the etcdctl on this machine, or else the one in etcd's container.
    ctl() {
      set -- "$@" --endpoints="$url" --dial-timeout=2s --command-timeout=2s --write-out=json \
        ${ca:+"--cacert=$ca"} ${cert:+"--cert=$cert"} ${key:+"--key=$key"}
      if command -v etcdctl >/dev/null; then
        ETCDCTL_API=3 etcdctl "$@"
      else
        container=$(crictl ps --quiet --name '^etcd$' 2>/dev/null | head -n 1)
        [ -n "$container" ] && crictl exec "$container" etcdctl "$@"
      fi 2>&1
    }

    # Calls etcd's HTTP gateway, for machines without any etcdctl.
    gateway() {
      curl -fsS --noproxy '*' --max-time 3 ${ca:+--cacert "$ca"} ${cert:+--cert "$cert"} \
        ${key:+--key "$key"} --data '{}' "${http:-$url}/v3/$1" 2>&1
    }

    # answer NAME MARK TEXT: prints etcd's answer as a file, or fails if there is none.
    answer() {
      case $3 in *"$2"*) ;; *) return 1 ;; esac
      echo "#haplan file /etcdctl/$1"
      printf '%s\n' "$3" | grep -E "^Failed to get|$2" | sed 's/^/|/'
    }

    if [ -n "$url" ]; then
      answer member-list peerURLs "$(ctl member list </dev/null)" ||
        answer member-list peerURLs "$(gateway cluster/member/list)"
      # The status includes the alarms. Without quorum, only this member can be queried.
      answer endpoint-status raftTerm "$(ctl endpoint status --cluster </dev/null)" ||
        answer endpoint-status raftTerm "$(ctl endpoint status </dev/null)" ||
        answer endpoint-status raftTerm \
          "[{\"Endpoint\":\"$url\",\"Status\":$(gateway maintenance/status)}]" ||
        echo "#haplan silent $url"
    fi
    echo '#haplan end'

    """##
}

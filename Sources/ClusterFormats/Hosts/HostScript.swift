/// The POSIX shell script that `--ssh` runs on each host, and that `explain ssh` prints.
///
/// docs/collecting-evidence.md and SECURITY.md list what it reads, and `HostReport` parses its output.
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

    # Each filter keeps the line numbers, and puts "|" before every line.

    # Keeps only the CERTIFICATE blocks of a PEM file.
    certificate() {
      awk '/-----BEGIN/ { keep = /^[ \t]*-----BEGIN CERTIFICATE-----[ \t\r]*$/ }
        { print "|" (keep ? $0 : "") } /-----END/ { keep = 0 }' "$1"
    }

    # Keeps only the names, the server and the client certificate of a kubeconfig.
    kubeconfig() {
      config "$1" | awk '{ print /^\|[ -]*(apiVersion|kind|name|server|clusters?|users?|contexts?|current-context|client-certificate(-data)?):( +[^ {[]+)? *$/ ? $0 : "|" }'
    }

    # Drops comments and private keys (also in base64), and masks tokens and passwords.
    config() {
      awk -v q="'" '
        function mask(text) {
          if (text !~ "^[\"" q "]?(true|false)")
            sub("\"[^\"]*\"|" q "[^" q "]*" q "|[^ \t\"" q "]+", "MASKED", text)
          return text
        }
        BEGIN {
          name = "(token|secret|passw(or)?d|(auth_|peer)pass|bgp_peers|stats +auth|bearer"
          name = name "|(secret|access|api)[-_]?key([-_]id)?)[\"" q "]?"
        }
        /-----BEGIN.*PRIVATE KEY/ { inKey = 1 }
        inKey { print "|"; if (/-----END.*PRIVATE KEY/) inKey = 0; next }
        /UFJJVkFURSBLRV|BSSVZBVEUgS0VZ|QUklWQVRFIEtFW/ { print "|"; next }
        /^[ \t]*([#;!]|$)/ { print "|" (/haplan:/ ? $0 : ""); next }
        {
          rest = $0; done = ""; match(rest, /^[ \t]*/); indent = RLENGTH
          if (block && indent >= block) { print "|" substr(rest, 1, indent) "MASKED"; next }
          block = 0
          if (follows && match(rest, /^[ \t]*(- +|value: *)?/)) {
            done = substr(rest, 1, RLENGTH); rest = mask(substr(rest, RLENGTH + 1))
          }
          follows = tolower(rest) ~ "(--|name: *)[\"" q "]?[a-z0-9_-]*" name "[ \t]*\\\\?$"
          if (tolower(rest) ~ name ": *[|>]?[-+]? *$") block = indent + 1
          gsub(/:\/\/[^\/ ]*@/, "://MASKED@", rest)
          while (!follows && !block && match(tolower(rest), name "([ \t]*[=:][ \t]*|[ \t]+)")) {
            done = done substr(rest, 1, RSTART + RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
            if (done ~ /: +$/ && rest !~ /^(true|false)/) rest = "MASKED"
            else if (tolower(done) !~ /cluster.token=$/) rest = mask(rest)
          }
          print "|" done rest
        }' "$1"
    }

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
      done
    }

    # values NAME FILE...: prints the values of a flag, YAML key or variable.
    values() {
      pattern=$1
      shift
      for each; do [ ! -f "$each" ] || cat "$each"; done 2>/dev/null | tr -d "\"'" | sed -n -E \
        "/^[[:space:]]*#/d; s/^(.*[[:space:]=])?(--)?($pattern)(=-?|:? +)([^[:space:],\\\\]+).*/\\5/p"
    }

    # follow FILTER NAME: sends the files that this setting refers to in the files so far.
    follow() {
      # shellcheck disable=SC2086
      for path in $(values "$2" $sent); do send "$1" "$root$path"; done
    }

    echo "#haplan host $(uname -n)"
    units='etcd kube-apiserver kube-controller-manager kube-scheduler'
    send config "$root"/etc/kubernetes/manifests/*
    for tool in k3s rke2; do
      data=$root/var/lib/rancher/$tool
      check_access "$data/server/tls"
      # Agents have config files and units too.
      [ -d "$data/server" ] || [ ! -d "$data/agent" ] || continue
      units="$units $tool $tool-server"
      send config "$root/etc/rancher/$tool/config.yaml" "$root/etc/rancher/$tool"/config.yaml.d/* \
        "$data"/agent/pod-manifests/* "$data"/server/manifests/*kube-vip*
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
    follow certificate 'tls-cert-file|etcd-certfile|client-ca-file|client-certificate'
    follow certificate 'cert-file|ETCD_CERT_FILE'
    follow certificate 'peer-cert-file|ETCD_PEER_CERT_FILE'
    follow certificate 'trusted-ca-file|ETCD_TRUSTED_CA_FILE'
    follow certificate 'peer-trusted-ca-file|ETCD_PEER_TRUSTED_CA_FILE'
    settings="$sent $root/var/lib/rancher/*/server/db/etcd/config"
    send config "$root/etc/haproxy/haproxy.cfg" "$root"/etc/haproxy/conf.d/*.cfg \
      "$root/etc/nginx/nginx.conf" "$root"/etc/nginx/*.d/*.conf "$root"/etc/nginx/stream*/* \
      "$root/etc/keepalived/keepalived.conf" "$root"/etc/keepalived/conf.d/*.conf

    # etcd is queried with the certificate of this machine's own member.
    # shellcheck disable=SC2086
    setting() { values "$1" $settings | head -n 1; }
    url=$(setting 'advertise-client-urls|ETCD_ADVERTISE_CLIENT_URLS')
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
        ${key:+--key "$key"} --data '{}' "$url/v3/$1" 2>&1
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

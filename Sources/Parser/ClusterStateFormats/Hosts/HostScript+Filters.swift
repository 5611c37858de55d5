extension HostScript {
  /// The shell functions that decide which parts of a file leave the host.
  static let filters = ##"""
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

    # config FILE [DELIMITERS]: drops comments and private keys (also in base64), and
    # masks the characters of tokens and passwords. Quotes and delimiters stay.
    config() {
      awk -v q="'" -v delimiters="${2:-}" '
        function keep(count) { done = done substr(rest, 1, count); rest = substr(rest, count + 1) }
        function skip(pattern) { if (match(tolower(rest), pattern)) keep(RLENGTH) }
        function after(pattern) { return tolower(done) ~ pattern }

        # Returns the quote that is open at the end of a text, and notes where a comment starts.
        function open_quote(text,  i, c, quote) {
          for (i = 1; i <= length(text) && !comment; i++) {
            c = substr(text, i, 1)
            if (c == "\\") i++
            else if (quote) { if (c == quote) quote = "" }
            else if (c == "\"" || c == q) quote = c
            else if (substr(text, i, 2) ~ /^[ \t]#/) comment = i + 1
          }
          return quote
        }

        # keepalived uses eight characters. Four digits show whether two machines differ.
        function checksum(text,  i, sum) {
          for (i = 1; i <= 8 && i <= length(text); i++)
            sum = (sum * 131 + index(ascii, substr(text, i, 1))) % 9973
          return sprintf("MASK%04d", sum)
        }

        function mask(  quote, ends, pattern, isOwn, isVRRP) {
          quote = open_quote(done); ends = delimiters; isVRRP = after("auth_pass[ \t]+$")
          if (after(": +$")) { skip("^&[^ ]+ +"); skip("^[[] *") }
          if (ends == "" && after("[{[]")) ends = "],}"
          if (match(rest, "^" quotes) && substr(rest, 1, 1) != quote) {
            keep(1); quote = substr(done, length(done)); isOwn = 1
          }
          if (isOwn || quote && after(quote "[^ \t]*(: +)?$"))
            pattern = quote == q ? "^([^" q "]|" q q ")+" : "^([^\"\\\\]|\\\\.)+"
          else if (rest ~ /^\\"/) { keep(2); pattern = "^[^\\\\]+" }
          else if (!quote && (after(": +$") || after("^[ \t]*(- +|(- +--)?[a-z][a-z0-9_-]*=)$")))
            pattern = ends == "" ? "^[^{].*" : "^[^" ends "{]+"
          else {
            skip("^(basic|bearer)(\\\\?[ \t])+")
            pattern = "^([^" ends " \t\"" q "\\\\]|\\\\.)+"
          }
          if (!match(rest, pattern) || tolower(substr(rest, 1, RLENGTH)) ~ /^(true|false) *(,[^ ]*=.*)?$/) return
          done = done (isVRRP ? checksum(substr(rest, 1, RLENGTH)) : "MASKED")
          rest = substr(rest, RLENGTH + 1)
          if (isOwn && index(rest, quote) == 0) unclosed = quote
        }

        # Returns whether the `value` being read belongs to a secret `name` next to it.
        function has_secret_name(  before, behind, starts) {
          starts = "^[ \t]*(- |[{])"
          before = done; behind = rest
          if (!sub(/.*[{]/, "", before) && done !~ starts) before = line[n - 1] " " before
          if (!sub(/[}].*/, "", behind) && line[n + 1] !~ starts) behind = behind " " line[n + 1]
          return tolower(before " " behind " ") ~ "name" quotes "?: *" quotes "?[a-z0-9_-]*" secret "[^a-z0-9_-]"
        }

        function mask_line(  keys, isFlag) {
          keys = secret "|value"
          if (FILENAME ~ /k3s|rke2/) keys = keys "|(^|[ \t\"" q "])-t"
          if (rest ~ /curl|etcdctl/) keys = keys "|[ \t\"" q "](-u|--user)"
          keys = "(" keys ")" quotes "?([ \t]*[=:](\\\\?[ \t])*|,?(\\\\?[ \t])+|,|\\\\?$)"
          while (rest != "" && match(tolower(rest), keys)) {
            keep(RSTART + RLENGTH - 1)
            isFlag = after("(^|[[ \t\"" q "])-[a-z0-9_-]*" quotes "?,?[ \t]*\\\\?$")
            if (after("cluster.token[^a-z]*$")) continue
            if (after("value[^a-z]*$") && !(after(": *$") && has_secret_name())) continue
            if (after(": *$") && rest ~ /^([|>][-+0-9]*)? *$/) {
              block = indent + 1; isLiteral = rest ~ /[|>]/
            } else if (isFlag && rest ~ /^\\?$/) follows = 1
            else if (isFlag || after("[=:](\\\\?[ \t])*$") || !after("(,|" labels "[ \t]+[^ \t]+)[ \t]*$")) mask()
          }
        }

        BEGIN {
          quotes = "[\"" q "]"
          secret = "(token|secret|passw(or)?d|(auth_|peer)pass|bgp_peers|(stats +|vpn.)auth|bearer"
          secret = secret "|authorization|etcdctl_user|(secret|access|api)[-_]?key([-_]id)?)"
          # The word after these is a name, and what follows it is no secret.
          labels = "(^|[ \t])(acl|server|(use_)?backend|listen|upstream|location|if|unless)"
          for (n = 33; n < 127; n++) ascii = ascii sprintf("%c", n)
        }
        { sub(/\r$/, ""); line[NR] = $0 }
        END {
          for (n = 1; n <= NR; n++) {
            rest = line[n]; done = ""; tail = ""; comment = 0
            skip("^[ \t]*"); indent = length(done)
            if (rest ~ /-----BEGIN.*PRIVATE KEY/) inKey = 1
            if (inKey || rest ~ /UFJJVkFURSBLRV|BSSVZBVEUgS0VZ|QUklWQVRFIEtFW/) {
              if (rest ~ /-----END.*PRIVATE KEY/) inKey = 0
              print "|"; continue
            }
            if (unclosed) {
              if (sub("^[^" unclosed "]*" unclosed, "MASKED" unclosed, rest)) unclosed = ""
              else sub(/.*[^\\]/, "MASKED", rest)
              print "|" done rest; continue
            }
            if (rest != "" && block && indent >= block && isLiteral) { print "|" done "MASKED"; continue }
            if (rest ~ /^([#;!]|$)/) { print "|" done (rest ~ /haplan:/ ? rest : substr(rest, 1, 1)); continue }
            open_quote(rest)
            if (comment) {
              tail = rest ~ /#.*haplan:/ ? substr(rest, comment - 1) : " #"
              rest = substr(rest, 1, comment - 2); comment = 0
            }
            gsub("://[^ \t\"" q "]*@", "://MASKED@", rest)
            if (indent < block || rest ~ /^(- +)?"?[A-Za-z_-]+"?:( |$)/) block = 0
            if (block || follows) { skip("^- +"); if (block || rest !~ "^" quotes "?--") mask() }
            follows = 0
            mask_line()
            print "|" done rest tail
          }
        }' "$1"
    }

    # sites MODE FILE: reads an nginx config that is included in $context. `text` prints it
    # without the http blocks that do not look like the API, and `includes` lists its includes.
    sites() {
      awk -v q="'" -v mode="$1" -v context="$context" '
        function flush() { pieces[++count] = piece; units[count] = unit; piece = "" }
        BEGIN { top = -1; if (context == "http") { top = 0; unit = last = 1 } }
        {
          for (i = 1; i <= length($0); i++) {
            c = substr($0, i, 1)
            if (c == "\\") c = substr($0, i++, 2)
            else if (quote) { if (c == quote) quote = "" }
            else if (c == "\"" || c == q) quote = c
            else if (c == "#") { piece = piece substr($0, i); break }
            else if (c ~ /[;{}]/) {
              gsub("[\"" q "\r]", "", words); split(words, word); words = ""
              if (mode == "includes" && word[1] == "include") print (unit ? "http:" : "main:") word[2]
              if (word[1] == "upstream") upstream[unit] = word[2]
              if (c == "}" && --depth < top) { unit = 0; top = -1 }
              piece = piece c; text[unit] = text[unit] " "
              if (c == "{" && !depth++ && word[1] == "http") top = 1
              if (depth == top) { flush(); unit = ++last }
              continue
            }
            piece = piece c; words = words c; text[unit] = text[unit] tolower(c)
          }
          flush(); ends[count] = 1; words = words " "
        }
        END {
          if (mode != "text") exit
          for (u = 1; u <= last; u++)
            isAPI[u] = text[u] ~ /[1-9]443|8383|kube|k8s|apiserver|control.?plane|upstream +(api|masters?) /
          for (name in upstream) if (isAPI[name])
            for (u = 1; u <= last; u++) if (index(text[u], "//" tolower(upstream[name]))) isAPI[u] = 1
          for (i = 1; i <= count; i++)
            printf "%s%s", !units[i] || isAPI[units[i]] ? pieces[i] : "", ends[i] ? "\n" : ""
        }' "$2"
    }

    nginx_config() { sites text "$1" | config - ';{}'; }
    """##
}

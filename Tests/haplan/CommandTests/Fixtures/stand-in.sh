#!/bin/sh
# Stands in for every program that a runbook calls, and appends each call to ./calls. The cluster has
# the voting members m1 to m5. LEADER is the number of the leader, and FAULT names what is wrong.
call="${0##*/} $*"
echo "$call" >>calls
members='1 2 3 4 5'
[ "$FAULT" = missing ] && members='1 2 4 5'
case "$call" in
*'member list'*)
  for n in $members; do
    echo "a$n, started, m$n, https://10.8.0.$n:2380, https://10.8.0.$n:2379, false"
  done
  ;;
*'endpoint health'*)
  for n in $members; do
    [ "$FAULT$n" = unhealthy2 ] && state=unhealthy || state=healthy
    echo "https://10.8.0.$n:2379 is $state: took 2ms" >&2
  done
  [ "$FAULT" != unhealthy ]
  ;;
*'endpoint status'*)
  [ "$FAULT" = silent ] && exit 1
  for n in $members; do
    [ "$n" = "$LEADER" ] && leads=true || leads=false
    echo "https://10.8.0.$n:2379, a$n, 3.5.9, 20 kB, $leads, false, 2, 11, 11, "
  done
  ;;
*'snapshot status'*) [ "$FAULT" != snapshot ] && echo '{"totalKey":9}' ;;
*--list-hosts*)
  [ "$FAULT" = first ] && first=m$LEADER || first=m1
  printf '  hosts (5):\n    %s\n    m2\n' "$first"
  ;;
*'get kubeadmcontrolplane'*) [ "$FAULT" = unhealthy ] && echo '5 5 4' || echo '5 5 5' ;;
'kops validate'*) [ "$FAULT" != unhealthy ] ;;
'kubectl drain'*) [ "$FAULT" != drain ] ;;
esac

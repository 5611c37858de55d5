server: https://k3s.example:6443
tls-san: [k3s.example]
etcd-snapshot-schedule-cron: "0 2 * * 1-5"

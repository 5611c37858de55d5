cluster-init: true
tls-san: [k3s.example]
etcd-snapshot-schedule-cron: "0 2 * * 1-5"

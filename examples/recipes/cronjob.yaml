# Fails when something is down and the cluster cannot survive another failure. Apply rbac.yaml first, and
# push the image from `bin/release` to your registry (see docs/installation.md).
apiVersion: batch/v1
kind: CronJob
metadata: {name: haplan, namespace: kube-system}
spec:
  schedule: "*/10 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        spec:
          serviceAccountName: haplan
          restartPolicy: Never
          containers: [{name: haplan, image: registry.example.com/haplan, args: [status]}]

apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: vault-kms
  namespace: kube-system
spec:
  selector:
    matchLabels: {app: vault-kms}
  template:
    metadata:
      labels: {app: vault-kms}
    spec:
      containers:
        - name: plugin
          image: registry.example.com/vault-kms:1.0.0
          envFrom:
            - secretRef:
                name: vault-login
          volumeMounts:
            - {name: socket, mountPath: /kms}
      volumes:
        - name: socket
          hostPath: {path: /var/run/kms}

# Two zones for the control plane, and a small third zone for an etcd member only.
apiVersion: haplan.dev/v1alpha1
kind: PlanRequest
metadata: {name: eu}
spec:
  zones: [a, b, {name: c, role: witness}]
  survive: [1 zone]

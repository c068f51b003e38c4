# Lets pods find their peers through the Kubernetes API, which updates sooner than DNS. In actordist.yaml, add
#   serviceAccountName: actordist
# to the pod spec, and replace dns:actordist with kubernetes:actordist.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: actordist
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: actordist
rules:
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: actordist
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: actordist
subjects:
  - kind: ServiceAccount
    name: actordist

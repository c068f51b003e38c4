# Three nodes with a disk each. docs/operate/kubernetes.md explains how to install, scale and upgrade them. In the namespace "default":
#
#   actordist init --kubernetes default
#   kubectl create secret generic actordist --from-file=actordist-cluster/pods.secret
#   kubectl apply -f actordist.yaml
apiVersion: v1
kind: Service
metadata:
  name: actordist
  labels: {app: actordist}
spec:
  # Pods must find each other before they can become ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: actordist}
  ports:
    - {name: remoting, port: 4053}
    - {name: hello, port: 4054}
    - {name: streams, port: 4055}
    # For Prometheus, which must scrape every pod.
    - {name: https, port: 8081}
---
apiVersion: v1
kind: Service
metadata:
  name: actordist-http
  labels: {app: actordist}
spec:
  selector: {app: actordist}
  ports:
    - {name: https, port: 8081}
    - {name: h2, port: 9081}
    - {name: pbm, port: 9110}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: actordist
spec:
  # Three or more replicas survive the loss of one pod. A higher number is unsafe, because some pods may not be replicas.
  maxUnavailable: 1
  selector:
    matchLabels: {app: actordist}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: actordist
spec:
  serviceName: actordist
  # Applying this file undoes `kubectl scale`, so keep this number current.
  replicas: 3
  # A pod is ready only together with a majority, so pods cannot start one after another.
  podManagementPolicy: Parallel
  # Without the partition, Kubernetes recreates a broken pod from the old template until the roll reaches it, which it never does.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: 0}
  selector:
    matchLabels: {app: actordist}
  template:
    metadata:
      labels: {app: actordist}
    spec:
      # The time for the preStop hook below. A node that may stop does so within 45 s.
      terminationGracePeriodSeconds: 3600
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        fsGroup: 1654
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: actordist}
      containers:
        - name: node
          # Load the image from deploy/Dockerfile into the cluster, or replace this with its name in your registry.
          image: actordist:local
          imagePullPolicy: IfNotPresent
          # To use the Kubernetes API instead of DNS, see discovery-by-api.yaml.
          command: ["actordist", "--discovery", "dns:actordist"]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: ACTORDIST_CONFIG, value: /etc/actordist/node.conf}
            - {name: ACTORDIST__ACTORDIST__NODE__NAME, value: $(POD_NAME)}
            - {name: ACTORDIST__AKKA__REMOTE__DOT_NETTY__TCP__PUBLIC_HOSTNAME, value: $(POD_NAME).actordist.$(POD_NAMESPACE).svc}
            # For `kubectl exec POD -- pbm`.
            - {name: ACTORDIST_TOKEN_FILE, value: /etc/actordist/tokens}
            - {name: ACTORDIST_AUTHORITY, value: /etc/actordist/authority.pem}
          ports:
            - {name: remoting, containerPort: 4053}
            - {name: hello, containerPort: 4054}
            - {name: streams, containerPort: 4055}
            - {name: https, containerPort: 8081}
            - {name: h2, containerPort: 9081}
            - {name: pbm, containerPort: 9110}
          startupProbe:
            httpGet: {path: /alive, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 60
            terminationGracePeriodSeconds: 45
          livenessProbe:
            httpGet: {path: /alive, port: https, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            terminationGracePeriodSeconds: 45
          # The disruption budget and the rolling update count ready pods. /ready would also pass on an empty disk and during repair.
          readinessProbe:
            httpGet: {path: /caught-up, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
          # A rolling update deletes its first pod even if another one is down. That pod keeps voting until the majority is safe.
          lifecycle:
            preStop:
              httpGet: {path: "/may-stop?wait=true", port: https, scheme: HTTPS}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/actordist}
            - {name: settings, mountPath: /etc/actordist, readOnly: true}
      volumes:
        - name: settings
          secret: {secretName: actordist}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}

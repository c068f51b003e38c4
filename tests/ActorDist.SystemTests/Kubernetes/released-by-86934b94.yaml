# Three nodes with a disk each. They find each other through the headless service. To use the Kubernetes API instead, see
# discovery-by-api.yaml. Replace "default" below with your namespace.
#
#   actordist init --folder cluster --data /var/lib/actordist \
#     --san actordist-http --san actordist-http.default.svc --san actordist-http.default.svc.cluster.local \
#     --node actordist-0=actordist-0.actordist --node actordist-1=actordist-1.actordist --node actordist-2=actordist-2.actordist
#   for i in 0 1 2; do kubectl create secret generic actordist-$i --from-file=cluster/actordist-$i; done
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
  # A majority has to stay.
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
  replicas: 3
  # The cluster bootstraps only when all pods run.
  podManagementPolicy: Parallel
  # A rolling update would restart the next pod as soon as this one is ready, before it has caught up. See docs/production.md.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: actordist}
  template:
    metadata:
      labels: {app: actordist}
    spec:
      terminationGracePeriodSeconds: 45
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
          command: ["sh", "-c", "exec actordist --config /etc/actordist/$HOSTNAME/node.conf --discovery dns:actordist"]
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
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /alive, port: https, scheme: HTTPS}
            periodSeconds: 10
          readinessProbe:
            httpGet: {path: /ready, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/actordist}
            - {name: settings-0, mountPath: /etc/actordist/actordist-0, readOnly: true}
            - {name: settings-1, mountPath: /etc/actordist/actordist-1, readOnly: true}
            - {name: settings-2, mountPath: /etc/actordist/actordist-2, readOnly: true}
      volumes:
        - name: settings-0
          secret: {secretName: actordist-0}
        - name: settings-1
          secret: {secretName: actordist-1}
        - name: settings-2
          secret: {secretName: actordist-2}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}

# Three nodes, each with a disk of its own. They run the image that the Dockerfile makes: bring it to all machines, or to a registry and name it below as
# registry.example.org/agora:0.1.0. Then the key, which only the cluster may know:
#   kubectl create secret generic agora --from-literal=key=$(bin/agora cluster key generate)
#   kubectl apply --filename containers/kubernetes.yaml
#   kubectl exec agora-0 -- agora cluster status
# Your MTA delivers to agora-lmtp:24. Before a rollout or a drain, see that 'agora cluster explain' finds nothing: either may stop a pod while another one cannot take mail.
apiVersion: v1
kind: Service
metadata: {name: agora-nodes, labels: {app: agora}}
spec:
  # The nodes find each other by name before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: agora}
  ports: [{name: rpc, port: 7911}]
---
apiVersion: v1
kind: Service
metadata: {name: agora-lmtp, labels: {app: agora}}
spec:
  # For your MTA alone: LMTP has no login, so never open this one to the world.
  selector: {app: agora}
  ports: [{name: lmtp, port: 24, targetPort: 1024}]
---
apiVersion: v1
kind: Service
metadata: {name: agora, labels: {app: agora}}
spec:
  # To open it to the world, keep the clients' addresses (externalTrafficPolicy: Local, or the settings proxy.*). Else no guesser of passwords is told from the rest.
  selector: {app: agora}
  ports:
    - {name: imaps, port: 993, targetPort: 1993}
    # Mail programs that set themselves up are told the port on which the node listens.
    - {name: imaps-announced, port: 1993}
    - {name: jmap, port: 443, targetPort: 8080}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: agora}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: agora}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: agora}
spec:
  serviceName: agora-nodes
  # Change the number here, and not together with the image. Before it falls, see "Scaling in Kubernetes" in docs/operating.md.
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: agora}}
  template:
    # Behind a sidecar every client would seem to be of this machine: never blocked, and free to deliver mail.
    metadata: {labels: {app: agora, sidecar.istio.io/inject: "false"}}
    spec:
      # Else each service gives variables to the pods, and AGORA_PORT looks like a setting.
      enableServiceLinks: false
      # OnRootMismatch: else each start gives all files of the disk to the group again.
      securityContext: {runAsNonRoot: true, runAsUser: 10024, fsGroup: 10024, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      # Two voters on one machine fail together, and no node can tell. So a drained pod waits for a machine of its own; a lone machine takes all.
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: agora}}}
      containers:
        - name: node
          image: agora
          imagePullPolicy: IfNotPresent
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          # Without a request the pods are the first to be evicted. The heap may grow to a quarter of a limit that you set, or else of the machine.
          resources: {requests: {cpu: 250m, memory: 1Gi}}
          env:
            - {name: AGORA_CLUSTER_KEY, valueFrom: {secretKeyRef: {name: agora, key: key}}}
            # Else the id follows from the pod's first address, which a later pod may get again. The pods are nodes 10, 11 and 12; needs Kubernetes 1.28.
            # Remove the next two lines if your nodes first started without them: a node's id cannot change.
            - {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: AGORA_CLUSTER_NODE_ID, value: "1$(POD_INDEX)"}
            # Not the name: a pod that comes back has another address, and for half a minute the others would look for it at the old one.
            - {name: AGORA_CLUSTER_ADVERTISE_ADDR, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: AGORA_CLUSTER_SEED_NODES, value: agora-0.agora-nodes;agora-1.agora-nodes;agora-2.agora-nodes}
            # Who may deliver mail, and is never blocked for wrong passwords: name the pods or the network of your MTA.
            - {name: AGORA_LMTP_BIND_ADDR, value: 0.0.0.0}
            - {name: AGORA_LMTP_TRUSTED_IPS, value: 10.0.0.0/8}
            # For the kubelet, which asks whether the node can serve. All but that needs a login.
            - {name: AGORA_ADMIN_BIND_ADDR, value: 0.0.0.0}
          ports: [{containerPort: 1024}, {containerPort: 1993}, {containerPort: 8080}, {containerPort: 8090}, {containerPort: 7911}, {containerPort: 8911}, {containerPort: 1179, protocol: UDP}]
          # Full disks and an expired certificate strike all pods at once. Users can still read and delete with the first, and mail comes in with the second.
          readinessProbe: {httpGet: {scheme: HTTPS, port: 8090, path: "/healthz/ready?exclude=space,certificate"}, periodSeconds: 5, timeoutSeconds: 5}
          # The services forget the pod first, so that clients whose connections end do not come back to it.
          lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
          volumeMounts: [{name: data, mountPath: /data}]
  # After you have enlarged the claims, 'kubectl delete statefulset agora --cascade=orphan' and apply the new size, or a new pod gets the old size.
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Three raft nodes. Set the image and DiscoverySeeds, create the secret, and apply this file (manual: containers.md):
#   kubectl create secret generic baton --from-file=mysql-password --from-file=http-password
apiVersion: v1
kind: ConfigMap
metadata: {name: baton}
data:
  orchestrator.conf.json: |
    {
      "DiscoverySeeds": ["db-0.db.default"],
      "MySQLTopologyUser": "baton",
      "MySQLHostnameResolveMethod": "@@report_host",
      "DiscoverByShowSlaveHosts": true,
      "RecoverMasterClusterFilters": ["*"],
      "RecoverNonWriteableMaster": true,
      "RejoinOldMaster": true,
      "AuthenticationMethod": "multi",
      "HTTPAuthUser": "admin",
      "RaftEnabled": true,
      "RaftBind": "0.0.0.0",
      "RaftNodes": ["baton-0.baton-raft", "baton-1.baton-raft", "baton-2.baton-raft"]
    }
---
# Gives each pod a name that outlasts its IP address. The nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata: {name: baton-raft}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: baton}
  ports:
    - {name: http, port: 3000}
    - {name: raft, port: 10008}
---
# For clients. Any ready node will do, because followers forward requests to the leader.
apiVersion: v1
kind: Service
metadata: {name: baton}
spec:
  selector: {app: baton}
  ports:
    - {name: http, port: 3000}
---
# The raft port has no authentication without TLS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: baton}
spec:
  podSelector: {matchLabels: {app: baton}}
  ingress:
    - ports: [{port: 3000}]
    - ports: [{port: 10008}]
      from: [{podSelector: {matchLabels: {app: baton}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: baton}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: baton}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: baton}
spec:
  serviceName: baton-raft
  replicas: 3
  # A new group forms only when all nodes run.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: baton}}
  template:
    metadata: {labels: {app: baton}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A leader finishes or rolls back its plan before it stops.
      terminationGracePeriodSeconds: 90
      securityContext: {runAsNonRoot: true, runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001, fsGroupChangePolicy: OnRootMismatch}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: baton}}}
      containers:
        - name: baton
          image: baton
          imagePullPolicy: IfNotPresent
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: BATON_RAFT_ADVERTISE, value: $(POD_NAME).baton-raft}
            - {name: BATON_MYSQL_TOPOLOGY_PASSWORD_FILE, value: /etc/baton-secrets/mysql-password}
            - {name: BATON_HTTP_AUTH_PASSWORD_FILE, value: /etc/baton-secrets/http-password}
          ports:
            - {name: http, containerPort: 3000}
            - {name: raft, containerPort: 10008}
          livenessProbe:
            httpGet:
              path: /health/live
              port: 3000
              httpHeaders: [{name: Authorization, value: Basic cmVhZG9ubHk6YW55}]  # readonly:any
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: 3000
              httpHeaders: [{name: Authorization, value: Basic cmVhZG9ubHk6YW55}]
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 100m, memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: data, mountPath: /var/lib/orchestrator}
            - {name: config, mountPath: /etc/orchestrator, readOnly: true}
            - {name: secrets, mountPath: /etc/baton-secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: baton}}
        - {name: secrets, secret: {secretName: baton, defaultMode: 288}}  # 0440
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}

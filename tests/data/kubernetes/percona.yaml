# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Pods with what matters of those of Percona's operator for MySQL: an entry point of its own, no volume for the data, and its probes.
# Each pod also gets a service, which leads to it only while it is ready.
apiVersion: v1
kind: Service
metadata: {name: shop-orc}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: shop-orc}
  ports: [{name: web, port: 3000}, {name: raft, port: 10008}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop-orc}
spec:
  serviceName: shop-orc
  replicas: 3
  selector: {matchLabels: {app: shop-orc}}
  template:
    metadata: {labels: {app: shop-orc}}
    spec:
      securityContext: {fsGroup: 1001}
      # The test cordons the node to keep a MySQL pod away.
      tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}]
      containers:
        - name: orchestrator
          image: baton
          imagePullPolicy: Never
          command: [bash, /opt/operator/percona-start]
          args: [/usr/local/orchestrator/orchestrator, -config, /etc/orchestrator/config/orchestrator.conf.json, http]
          livenessProbe:
            exec: {command: [sh, -c, "curl -sf -u readonly:readonly localhost:3000/api/lb-check"]}
            initialDelaySeconds: 10
            periodSeconds: 5
            timeoutSeconds: 3
          readinessProbe:
            exec: {command: [sh, -c, "curl -sf -u readonly:readonly localhost:3000/api/health"]}
            initialDelaySeconds: 30
            periodSeconds: 5
            timeoutSeconds: 3
          volumeMounts:
            - {name: operator, mountPath: /opt/operator}
            - {name: config, mountPath: /etc/orchestrator/config}
            - {name: tls, mountPath: /etc/orchestrator/ssl}
      volumes:
        - {name: operator, configMap: {name: operator}}
        - {name: config, emptyDir: {}}
        - {name: tls, secret: {secretName: tls}}

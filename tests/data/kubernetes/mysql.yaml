# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The servers of the Compose file in a StatefulSet.
apiVersion: v1
kind: Service
metadata: {name: shop-mysql}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: shop-mysql}
  ports: [{name: mysql, port: 3306}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop-mysql}
spec:
  serviceName: shop-mysql
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: shop-mysql}}
  template:
    metadata: {labels: {app: shop-mysql}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
      containers:
        - name: mysql
          image: mysql:8.4
          workingDir: /var/lib/mysql
          command:
            - bash
            - -c
            - |
              export SERVER_ID=$(( ${HOSTNAME##*-} + 1 ))
              [ $SERVER_ID = 1 ] || export SOURCE=shop-mysql-0.shop-mysql.default
              exec bash /start/start-mysql --report-host=$HOSTNAME.shop-mysql.default \
                --ssl-ca=/tls/ca.crt --ssl-cert=/tls/tls.crt --ssl-key=/tls/tls.key
          volumeMounts:
            - {name: data, mountPath: /var/lib/mysql}
            - {name: start, mountPath: /start}
            - {name: tls, mountPath: /tls}
      volumes:
        - {name: start, configMap: {name: start-mysql}}
        - {name: tls, secret: {secretName: tls}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}

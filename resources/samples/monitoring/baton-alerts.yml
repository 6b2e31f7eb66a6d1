# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prometheus rules for Baton. Scrape every node, with one job for each group of nodes, and let the job's name begin with "baton".
groups:
  - name: baton-nodes
    rules:
      - alert: BatonNotScraped
        expr: absent(up{job=~"baton.*"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus has no job whose name begins with "baton". Add one that lists every node.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonNoLeader
        expr: |
          count by (job) (up{job=~"baton.*"})
            unless on (job) baton_node_leader == 1
            unless on (job) max by (job) (baton_raft_quorum) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No node of {{ $labels.job }} is known to lead, so no master may be replaced. Start the nodes, and check their backend.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonNoQuorum
        expr: max by (job) (baton_raft_quorum) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.job }} has no raft quorum, so no master is replaced. Bring back the nodes that /health/ready names.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonSeveralLeaders
        expr: sum by (job) (baton_node_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} nodes of {{ $labels.job }} lead. Give all the same backend or RaftNodes; give separate groups separate jobs.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonNodeDown
        expr: up{job=~"baton.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The node {{ $labels.instance }} cannot be scraped. See "systemctl status baton" there, and the error on the targets page of Prometheus.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonNodeUnhealthy
        expr: baton_node_healthy == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The node {{ $labels.instance }} cannot use its backend. Fix what its /health/ready names.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

      - alert: BatonNodeCutOff
        expr: baton_raft_quorum == 0 and on (job) baton_raft_quorum == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The node {{ $labels.instance }} is apart from the raft majority. Check that it and the others reach each other on the raft port.'
          runbook: /usr/share/doc/baton/manual/runbooks/baton-down.md

  # Every node reports every server. These rules go by the leader, and by all nodes while there is none, and drop the node's
  # name: so an alert fires once, and goes on when the lead changes.
  - name: baton-clusters
    rules:
      - record: baton:trusted_node
        expr: baton_node_leader == 1 or (baton_node_leader unless on (job) baton_node_leader == 1)
      - record: baton:downtimed
        expr: |
          max by (job, cluster, server) (
            (baton_server_downtimed == 1 or baton_server_drained) and on (job, instance) baton:trusted_node)
      - record: baton:finding
        expr: max by (job, cluster, server, code) (baton_finding and on (job, instance) baton:trusted_node)
      # Without code and gate, which change while Baton tries, and would restart the alert's clock.
      - record: baton:dead_master
        expr: max by (job, cluster, server) (baton:finding{code=~"DeadMaster.*|DeadCoMaster.*"})
      - record: baton:replica_running
        expr: max by (job, cluster, server) (baton_replica_running and on (job, instance) baton:trusted_node)

      - alert: BatonRecoveriesDisabled
        expr: max by (job) (baton_recoveries_disabled and on (job, instance) baton:trusted_node) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'Recoveries of {{ $labels.job }} have been off for an hour. Run: orchestrator-client -c enable-global-recoveries'
          runbook: /usr/share/doc/baton/manual/runbooks/not-protected.md

      - alert: BatonFailoverBrake
        expr: max by (job) (baton_failover_brake and on (job, instance) baton:trusted_node) == 1
        labels: {severity: critical}
        annotations:
          summary: 'Too many masters of {{ $labels.job }} have failed, so none is replaced. Check the network, then: orchestrator-client -c failover-brake'
          runbook: /usr/share/doc/baton/manual/runbooks/master-down.md

      - alert: BatonDeadMasterNotRecovered
        expr: baton:dead_master unless on (job, server) baton:downtimed
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'The master of {{ $labels.cluster }} is dead and has not been replaced. See what holds the recovery: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/master-down.md

      - alert: BatonMasterCannotWrite
        expr: |
          max by (job, cluster, server) (baton:finding{code=~"UnwritableMaster|LockedSemiSyncMaster"})
            unless on (job, server) baton:downtimed
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Writes fail or hang on the master of {{ $labels.cluster }}. See why: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/commits-hang.md

      # Baton itself puts a replaced master into downtime. So a downtime counts here only for a server that replicates.
      - alert: BatonTwoWriters
        expr: |
          max by (job, cluster, server) (baton:finding{code="TwoWriteableMasters"})
            unless on (job, server) (baton:downtimed and baton:replica_running == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.server }} takes writes beside another master. Run set-read-only on the wrong one, then look for writes that only it has.'
          runbook: /usr/share/doc/baton/manual/runbooks/split-brain.md

      - alert: BatonWriteableReplica
        expr: |
          max by (job, cluster, server) (baton:finding{code="WriteableReplica"})
            unless on (job, server) baton:downtimed
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The replica {{ $labels.server }} of {{ $labels.cluster }} takes writes. See the remedy: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/split-brain.md

      # The label "server" of baton_cluster_ready is the cluster's master.
      - alert: BatonMasterReadOnly
        expr: |
          max by (job, cluster, server) (
            baton_server_read_only == 1
              and on (job, instance, server) baton_cluster_ready
              and on (job, instance) baton:trusted_node)
            unless on (job, server) baton:downtimed
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The master of {{ $labels.cluster }} is read-only. Unless that is meant, see how to make it writable: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/commits-hang.md

      # By the leader alone: while there is none, BatonNoLeader or BatonNoQuorum has said it.
      - alert: BatonClusterNotReady
        expr: |
          max by (job, cluster, server) (baton_cluster_ready and on (job, instance) baton_node_leader == 1) == 0
            unless on (job, server) baton_cluster_unprotected_allowed
            unless on (job, server) baton:downtimed
            unless on (job, server) baton:dead_master
            unless on (job) (baton_recoveries_disabled == 1 and on (job, instance) baton:trusted_node)
            unless on (job) (baton_failover_brake == 1 and on (job, instance) baton:trusted_node)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The master of {{ $labels.cluster }} would not be replaced if it died now. See why: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/not-protected.md

      # Longer than a dead replica takes to leave the set of those that acknowledge.
      - alert: BatonClusterNotProtected
        expr: |
          max by (job, cluster, server) (
            baton_cluster_protected{policy!="unmanaged"} and on (job, instance) baton_node_leader == 1) == 0
            unless on (job, server) baton_cluster_unprotected_allowed
            unless on (job, server) baton:downtimed
            unless on (job, server) baton:dead_master
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The durability policy does not protect the writes of {{ $labels.cluster }}. See why: baton explain {{ $labels.server }}'
          runbook: /usr/share/doc/baton/manual/runbooks/not-protected.md

      # Each node counts the recoveries that it has carried out, so a former leader counts, too.
      - alert: BatonRecoveryFailed
        expr: sum by (job, kind) (increase(baton_recoveries_total{result="fail"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: 'A recovery ({{ $labels.kind }}) has failed. Find it in /api/audit-recovery, and run explain on its server.'
          runbook: /usr/share/doc/baton/manual/runbooks/master-down.md

      - alert: BatonRecovered
        expr: sum by (job, kind) (increase(baton_recoveries_total{result="success"}[15m])) > 0
        labels: {severity: info}
        annotations:
          summary: 'Baton has replaced a server ({{ $labels.kind }}). Bring back the servers that which-lost-in-recovery lists: their downtime silences other alerts.'
          runbook: /usr/share/doc/baton/manual/runbooks/after-a-failover.md

      - alert: BatonServerDown
        expr: |
          max by (job, cluster, server) (baton_server_up and on (job, instance) baton:trusted_node) == 0
            unless on (job, server) baton:downtimed
            unless on (job, server) baton:dead_master
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.server }} of {{ $labels.cluster }} does not respond to Baton. Start it or let Baton reach it; if it is down on purpose, use drain, begin-downtime or forget.'
          runbook: /usr/share/doc/baton/manual/runbooks/replica-down.md

      - alert: BatonReplicationStopped
        expr: |
          baton:replica_running == 0
            unless on (job, server) baton:downtimed
            unless on (job, cluster) baton:dead_master
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.server }} of {{ $labels.cluster }} does not replicate. Fix the error in its replica status, then run start-replica.'
          runbook: /usr/share/doc/baton/manual/runbooks/broken-replica.md

      - alert: BatonReplicaLags
        expr: |
          max by (job, cluster, server) (baton_replica_lag_seconds and on (job, instance) baton:trusted_node) > 300
            unless on (job, server) baton:downtimed
            unless on (job, server) baton:replica_running == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.server }} of {{ $labels.cluster }} is {{ $value | humanizeDuration }} behind. Look for a long transaction, a lock or a slow disk there.'
          runbook: /usr/share/doc/baton/manual/runbooks/broken-replica.md

      - alert: BatonDestinationBehind
        expr: |
          count by (job, destination) (
            (baton_destination_up == 0 or baton_destination_pending > 0) and on (job, instance) baton:trusted_node)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.destination }} may lead applications to a former master. Fix the trouble that /api/v2/masters names.'
          runbook: /usr/share/doc/baton/manual/runbooks/wrong-route.md

      - alert: BatonPublishedMasterInDoubt
        expr: max by (job, cluster) (baton_published_master_in_doubt and on (job, instance) baton:trusted_node)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Baton cannot tell applications which server is the master of {{ $labels.cluster }}. See /api/v2/masters, and make the wrong one read-only.'
          runbook: /usr/share/doc/baton/manual/runbooks/wrong-route.md

      - alert: BatonWebhookBehind
        expr: max by (job, webhook) (baton_webhooks_pending and on (job, instance) baton:trusted_node) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The webhook {{ $labels.webhook }} has not accepted {{ $value }} events. Check its receiver, and the log of the leader.'
          runbook: /usr/share/doc/baton/manual/runbooks/wrong-route.md

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# For `promtool test rules`. A value is a minute. Each case lists all alerts that fire, so one too many fails it as well.
rule_files: [../../../resources/samples/monitoring/baton-alerts.yml]
evaluation_interval: 1m
tests:
  - name: all is well, whatever a follower sees
    interval: 1m
    input_series:
      - &scraped {series: 'up{job="baton", instance="a"}', values: 1x70}
      - &a_leads {series: 'baton_node_leader{job="baton", instance="a"}', values: 1x70}
      - &b_follows {series: 'baton_node_leader{job="baton", instance="b"}', values: 0x70}
      - {series: 'baton_node_healthy{job="baton", instance="a"}', values: 1x70}
      - {series: 'baton_raft_quorum{job="baton", instance="a"}', values: 1x70}
      - {series: 'baton_recoveries_disabled{job="baton", instance="a"}', values: 0x70}
      - {series: 'baton_cluster_ready{job="baton", instance="a", cluster="shop", server="db1"}', values: 1x70}
      - {series: 'baton_cluster_ready{job="baton", instance="b", cluster="shop", server="db1"}', values: 0x70}
      - {series: 'baton_server_read_only{job="baton", instance="a", cluster="shop", server="db1"}', values: 0x70}
      - {series: 'baton_server_read_only{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x70}
      - {series: 'baton_server_up{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x70}
      - {series: 'baton_server_up{job="baton", instance="b", cluster="shop", server="db2"}', values: 0x70}
      - {series: 'baton_replica_running{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x70}
      - {series: 'baton_replica_lag_seconds{job="baton", instance="a", cluster="shop", server="db2"}', values: 300x70}
      - {series: 'baton_recoveries_total{job="baton", instance="a", kind="dead_master", result="fail"}', values: 2x70}
      - {series: 'baton_destination_up{job="baton", instance="a", destination="etcd"}', values: 1x70}
      - {series: 'baton_destination_pending{job="baton", instance="a", destination="etcd"}', values: 0x70}
      - {series: 'baton_webhooks_pending{job="baton", instance="a", webhook="chat"}', values: 0x70}
    promql_expr_test:
      - expr: &firing count without (job, severity, alertstate) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []

  - name: no job
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BatonNotScraped"}', value: 1}

  - name: the only node is down
    interval: 1m
    input_series:
      - {series: 'up{job="baton", instance="a"}', values: 0x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m, exp_samples: []}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonNoLeader"}', value: 1}
          - {labels: '{alertname="BatonNodeDown", instance="a"}', value: 1}

  - name: without a backend no node leads, and servers are still watched
    interval: 1m
    input_series:
      - {series: 'up{job="baton", instance="a"}', values: 1x9}
      - {series: 'baton_node_leader{job="baton", instance="a"}', values: 0x9}
      - {series: 'baton_node_leader{job="baton", instance="b"}', values: 0x9}
      - {series: 'baton_node_healthy{job="baton", instance="a"}', values: 0x9}
      - {series: 'baton_server_up{job="baton", instance="a", cluster="shop", server="db2"}', values: 0x9}
      - {series: 'baton_server_up{job="baton", instance="b", cluster="shop", server="db2"}', values: 0x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonNoLeader"}', value: 1}
          - {labels: '{alertname="BatonNodeUnhealthy", instance="a"}', value: 1}
          - {labels: '{alertname="BatonServerDown", cluster="shop", server="db2"}', value: 1}

  - name: no quorum is one alert
    interval: 1m
    input_series:
      - {series: 'up{job="baton", instance="a"}', values: 1x9}
      - {series: 'baton_node_leader{job="baton", instance="a"}', values: 0x9}
      - {series: 'baton_raft_quorum{job="baton", instance="a"}', values: 0x9}
      - {series: 'baton_raft_quorum{job="baton", instance="b"}', values: 0x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonNoQuorum"}', value: 1}

  - name: one node is cut off
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_raft_quorum{job="baton", instance="a"}', values: 1x9}
      - {series: 'baton_raft_quorum{job="baton", instance="b"}', values: 0x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonNodeCutOff", instance="b"}', value: 1}

  - name: two leaders for a moment, then for long
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_node_leader{job="baton", instance="c"}', values: 1 0 0 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BatonSeveralLeaders"}', value: 1}

  - name: the leader of another group is no second leader
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_node_leader{job="baton-test", instance="c"}', values: 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}

  - name: recoveries are off, which is why no cluster is ready
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_recoveries_disabled{job="baton", instance="a"}', values: 1x70}
      - {series: 'baton_recoveries_disabled{job="baton", instance="b"}', values: 1x70}
      - {series: 'baton_cluster_ready{job="baton", instance="a", cluster="shop", server="db1"}', values: 0x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 59m, exp_samples: []}
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="BatonRecoveriesDisabled"}', value: 1}

  - name: only a cluster with a durability policy has to be protected
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_cluster_protected{job="baton", instance="a", cluster="shop", server="db1", policy="lossless", state="alone", reason="alone"}', values: 0x10}
      - {series: 'baton_cluster_protected{job="baton", instance="a", cluster="logs", server="db4", policy="unmanaged", state="not-protected", reason="unmanaged"}', values: 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonClusterNotProtected", cluster="shop", server="db1"}', value: 1}

  - name: the failover brake is one alert, though no cluster is ready
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - {series: 'baton_failover_brake{job="baton", instance="a"}', values: 1x70}
      - {series: 'baton_cluster_ready{job="baton", instance="a", cluster="shop", server="db1"}', values: 0x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="BatonFailoverBrake"}', value: 1}

  - name: a dead master is one alert, whatever its gate and whichever node leads
    interval: 1m
    input_series:
      - {series: 'up{job="baton", instance="a"}', values: 1x20}
      - {series: 'baton_node_leader{job="baton", instance="a"}', values: 1 0x20}
      - {series: 'baton_node_leader{job="baton", instance="b"}', values: 0 1x20}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db1", code="DeadMaster", gate="confirming"}', values: 1 stale}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db1", code="DeadMaster", gate="not-leader"}', values: _ 1x20}
      - {series: 'baton_finding{job="baton", instance="b", cluster="shop", server="db1", code="DeadMasterAndSomeReplicas", gate="no-candidate"}', values: _ 1x20}
      - {series: 'baton_server_up{job="baton", instance="b", cluster="shop", server="db1"}', values: 0x20}
      - {series: 'baton_cluster_ready{job="baton", instance="b", cluster="shop", server="db1"}', values: 0x20}
      - {series: 'baton_replica_running{job="baton", instance="b", cluster="shop", server="db2"}', values: 0x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m, exp_samples: []}
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="BatonDeadMasterNotRecovered", cluster="shop", server="db1"}', value: 1}
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="BatonDeadMasterNotRecovered", cluster="shop", server="db1"}', value: 1}
    alert_rule_test:
      - alertname: BatonDeadMasterNotRecovered
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: baton, cluster: shop, server: db1, severity: critical}
            exp_annotations:
              summary: 'The master of shop is dead and has not been replaced. See what holds the recovery: baton explain db1'
              runbook: /usr/share/doc/baton/manual/runbooks/master-down.md

  - name: a master that was replaced is only told
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db1", code="DeadMaster", gate="open"}', values: 1 stale}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db1", code="DeadMasterWithoutReplicas", gate="not-actionable"}', values: _ 1x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db1"}', values: 0 1x20}
      - {series: 'baton_server_up{job="baton", instance="a", cluster="shop", server="db1"}', values: 0x20}
      - {series: 'baton_recoveries_total{job="baton", instance="a", kind="dead_master", result="success"}', values: 0 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BatonRecovered", kind="dead_master"}', value: 1}
      - {expr: *firing, eval_time: 18m, exp_samples: []}

  - name: a recovery failed on a node that no longer leads
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_recoveries_total{job="baton", instance="b", kind="dead_master", result="fail"}', values: 0 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonRecoveryFailed", kind="dead_master"}', value: 1}
      - {expr: *firing, eval_time: 18m, exp_samples: []}

  - name: a replaced master takes writes in its downtime; a co-master in downtime may
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db1", code="TwoWriteableMasters", gate="not-actionable"}', values: 1x9}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db1"}', values: 1x9}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db2", code="TwoWriteableMasters", gate="not-actionable"}', values: 1x9}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x9}
      - {series: 'baton_replica_running{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonTwoWriters", cluster="shop", server="db1"}', value: 1}

  - name: troubles of servers are silent until their downtime ends
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db1"}', values: 1x20 0x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db2"}', values: 1x20 0x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db3"}', values: 1x20 0x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db4"}', values: 1x20 0x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db5"}', values: 1x20 0x20}
      - {series: 'baton_server_downtimed{job="baton", instance="a", cluster="shop", server="db6"}', values: 1x20 0x20}
      - {series: 'baton_cluster_ready{job="baton", instance="a", cluster="shop", server="db1"}', values: 0x40}
      - {series: 'baton_server_read_only{job="baton", instance="a", cluster="shop", server="db1"}', values: 1x40}
      - {series: 'baton_server_up{job="baton", instance="a", cluster="shop", server="db2"}', values: 0x40}
      - {series: 'baton_server_up{job="baton", instance="b", cluster="shop", server="db2"}', values: 0x40}
      - {series: 'baton_replica_running{job="baton", instance="a", cluster="shop", server="db3"}', values: 0x40}
      - {series: 'baton_replica_running{job="baton", instance="b", cluster="shop", server="db3"}', values: 0x40}
      - {series: 'baton_replica_lag_seconds{job="baton", instance="a", cluster="shop", server="db3"}', values: 900x40}
      - {series: 'baton_replica_lag_seconds{job="baton", instance="a", cluster="shop", server="db4"}', values: 301x40}
      - {series: 'baton_replica_lag_seconds{job="baton", instance="b", cluster="shop", server="db4"}', values: 301x40}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db5", code="WriteableReplica", gate="not-actionable"}', values: 1x40}
      - {series: 'baton_finding{job="baton", instance="a", cluster="shop", server="db6", code="UnwritableMaster", gate="not-actionable"}', values: 1x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 38m
        exp_samples:
          - {labels: '{alertname="BatonClusterNotReady", cluster="shop", server="db1"}', value: 1}
          - {labels: '{alertname="BatonMasterReadOnly", cluster="shop", server="db1"}', value: 1}
          - {labels: '{alertname="BatonServerDown", cluster="shop", server="db2"}', value: 1}
          - {labels: '{alertname="BatonReplicationStopped", cluster="shop", server="db3"}', value: 1}
          - {labels: '{alertname="BatonReplicaLags", cluster="shop", server="db4"}', value: 1}
          - {labels: '{alertname="BatonWriteableReplica", cluster="shop", server="db5"}', value: 1}
          - {labels: '{alertname="BatonMasterCannotWrite", cluster="shop", server="db6"}', value: 1}

  - name: stores, proxies and webhooks are behind
    interval: 1m
    input_series:
      - *scraped
      - *a_leads
      - *b_follows
      - {series: 'baton_destination_up{job="baton", instance="a", destination="etcd"}', values: 0x20}
      - {series: 'baton_destination_pending{job="baton", instance="a", destination="etcd"}', values: 2x20}
      - {series: 'baton_destination_up{job="baton", instance="a", destination="proxy"}', values: 1x20}
      - {series: 'baton_destination_pending{job="baton", instance="a", destination="proxy"}', values: 1x20}
      - {series: 'baton_destination_up{job="baton", instance="a", destination="consul"}', values: 0x20}
      - {series: 'baton_published_master_in_doubt{job="baton", instance="a", cluster="shop"}', values: 1x20}
      - {series: 'baton_webhooks_pending{job="baton", instance="a", webhook="chat"}', values: 3x20}
      - {series: 'baton_webhooks_pending{job="baton", instance="a", webhook="busy"}', values: 1x5 0 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="BatonDestinationBehind", destination="etcd"}', value: 1}
          - {labels: '{alertname="BatonDestinationBehind", destination="proxy"}', value: 1}
          - {labels: '{alertname="BatonDestinationBehind", destination="consul"}', value: 1}
          - {labels: '{alertname="BatonPublishedMasterInDoubt", cluster="shop"}', value: 1}
          - {labels: '{alertname="BatonWebhookBehind", webhook="chat"}', value: 1}

# Tests of alerts.yml and of the dashboard's charts of an outage: promtool test rules alerts.test.yml
# Each case lists everything that fires at a moment, so it also shows that no other alert does.
rule_files: [alerts.yml]
evaluation_interval: 30s

tests:
  - name: one node goes down, and sales go on
    interval: 1m
    input_series:
      - {series: 'up{job="usher", instance="a"}', values: 1x10}
      - {series: 'up{job="usher", instance="b"}', values: 1 1 0x8}
      - {series: 'usher_raft_has_leader{job="usher", instance="a"}', values: 1x10}
      - {series: 'usher_peer_up{job="usher", instance="a", peer="b:8180"}', values: 1 1 0x8}
    promql_expr_test:
      - expr: &firing count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="UsherNodeDown", instance="b"}', value: 1}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="UsherNodeDown", instance="b"}', value: 1}
          - {labels: '{alertname="UsherPeerUnreachable"}', value: 1}

  - name: the majority is lost, but not while one node knows a leader
    interval: 1m
    input_series:
      - {series: 'usher_raft_has_leader{job="usher", instance="a"}', values: 1 0x9}
      - {series: 'usher_raft_has_leader{job="usher", instance="b"}', values: 1x4 0x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="UsherNoLeader"}', value: 1}

  - name: all nodes are down
    interval: 1m
    input_series:
      - {series: 'up{job="usher", instance="a"}', values: 0x5}
      - {series: 'up{job="usher", instance="b"}', values: 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="UsherNoLeader"}', value: 1}
          - {labels: '{alertname="UsherNodeDown", instance="a"}', value: 1}
          - {labels: '{alertname="UsherNodeDown", instance="b"}', value: 1}

  - name: a drained node is left alone for two hours, a damaged one is not
    interval: 1m
    input_series:
      - {series: 'usher_ready{job="usher", instance="a"}', values: 0x130}
      - {series: 'usher_draining{job="usher", instance="a"}', values: 1x130}
      - {series: 'usher_ready{job="usher", instance="b"}', values: 0x10 1x120}
      - {series: 'usher_draining{job="usher", instance="b"}', values: 0x130}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="UsherNodeNotReady", instance="b"}', value: 1}
      - {expr: *firing, eval_time: 119m, exp_samples: []}
      - expr: *firing
        eval_time: 121m
        exp_samples:
          - {labels: '{alertname="UsherNodeLeftDrained", instance="a"}', value: 1}

  - name: a node that was scraped earlier in a rush is not behind, one that stands still is
    interval: 1m
    input_series:
      - {series: 'usher_log_committed_index{job="usher", instance="a"}', values: 50000+60000x10}
      - {series: 'usher_log_applied_index{job="usher", instance="b"}', values: 0+60000x10}
      - {series: 'usher_log_applied_index{job="usher", instance="c"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="UsherNodeBehind", instance="c"}', value: 1}

  - name: a rolling restart is not too many elections
    interval: 1m
    input_series:
      - {series: 'usher_leader_changes_total{job="usher", instance="a"}', values: 0x15 1 2 3x15 4+1x8}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 41m
        exp_samples:
          - {labels: '{alertname="UsherLeaderChangesOften"}', value: 1}

  - name: requests fail, not counting /readyz
    interval: 1m
    input_series:
      - {series: 'usher_http_requests_total{job="usher", instance="a", route="read", status="200"}', values: 0+900x30}
      - {series: 'usher_http_requests_total{job="usher", instance="a", route="operation", status="503"}', values: 0+900x30}
      - {series: 'usher_http_requests_total{job="usher", instance="a", route="place_hold", status="503"}', values: 0+9x14 226+100x15}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 26m
        exp_samples:
          - {labels: '{alertname="UsherRequestsFail"}', value: 1}

  - name: a burst is not an overload
    interval: 1m
    input_series:
      - {series: 'usher_proposals_busy_total{job="usher", instance="a"}', values: 0 5000x10 5000+600x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="UsherOverloaded"}', value: 1}

  - name: holds become slow
    interval: 1m
    input_series:
      - {series: 'usher_http_request_seconds_bucket{job="usher", instance="a", route="place_hold", le="0.5"}', values: 0+1000x10 10900+900x14}
      - {series: 'usher_http_request_seconds_bucket{job="usher", instance="a", route="place_hold", le="1"}', values: 0+1000x25}
      - {series: 'usher_http_request_seconds_bucket{job="usher", instance="a", route="place_hold", le="+Inf"}', values: 0+1000x25}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="UsherHoldsSlow"}', value: 1}

  - name: a request panics
    interval: 1m
    input_series:
      - {series: 'usher_http_panics_total{job="usher", instance="a"}', values: 0 0 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="UsherPanics", instance="a"}', value: 1}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: payments in trouble are reported once for the cluster
    interval: 1m
    input_series:
      - {series: 'usher_payment_tasks{job="usher", instance="a", state="pending"}', values: 50x20}
      - {series: 'usher_payment_tasks{job="usher", instance="a", state="failing"}', values: 2x20}
      - {series: 'usher_payment_tasks{job="usher", instance="b", state="failing"}', values: 2x20}
      - {series: 'usher_payment_tasks{job="usher", instance="a", state="stuck"}', values: 0x12 1x8}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="UsherPaymentsFailing"}', value: 1}
          - {labels: '{alertname="UsherPaymentsStuck"}', value: 1}
    alert_rule_test:
      - alertname: UsherPaymentsFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: usher, severity: warning}
            exp_annotations:
              summary: "usher: tasks for the payment provider keep failing (2)"
              description: They are still being retried. `usher payments tasks --trouble` shows what the provider says.

  - name: Stripe refuses payments and holds back refunds
    interval: 1m
    input_series:
      - {series: 'usher_payment_refusals{job="usher", instance="a"}', values: 0x4 3x4 0x4}
      - {series: 'usher_payment_accounts_disabled{job="usher", instance="a"}', values: 0x4 1x4 0x4}
      - {series: 'usher_refunds_awaiting_balance{job="usher", instance="a"}', values: 0x4 9x4 0x4}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="UsherPaymentsRefused"}', value: 1}
          - {labels: '{alertname="UsherPaymentAccountDisabled"}', value: 1}
          - {labels: '{alertname="UsherRefundsAwaitBalance"}', value: 1}
      - {expr: *firing, eval_time: 12m, exp_samples: []}

  - name: the mail server is away
    interval: 1m
    input_series:
      - {series: 'usher_letters_delay_seconds{job="usher", instance="a"}', values: 0+60x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 22m
        exp_samples:
          - {labels: '{alertname="UsherLettersLate"}', value: 1}

  - name: sending stays paused
    interval: 1m
    input_series:
      - {series: 'usher_letters_paused{job="usher", instance="a", way="email"}', values: 1 0x4 1x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="UsherLettersPaused"}', value: 1}

  - name: old failures of messages are not news
    interval: 1m
    input_series:
      - {series: 'usher_letters{job="usher", instance="a", state="failed"}', values: 500x70 520x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 65m, exp_samples: []}
      - expr: *firing
        eval_time: 75m
        exp_samples:
          - {labels: '{alertname="UsherLettersFailing"}', value: 1}

  - name: a webhook is switched off
    interval: 1m
    input_series:
      - {series: 'usher_webhooks_broken{job="usher", instance="a"}', values: 0x5 1x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="UsherWebhookBroken"}', value: 1}

  - name: a file of the archive cannot be fetched
    interval: 1m
    input_series:
      - {series: 'usher_archive_missing_files{job="usher", instance="a"}', values: 0x2 1x15}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="UsherArchiveIncomplete", instance="a"}', value: 1}

  - name: no node has a file of the archive
    interval: 1m
    input_series:
      - {series: 'usher_health_condition{job="usher", instance="a", kind="archive_lost"}', values: 0x2 1x15}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="UsherArchiveLost"}', value: 1}

  - name: a disk fills up
    interval: 1m
    input_series:
      - {series: 'usher_disk_size_bytes{job="usher", instance="a"}', values: 100e9x30}
      - {series: 'usher_disk_free_bytes{job="usher", instance="a"}', values: 20e9x4 5e9x15 524288000x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="UsherDiskLow", instance="a"}', value: 1}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="UsherDiskLow", instance="a"}', value: 1}
          - {labels: '{alertname="UsherDiskNearlyFull", instance="a"}', value: 1}
    alert_rule_test:
      - alertname: UsherDiskNearlyFull
        eval_time: 25m
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: critical}
            exp_annotations:
              summary: a has 500MiB of disk left
              description: The node stops when its disk is full, and the other nodes store just as much. Free some space now.

  - name: one disk is slow
    interval: 1m
    input_series:
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="a", le="0.05"}', values: 0+90x15}
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="a", le="0.1"}', values: 0+100x15}
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="a", le="+Inf"}', values: 0+100x15}
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="b", le="0.05"}', values: 0+10x15}
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="b", le="0.1"}', values: 0+100x15}
      - {series: 'usher_log_sync_seconds_bucket{job="usher", instance="b", le="+Inf"}', values: 0+100x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="UsherDiskSlow", instance="b"}', value: 1}

  - name: memory runs low
    interval: 1m
    input_series:
      - {series: 'usher_memory_limit_bytes{job="usher", instance="a"}', values: 1000x30}
      - {series: 'usher_memory_bytes{job="usher", instance="a"}', values: 600+10x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="UsherMemoryHigh", instance="a"}', value: 1}

  - name: the backup fails for a quarter of an hour, sales stay closed, and a verification finds a problem
    interval: 1m
    input_series:
      - {series: 'usher_backup_condition{job="usher", instance="a", condition="failing"}', values: 1x15 0x60}
      - {series: 'usher_sales_closed{job="usher", instance="a"}', values: 1x40 0x35}
      - {series: 'usher_backup_verification_failed{job="usher", instance="a"}', values: 1x75}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="UsherBackupFailing"}', value: 1}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="UsherSalesClosed"}', value: 1}
      - expr: *firing
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="UsherBackupUnverified"}', value: 1}

  - name: a cluster is replaced, takes over again, and has lost sales
    interval: 1m
    input_series:
      - {series: 'usher_cluster_replaced{job="usher", instance="a"}', values: 1x5 0x40}
      - {series: 'usher_lost_sales{job="usher", instance="a"}', values: 0x5 3x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="UsherClusterReplaced"}', value: 1}
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="UsherLostSales"}', value: 1}

  - name: no backup is set up for more than a day
    interval: 1m
    input_series:
      - {series: 'usher_backup_condition{job="usher", instance="a", condition="off"}', values: 1x1500}
    promql_expr_test:
      - {expr: *firing, eval_time: 23h, exp_samples: []}
      - expr: *firing
        eval_time: 1450m
        exp_samples:
          - {labels: '{alertname="UsherBackupOff"}', value: 1}

  - name: a certificate has two weeks left after ten minutes, and is renewed
    interval: 1m
    input_series:
      - {series: 'usher_certificate_expiry_timestamp_seconds{job="usher", instance="a", certificate="http"}', values: 1210200x20 9000000x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="UsherCertificateExpires", instance="a"}', value: 1}
      - {expr: *firing, eval_time: 22m, exp_samples: []}

  - name: a certificate of six days cannot be renewed, and has one day left after twenty minutes
    interval: 1m
    input_series:
      - {series: 'usher_certificate_expiry_timestamp_seconds{job="usher", instance="a", certificate="https"}', values: 87600x30}
      - {series: 'usher_certificate_lifetime_seconds{job="usher", instance="a", certificate="https"}', values: 518400x30}
      - {series: 'usher_certificate_failing{job="usher", instance="a"}', values: 1x15 0x15}
    promql_expr_test:
      - {expr: *firing, eval_time: 8m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="UsherCertificateFailing"}', value: 1}
      - expr: *firing
        eval_time: 28m
        exp_samples:
          - {labels: '{alertname="UsherCertificateExpires", instance="a"}', value: 1}

  - name: cluster time that differs from all clocks is reported once, unless it catches up
    interval: 1m
    input_series:
      - {series: 'usher_clock_offset_seconds{job="usher", instance="a"}', values: 75 0x3 -3456000x10}
      - {series: 'usher_clock_offset_seconds{job="usher", instance="b"}', values: 75 0x3 -3456000x10}
      - {series: 'usher_clock_offset_seconds{job="usher", instance="c"}', values: 75 0x3 -3456000x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="UsherClusterTimeOff"}', value: 1}

  - name: only the clock that differs from the others is reported
    interval: 1m
    input_series:
      - {series: 'usher_clock_offset_seconds{job="usher", instance="a"}', values: 0x15}
      - {series: 'usher_clock_offset_seconds{job="usher", instance="b"}', values: 1x15}
      - {series: 'usher_clock_offset_seconds{job="usher", instance="c"}', values: -60x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="UsherClockOff", instance="c"}', value: 1}

  - name: a damaged node is reported once, until it is removed
    interval: 1m
    input_series:
      - {series: 'usher_health_condition{job="usher", instance="a", kind="node_damaged", urgent="true"}', values: 0 0 1x3 0x3}
      - {series: 'usher_health_condition{job="usher", instance="b", kind="node_damaged", urgent="true"}', values: 0 0 1x3 0x3}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - {expr: *firing, eval_time: 4m, exp_samples: [{labels: '{alertname="UsherNodeDamaged"}', value: 1}]}
      - {expr: *firing, eval_time: 7m, exp_samples: []}

  - name: one node and two are too few, but not during set-up
    interval: 1m
    input_series:
      - {series: 'usher_health_condition{job="usher", instance="a", kind="single_node", urgent="false"}', values: 1x34 0x15}
      - {series: 'usher_health_condition{job="usher", instance="a", kind="two_nodes", urgent="false"}', values: 0x34 1x9 0x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 29m, exp_samples: []}
      - {expr: *firing, eval_time: 31m, exp_samples: [{labels: '{alertname="UsherTooFewNodes"}', value: 1}]}
      - {expr: *firing, eval_time: 40m, exp_samples: [{labels: '{alertname="UsherTooFewNodes"}', value: 1}]}
      - {expr: *firing, eval_time: 46m, exp_samples: []}

  - name: a backup on the data's disk is reported after an hour
    interval: 1m
    input_series:
      - {series: 'usher_health_condition{job="usher", instance="a", kind="backup_on_data_disk", urgent="false"}', values: 1x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 59m, exp_samples: []}
      - {expr: *firing, eval_time: 62m, exp_samples: [{labels: '{alertname="UsherBackupOnDataDisk"}', value: 1}]}

  - name: an unusable backup is reported unless it repairs itself at once
    interval: 1m
    input_series:
      - {series: 'usher_health_condition{job="usher", instance="a", kind="backup_unusable", urgent="true"}', values: 0 1 1 0 1x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 2m, exp_samples: []}
      - {expr: *firing, eval_time: 8m, exp_samples: []}
      - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="UsherBackupUnusable"}', value: 1}]}

  # The cases from here on test queries of dashboard.json, with "usher" for $job.
  - name: the charts show an outage in which the last node still believes that it leads
    interval: 1m
    input_series:
      - {series: 'up{job="usher", instance="a"}', values: 1 0 0 1}
      - {series: 'up{job="usher", instance="b"}', values: 1 1 0 1}
      - {series: 'up{job="usher", instance="c"}', values: 1 1 1 1}
      - {series: 'usher_ready{job="usher", instance="a"}', values: 1 stale _ 1}
      - {series: 'usher_ready{job="usher", instance="b"}', values: 1 1 stale 1}
      - {series: 'usher_ready{job="usher", instance="c"}', values: 1 1 0 1}
      - {series: 'usher_raft_has_leader{job="usher", instance="a"}', values: 1 stale _ 1}
      - {series: 'usher_raft_has_leader{job="usher", instance="b"}', values: 1 1 stale 1}
      - {series: 'usher_raft_has_leader{job="usher", instance="c"}', values: 1 1 0 1}
      - {series: 'usher_raft_leads{job="usher", instance="a"}', values: 1 stale _ 0}
      - {series: 'usher_raft_leads{job="usher", instance="c"}', values: 0 1 1 1}
      - {series: 'usher_health_condition{job="usher", instance="b", kind="node_down", urgent="true"}', values: 0 1 stale 0}
      - {series: 'usher_health_condition{job="usher", instance="c", kind="node_down", urgent="true"}', values: 0 1 0 0}
      - {series: 'usher_health_condition{job="usher", instance="c", kind="no_majority", urgent="true"}', values: 0 0 1 0}
    promql_expr_test:
      - expr: &selling max(usher_raft_has_leader{job="usher"} unless usher_sales_closed{job="usher"} == 1 unless usher_cluster_replaced{job="usher"} == 1) or vector(0)
        eval_time: 1m
        exp_samples:
          - {labels: '{}', value: 1}
      - {expr: *selling, eval_time: 2m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *selling, eval_time: 3m, exp_samples: [{labels: '{}', value: 1}]}
      - expr: &nodes up{job="usher"} + usher_ready{job="usher"} or up{job="usher"} * 1
        eval_time: 1m
        exp_samples:
          - {labels: '{job="usher", instance="a"}', value: 0}
          - {labels: '{job="usher", instance="b"}', value: 2}
          - {labels: '{job="usher", instance="c"}', value: 2}
      - expr: *nodes
        eval_time: 2m
        exp_samples:
          - {labels: '{job="usher", instance="a"}', value: 0}
          - {labels: '{job="usher", instance="b"}', value: 0}
          - {labels: '{job="usher", instance="c"}', value: 1}
      - expr: &leader usher_raft_leads{job="usher"} * usher_raft_has_leader{job="usher"}
        eval_time: 1m
        exp_samples:
          - {labels: '{job="usher", instance="c"}', value: 1}
      - {expr: *leader, eval_time: 2m, exp_samples: [{labels: '{job="usher", instance="c"}', value: 0}]}
      - expr: &conditions max by (kind) (usher_health_condition{job="usher"}) > 0
        eval_time: 1m
        exp_samples:
          - {labels: '{kind="node_down"}', value: 1}
      - {expr: *conditions, eval_time: 2m, exp_samples: [{labels: '{kind="no_majority"}', value: 1}]}
      - {expr: *conditions, eval_time: 3m, exp_samples: []}

  - name: nothing is sold while sales are closed, the cluster is replaced or no node answers
    interval: 1m
    input_series:
      - {series: 'usher_raft_has_leader{job="usher", instance="a"}', values: 1 1 1 stale}
      - {series: 'usher_sales_closed{job="usher", instance="a"}', values: 1 0 0 stale}
      - {series: 'usher_cluster_replaced{job="usher", instance="a"}', values: 0 0 1 stale}
    promql_expr_test:
      - {expr: *selling, eval_time: 0m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *selling, eval_time: 1m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: *selling, eval_time: 2m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *selling, eval_time: 3m, exp_samples: [{labels: '{}', value: 0}]}

# Prometheus alert rules for Usher: see docs/operating/monitoring.md. Each cluster is one job whose name begins with "usher".
# "critical" means that sales have stopped or are about to, or that data is at risk. The tests are in alerts.test.yml.
groups:
  - name: usher-cluster
    rules:
      - alert: UsherNoLeader
        expr: max by (job) (usher_raft_has_leader) == 0 or max by (job) (up{job=~"usher.*"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: no node that can be reached has a leader that can commit a write, so nothing is sold"
          description: Start the missing nodes, and check their disks and the network between them. Nothing is lost.

      - alert: UsherNodeDown
        expr: up{job=~"usher.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Losing another node may stop sales. Look at its log, then restart or replace it.

      - alert: UsherNodeNotReady
        expr: usher_ready == 0 unless usher_draining == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running but not ready"
          description: Its /readyz says why. Replace a node that is damaged.

      - alert: UsherNodeDamaged
        expr: max by (job) (usher_health_condition{kind="node_damaged"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: a node has lost data and takes no part in the cluster"
          description: Losing another node may stop sales. `usher cluster status` names it. Replace it; a restart does not help.

      # Long enough to set up a cluster or replace a node.
      - alert: UsherTooFewNodes
        expr: max by (job) (usher_health_condition{kind=~"two_nodes|single_node"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: fewer than three nodes vote, so sales stop when any of them fails"
          description: Add machines with the join line that `usher setup` prints.

      - alert: UsherNodeLeftDrained
        expr: usher_draining == 1
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has been out of service for two hours"
          description: Put it back with `usher cluster drain NODE --undo`.

      - alert: UsherPeerUnreachable
        expr: count by (job, peer) (usher_peer_up == 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} cannot be reached by {{ $value }} of the other nodes"
          description: If that node is running, check firewalls, certificates and the cluster secret.

      # Nodes are scraped at different moments, so a difference in entries would only show how busy the cluster is.
      - alert: UsherNodeBehind
        expr: usher_log_applied_index < on (job) group_left () max by (job) (usher_log_committed_index offset 2m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is minutes behind the cluster"
          description: Its disk or network is slow. Run `usher doctor` on it.

      - alert: UsherLeaderChangesOften
        expr: max by (job) (increase(usher_leader_changes_total[15m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the leader has changed more than five times in 15 minutes"
          description: The cores are overloaded, a disk syncs slowly or the network loses packets. Run `usher doctor`.

  - name: usher-sales
    rules:
      # The class "operation" is left out, because /readyz answers 503 on a drained node.
      - alert: UsherRequestsFail
        expr: |
          sum by (job) (rate(usher_http_requests_total{route!="operation", status=~"5.."}[5m]))
            / sum by (job) (rate(usher_http_requests_total{route!="operation"}[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: {{ $value | humanizePercentage }} of requests fail"
          description: The dashboard's refusals by reason show how, and the nodes' logs show why.

      - alert: UsherOverloaded
        expr: sum by (job) (rate(usher_proposals_busy_total[2m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: buyers are turned away because the cluster is overloaded"
          description: Turn on the showtime's queue or lower its pace.

      - alert: UsherHoldsSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(usher_http_request_seconds_bucket{route="place_hold"}[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: one hold in a hundred takes more than half a second"
          description: Look at the disks' sync times and the load on the cores.

      - alert: UsherPanics
        expr: increase(usher_http_panics_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a request hit a bug"
          description: Find "panicked" in the node's log, and report it.

      - alert: UsherPaymentsFailing
        expr: max by (job) (usher_payment_tasks{state="failing"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: tasks for the payment provider keep failing ({{ $value }})"
          description: They are still being retried. `usher payments tasks --trouble` shows what the provider says.

      - alert: UsherPaymentsStuck
        expr: max by (job) (usher_payment_tasks{state="stuck"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: payments or refunds need a decision by staff ({{ $value }})"
          description: List them with `usher payments tasks --trouble`, then retry or resolve each.

      - alert: UsherPaymentsRefused
        expr: max by (job) (usher_payment_refusals) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the payment provider refuses to start payments ({{ $value }})"
          description: Find "refused to start a payment" in the leader's log. Staff see the reason on Today.

      - alert: UsherPaymentAccountDisabled
        expr: max by (job) (usher_payment_accounts_disabled) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: organizations cannot charge through Stripe ({{ $value }})"
          description: Find "cannot charge" in the leader's log. The account's owner must act in Stripe's Dashboard.

      - alert: UsherRefundsAwaitBalance
        expr: max by (job) (usher_refunds_awaiting_balance) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: refunds wait because a Stripe balance is too low ({{ $value }})"
          description: The account's owner must add funds in Stripe's Dashboard. Staff see the amount on Today.

      - alert: UsherLettersLate
        expr: max by (job) (usher_letters_delay_seconds) > 15 * 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: tickets or other messages have waited for {{ $value | humanizeDuration }}"
          description: The mail server or gateway is away, slow or puts them off. `usher doctor` tries the mail server.

      - alert: UsherLettersPaused
        expr: max by (job, way) (usher_letters_paused) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: sending by {{ $labels.way }} is paused, so no tickets go out that way"
          description: "`usher doctor` shows the server's reply and the remedy. Messages are kept for two days."

      - alert: UsherLettersFailing
        expr: max by (job) (usher_letters{state="failed"}) - max by (job) (usher_letters{state="failed"} offset 1h) > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $value }} messages have failed for good within an hour"
          description: "`usher mails --failed` says why."

      - alert: UsherWebhookBroken
        expr: max by (job) (usher_webhooks_broken) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a webhook has been switched off, and its program is missing changes"
          description: "The organization's owner sees why under Webhooks, and can switch it on again or delete it."

  - name: usher-machines
    rules:
      - alert: UsherArchiveIncomplete
        expr: usher_archive_missing_files > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} files of the archive"
          description: Start any node that is down, and check for free disk space.

      - alert: UsherDiskLow
        expr: usher_disk_free_bytes / usher_disk_size_bytes < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left"
          description: Free some space or use a larger disk.

      - alert: UsherDiskNearlyFull
        expr: usher_disk_free_bytes < 2^30
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          description: The node stops when its disk is full, and the other nodes store just as much. Free some space now.

      - alert: UsherDiskSlow
        expr: histogram_quantile(0.5, rate(usher_log_sync_seconds_bucket[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync its log"
          description: Every sale waits for a sync on a majority of the nodes. Run `usher doctor` on it.

      - alert: UsherMemoryHigh
        expr: usher_memory_bytes / usher_memory_limit_bytes > 0.7
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory"
          description: Add memory. From 90 % on (by default), new showtimes and seating plans are refused.

      - alert: UsherBackupFailing
        expr: max by (job) (usher_backup_condition{condition=~"failing|behind|unknown"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The continuous backup is not keeping up
          description: If the cluster were lost now, the latest sales would be lost with it. `usher backup status` says why.

      - alert: UsherArchiveLost
        expr: max by (job) (usher_health_condition{kind="archive_lost"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: no node has a file of the archive, so order lists, exports and erasures fail"
          description: "`usher cluster archive` names its orders and dates, and says what to do."

      - alert: UsherBackupUnusable
        expr: max by (job) (usher_health_condition{kind="backup_unusable"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: parts of the backup are missing, so the present data cannot be restored"
          description: Usher has not been able to repair it yet. `usher backup status` says why. If it is a folder, check its mount.

      - alert: UsherBackupOff
        expr: max by (job) (usher_backup_condition{condition="off"}) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: No continuous backup is set up
          description: Everything since the last backup file would be lost with the cluster. Run `usher backup setup`.

      - alert: UsherBackupOnDataDisk
        expr: max by (job) (usher_health_condition{kind="backup_on_data_disk"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The backup of the only node is on the same disk as its data
          description: One disk failure would lose both. Run `usher backup setup` with a bucket or another machine's disk.

      - alert: UsherBackupUnverified
        expr: max by (job) (usher_backup_verification_failed == 1 or time() - usher_backup_verified_timestamp_seconds > 8 * 86400)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The verification of the backup has found a problem, or is overdue
          description: Run `usher backup status`, and `usher backup verify` for the details.

      - alert: UsherSalesClosed
        expr: max by (job) (usher_sales_closed) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Sales are still closed after a restore, and nothing is backed up
          description: Check Lost sales in the staff pages, then run `usher backup open-sales`.

      - alert: UsherClusterReplaced
        expr: max by (job) (usher_cluster_replaced) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A restored cluster has replaced this one, which has stopped its sales, messages and payments
          description: Switch these machines off once `usher backup status` says ok.

      - alert: UsherLostSales
        expr: max by (job) (usher_lost_sales) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Sales that a restore has lost wait for a decision
          description: Restore or refund them under Lost sales in the staff pages.

      - alert: UsherCertificateExpires
        expr: >-
          usher_certificate_expiry_timestamp_seconds - time() < 14 * 86400
          unless usher_certificate_expiry_timestamp_seconds - time() > usher_certificate_lifetime_seconds / 6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the certificate {{ $labels.certificate }} expires soon, or has expired"
          description: Usher renews https by itself. Replace the others; those for peers need a restart.

      - alert: UsherCertificateFailing
        expr: max by (job) (usher_certificate_failing) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The certificate for HTTPS cannot be obtained or renewed
          description: Run `usher doctor`, which shows the certificate authority's reason and the remedy.

      - alert: UsherClusterTimeOff
        expr: abs(quantile by (job) (0.5, usher_clock_offset_seconds)) > 5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Cluster time is {{ $value | humanizeDuration }} away from the nodes' clocks"
          description: Sales may open and close at the wrong time, and stop if it is more than a day. Run `usher cluster time`.

      # Compared with the other nodes, so that wrong cluster time is reported once and not for every node.
      - alert: UsherClockOff
        expr: abs(usher_clock_offset_seconds - on (job) group_left () quantile by (job) (0.5, usher_clock_offset_seconds)) > 3
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: its clock is {{ $value | humanizeDuration }} away from the other nodes'"
          description: Run an NTP client on all nodes. Holds are not affected, but tokens and second factors are.

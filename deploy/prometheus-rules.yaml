# Alert rules for applications with the starter. docs/monitoring.md#alarms says how to use them, and what they can't see.
# They assume three voters and the default settings; "Adjust" marks what follows a setting.
# Each instance reports the whole cluster, so let Alertmanager group by alertname and job.
groups:
  - name: dqlite-cluster
    rules:
      - alert: DqliteNoMeters
        # With several clusters, repeat this rule with the job of each.
        expr: absent(dqlite_cluster_leader_known)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No instance reports meters. All are down, wait for a majority, or are not scraped.
          runbook: docs/operations.md#after-a-power-cut
      - alert: DqliteNoQuorum
        expr: dqlite_cluster_leader_known < 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: This instance finds no leader, so it can neither read nor write.
          runbook: docs/troubleshooting.md#nothing-can-be-read-or-written
      - alert: DqliteMissingVoter
        # Adjust: 3 is node.voters, and the wait should outlast a rolling restart.
        expr: dqlite_cluster_members_responding{role="voter"} < 3
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: A voter is missing. Start or replace it before another one fails.
          runbook: docs/recovery.md#a-lost-node
      - alert: DqliteLaggingMember
        expr: dqlite_cluster_members_lag > 1000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The member {{ $labels.member }} is far behind the leader.
          runbook: docs/monitoring.md#a-member-lags-or-leaders-change
      - alert: DqliteStalledCommits
        expr: dqlite_cluster_stalled_seconds > 10
        labels: { severity: critical }
        annotations:
          summary: The leader has entries to commit, but has applied none.
          runbook: docs/troubleshooting.md#nothing-can-be-read-or-written
      - alert: DqliteFrequentLeaderChanges
        expr: increase(dqlite_cluster_leader_changes_total[30m]) > 4
        labels: { severity: warning }
        annotations:
          summary: The leader changes more often than in a rolling restart.
          runbook: docs/monitoring.md#a-member-lags-or-leaders-change
      - alert: DqliteFullDatabase
        expr: dqlite_cluster_data_room_bytes < 0.2 * dqlite_cluster_data_quota_bytes
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Less than a fifth of the quota for the data is left.
          runbook: docs/operations.md#a-full-database
  - name: dqlite-writers
    rules:
      - alert: DqliteBlockedWriters
        expr: dqlite_cluster_lock_age_seconds > 10
        labels: { severity: warning }
        annotations:
          summary: One transaction keeps the write lock. Health is BLOCKED, and names the holder.
          runbook: docs/monitoring.md#connections
      - alert: DqliteLockTimeouts
        expr: increase(dqlite_cluster_lock_timeouts_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: Writers have failed because they did not get the write lock in time.
          runbook: docs/troubleshooting.md#writes-wait-or-fail
      - alert: DqliteWaitingWriters
        # The second part leaves out applications that do not use dqlite.
        expr: hikaricp_connections_pending > 0 and on (job, instance) dqlite_cluster_leader_known
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Threads wait for the pool {{ $labels.pool }}, which waiting writers may have used up.
          runbook: docs/monitoring.md#connections
      - alert: DqliteCommitInDoubt
        expr: increase(dqlite_failover_commits_total{outcome="unknown"}[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: A commit has failed with 08007, and may have been applied. Check the data before you repeat it.
          runbook: docs/errors.md#a-commit-in-doubt
  - name: dqlite-node
    rules:
      - alert: DqliteLowDiskSpace
        expr: >-
          dqlite_node_disk_free_bytes < 0.2 * dqlite_node_disk_total_bytes
          or dqlite_node_disk_free_bytes < 2 * dqlite_node_snapshot_size_bytes
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The disk of the data directory is running out of space.
          runbook: docs/operations.md#a-disk-that-fills-up
      - alert: DqliteFullDisk
        # Adjust: 128 MB is twice node.disk-reserve.
        expr: dqlite_node_disk_free_bytes < 128 * 2^20
        labels: { severity: critical }
        annotations:
          summary: The disk is so full that the node is about to stop, or has stopped. The logger DiskWatch reports the stop.
          runbook: docs/operations.md#a-disk-that-fills-up
      - alert: DqliteGrowingDataDirectory
        expr: dqlite_node_data_size_bytes > 2^30 + 10 * dqlite_node_snapshot_size_bytes
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The data directory is much larger than the data.
          runbook: docs/operations.md#a-disk-that-fills-up
      - alert: DqliteExpiringCertificate
        expr: dqlite_certificate_expiry_seconds < 14 * 86400
        labels: { severity: warning }
        annotations:
          summary: A certificate expires within 14 days. Nodes then refuse connections, and log "No TLS connection with".
          runbook: docs/security.md#renewal
  - name: dqlite-archive-and-backups
    rules:
      - alert: DqliteLaggingArchive
        # Adjust: 30 is 20 seconds plus five times node.archive-interval.
        expr: dqlite_archive_lag_seconds > 30
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Commits do not reach the archive. Health dqliteArchive of the leader says why.
          runbook: docs/archive.md#when-the-store-fails
      - alert: DqliteFailingArchive
        expr: dqlite_cluster_archive_failing > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The archive fails on a member. 'dqlite cluster' names it, and its log says why.
          runbook: docs/archive.md#when-the-store-fails
      - alert: DqliteArchiveGap
        expr: increase(dqlite_archive_gaps_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: The archive has a gap, whose moments can't be restored.
          runbook: docs/archive.md#when-the-store-fails
      - alert: DqliteMissingBackup
        # Adjust: 86400 is the interval of backup.schedule in seconds, and the labels must tell your clusters apart.
        expr: time() - max by (job, namespace) (dqlite_backup_newest_seconds) > 2 * 86400
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: No instance has a recent backup.
          runbook: docs/troubleshooting.md#backups-or-the-archive-fail
      - alert: DqliteFailedBackup
        expr: increase(dqlite_backup_runs_total{outcome="failure"}[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: A scheduled backup has failed.
          runbook: docs/troubleshooting.md#backups-or-the-archive-fail

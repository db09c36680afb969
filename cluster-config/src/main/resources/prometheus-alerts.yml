# Alert rules for Prometheus: list this file under rule_files. They assume one job for each ledger group; gateways and
# programs may share it. See docs/operate/monitoring.md.
# Each runbook_url is a path in the package and in the repository.
groups:
  - name: tallystick
    rules:
      - alert: TallystickAbsent
        expr: absent(tallystick_ready)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No Tallystick node is scraped.
          runbook_url: docs/operate/troubleshooting.md#nothing-settles
      - alert: TallystickDown
        expr: up == 0 and on (job, instance) last_over_time(tallystick_ready[1d])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node does not respond.
          runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
      # Only ledger nodes have tallystick_raft_voter.
      - alert: TallystickGroupDown
        expr: count by (job) (last_over_time(tallystick_raft_voter[1d])) unless count by (job) (tallystick_raft_voter)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No ledger node of the group responds, so nothing settles. Start them.
          runbook_url: docs/operate/troubleshooting.md#nothing-settles
      - alert: TallystickGatewaysCutOff
        expr: max by (job) (tallystick_ready and on (job, instance) tallystick_role{role="gateway"} == 1) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No gateway reaches a ready ledger node.
          runbook_url: docs/operate/troubleshooting.md#nothing-settles
      - alert: TallystickNoLeader
        expr: max by (job) (tallystick_role{role="leader"} and on (job, instance) tallystick_raft_voter) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The group has no leader, so nothing settles. Start the missing nodes.
          runbook_url: docs/operate/troubleshooting.md#nothing-settles
      - alert: TallystickNotReady
        expr: tallystick_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The node is not ready; /health/ready gives the reason.
          runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
      - alert: TallystickVoterMissing
        expr: sum by (job) (tallystick_ready * tallystick_raft_voter) < max by (job) (tallystick_raft_voters)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A voting node is down or behind. Do not stop another one.
          runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
      - alert: TallystickTooFewVoters
        expr: max by (job) (tallystick_raft_voters_expected - tallystick_raft_voters) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Listed nodes have no vote, so fewer disks have each transfer. Start them, or take them out of --peers.
          runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
      - alert: TallystickFrequentElections
        expr: max by (job) (changes(tallystick_raft_term[15m])) > 5
        labels: {severity: warning}
        annotations:
          summary: Leaders keep changing. Check disks, network and pauses of the JVM.
          runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
      # Gateways can be members too, so a node is also compared with the others.
      - alert: TallystickMemberMissing
        expr: |
          tallystick_cluster_members < tallystick_raft_voters
          or tallystick_cluster_members < on (job) group_left max by (job) (tallystick_cluster_members)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node is missing from the cluster of account actors. Do not stop another one.
          runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
      - alert: TallystickLinkBroken
        expr: max by (job) (tallystick_cluster_unreachable) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Two nodes cannot reach each other. The cluster keeps settling; repair the network.
          runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
      - alert: TallystickLaneDead
        expr: tallystick_cluster_lane_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The peer does not respond on this lane. Check that node, and the firewalls between the two.
          runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
      # Nodes of 0.8 have no link, so this waits longer than a rolling upgrade usually takes.
      - alert: TallystickNoDirectLink
        expr: tallystick_cluster_link_up == 0 and ignoring (lane) tallystick_cluster_lane_up{lane="ordinary"} == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Entries for this peer take remoting, which is slower. Open the port of the direct link between the two.
          runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
      # In both half-hours: one outage replaces several connections at once.
      - alert: TallystickLanesKeepDying
        expr: |
          increase(tallystick_cluster_lane_reconnects_total[30m]) > 0
          and increase(tallystick_cluster_lane_reconnects_total[30m] offset 30m) > 0
        for: 35m
        labels: {severity: warning}
        annotations:
          summary: Connections between nodes keep dying. Check the firewalls between them.
          runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
      # Restarts within the process, and of the process itself.
      - alert: TallystickRepeatedRestarts
        expr: |
          increase(tallystick_restarts_total[30m]) > 2.5
          or (changes(process_start_time_seconds[30m]) > 2 and on (job, instance) last_over_time(tallystick_ready[30m]))
        labels: {severity: warning}
        annotations:
          summary: The node has restarted three times in half an hour; its log gives the reasons.
          runbook_url: docs/operate/troubleshooting.md#a-node-exits-or-keeps-restarting
      - alert: TallystickDataCentresDiffer
        expr: |
          count by (job) (count by (job, cassandra_datacenter) (tallystick_cassandra_info{cassandra_datacenter!=""})) > 1
          and on (job) (tallystick_cassandra_info unless tallystick_cassandra_info{consistency="QUORUM",serial_consistency="SERIAL"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Nodes name different Cassandra data centres under a local level.
          runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
      - alert: TallystickKeyspaceLacksReplicas
        expr: max by (job) (tallystick_cassandra_replicas_missing > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A keyspace in Cassandra has fewer replicas than the settings imply.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      - alert: TallystickMixedVersions
        expr: count by (job) (count by (job, version, commit) (tallystick_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The nodes run different builds. Finish the upgrade.
          runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
      - alert: TallystickReplicasNotCompared
        expr: tallystick_agreed_height < tallystick_settled_height offset 5m
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No majority confirms the batches of this node.
          runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
      - alert: TallystickDiskFillsUp
        expr: predict_linear(tallystick_disk_free_bytes[6h], 3 * 86400) < tallystick_disk_free_min_bytes
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: At this rate the disk is full within three days.
          runbook_url: docs/operate/troubleshooting.md#the-disk-is-full
      - alert: TallystickDiskNearlyFull
        expr: tallystick_disk_free_bytes < 1.5 * tallystick_disk_free_min_bytes
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node will soon refuse transfers. Free some space.
          runbook_url: docs/operate/troubleshooting.md#the-disk-is-full
      - alert: TallystickSlowFsync
        expr: histogram_quantile(0.99, rate(tallystick_log_fsync_seconds_bucket[5m])) > 0.01
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Every response waits for a slow disk. Give the log a disk of its own.
          runbook_url: docs/operate/troubleshooting.md#transfers-are-slow
      - alert: TallystickJournalStalled
        expr: tallystick_journal_lag_batches > 0 and changes(tallystick_journalled_height[5m]) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Nothing reaches Cassandra; status gives the reason.
          runbook_url: docs/operate/troubleshooting.md#the-journal-in-cassandra-is-behind
      - alert: TallystickJournalBacklog
        expr: tallystick_journal_lag_bytes > tallystick_journal_lag_max_bytes / 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The backlog for Cassandra is half full; at its limit transfers are refused.
          runbook_url: docs/operate/troubleshooting.md#the-journal-in-cassandra-is-behind
      - alert: TallystickNoArchive
        expr: count by (job) (tallystick_raft_voter) unless count by (job) (tallystick_archive_failing)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No running node of the group has an archive.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      - alert: TallystickArchiveBehind
        expr: tallystick_archive_age_seconds > 120 or tallystick_archive_copy_age_seconds > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Settled transfers are missing from the archive or its copy.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      - alert: TallystickArchiveFailing
        expr: tallystick_archive_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The archive or its copy is missing, damaged or cannot be written; status gives the reason.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      # The limit on requests can stretch a pass over a large copy to months, so that time is allowed in addition.
      - alert: TallystickArchiveNotVerified
        expr: |
          tallystick_archive_verified_age_seconds > 30 * 86400
          or (tallystick_archive_copy_verified_age_seconds > 30 * 86400
            unless tallystick_archive_copy_verified_age_seconds - tallystick_archive_copy_pass_seconds <= 30 * 86400)
        labels: {severity: warning}
        annotations:
          summary: The archive or its copy has not been reread for 30 days.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      # Not increase(): a repair may precede the first scrape.
      - alert: TallystickArchiveRepaired
        expr: |
          tallystick_archive_repairs_total > 0
          unless tallystick_archive_repairs_total == tallystick_archive_repairs_total offset 1h
        labels: {severity: warning}
        annotations:
          summary: Packs were lost or damaged, and have been repaired. Check the disk and the rules of the bucket.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      - alert: TallystickArchiveInodes
        expr: tallystick_archive_inodes_used_ratio > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The archive's file system is running out of inodes, and no pack may be deleted.
          runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
      # After a recovery, Cassandra and a new archive receive the recovered history first.
      - alert: TallystickNoSecondCopy
        expr: |
          tallystick_raft_voters == 1
          unless on (job, instance) tallystick_archive_copy_age_seconds < 60
          unless on (job, instance) (tallystick_archive_age_seconds < 60 unless tallystick_archive_same_filesystem == 1)
          unless on (job, instance) (
            tallystick_journal_on == 1
            and (tallystick_journal_lag_batches == 0 or changes(tallystick_journalled_height[2m]) > 0)
            unless tallystick_journal_same_filesystem == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: New transfers are only on this node's disk. Start the other nodes, or archive to another disk.
          runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
      # An idle ledger makes no batches, so a mirror that has reached its height is current.
      - alert: TallystickMirrorBehind
        expr: |
          tallystick_mirror_age_seconds > 60
          unless tallystick_mirror_height >= on (job) group_left max by (job) (tallystick_settled_height)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The mirror's newest batch is old, so the loss of the site would lose more. Check the archive's upload.
          runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
      - alert: TallystickMirrorFailing
        expr: tallystick_mirror_failing == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The mirror cannot read its archive, or the next pack is missing or damaged; /health/ready gives the reason.
          runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
      - alert: TallystickMirrorDown
        expr: up == 0 and on (job, instance) last_over_time(tallystick_mirror_height[7d])
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The mirror has stopped; its log gives the reason. After a recovery, start it on an empty folder.
          runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
      - alert: TallystickPoliciesLost
        expr: max by (job) (tallystick_policies_lost) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Guarded accounts have lost their policy and cannot be debited; status names them.
          runbook_url: docs/operate/troubleshooting.md#a-guarded-account-has-lost-its-policy
      - alert: TallystickPayOutsHeld
        expr: max by (job) (tallystick_pay_outs_held) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Pay-outs are held since a recovery. Reconcile with the banks, then run pay-out resume.
          runbook_url: docs/operate/troubleshooting.md#pay-outs-are-held-after-a-recovery
      - alert: TallystickCertificateExpires
        expr: tallystick_certificate_expiry_time_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate or its CA expires within 14 days. Renew it.
          runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
      - alert: TallystickProgramCertificateExpires
        expr: tallystick_program_certificate_expiry_time_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of a program or of its peer expires within 14 days.
          runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
      - alert: TallystickClientCertificateExpires
        expr: min by (job) (tallystick_client_certificate_expiry_time_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A participant's client certificate expires within 14 days.
          runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
      - alert: TallystickKeyExpires
        expr: min by (job) (tallystick_key_expiry_time_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A participant's key has expired, or expires within 14 days.
          runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
      - alert: TallystickClockDrifts
        expr: abs(tallystick_clock_offset_seconds) >= 2 <= 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The node's clock is 2 s or more from the majority's. Check its time service; beyond 5 s it stops serving.
          runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
      - alert: TallystickClockWrong
        expr: abs(tallystick_clock_offset_seconds) > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node's clock is over 5 s from the majority's, so it answers 503. Correct its clock.
          runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
      # Over the group: a node that is cut off sees no majority, and has other alerts.
      - alert: TallystickClocksDisagree
        expr: max by (job) (tallystick_clock_agreed) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No majority of the voters' clocks agrees, so the ledger's time continues from the last agreed time. Correct the clocks.
          runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
      # Over the group: one slow clock is not the ledger's fault.
      - alert: TallystickLedgerTimeAhead
        expr: min by (job) (tallystick_clock_behind_seconds) > 5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The ledger's time is ahead of every clock, so no hold expires until they catch up.
          runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
      # Not increase(): it misses the first error, with which the series begins.
      - alert: TallystickOutcomeUnknown
        expr: |
          tallystick_http_problems_total{code="outcome_unknown"}
          unless tallystick_http_problems_total{code="outcome_unknown"}
            == tallystick_http_problems_total{code="outcome_unknown"} offset 10m
        labels: {severity: warning}
        annotations:
          summary: Callers did not learn whether their transfers settled, and must resend them.
          runbook_url: docs/operate/troubleshooting.md#timeout-504-or-unknown-outcome
      - alert: TallystickOverloaded
        expr: rate(tallystick_http_problems_total{code="queue_full"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The node keeps refusing requests because its queue is full.
          runbook_url: docs/operate/troubleshooting.md#requests-get-429-or-503
      - alert: TallystickManyHolds
        expr: tallystick_pending_transfers > 0.8 * tallystick_pending_transfers_limit
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Open holds are near tallystick.ledger.pendings-max.
          runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
      - alert: TallystickShareOfHoldsNearlyUsed
        expr: max by (job) (tallystick_pending_share_used_ratio) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A participant's open holds are near its share; status shows which.
          runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
      # Over time: at the limit, every hold that ends frees a place for a moment.
      - alert: TallystickShareOfHoldsUsedUp
        expr: max by (job) (max_over_time(tallystick_pending_share_used_ratio[5m])) >= 1
        labels: {severity: critical}
        annotations:
          summary: A participant's new holds are refused; status shows which. Raise tallystick.ledger.pendings-max.
          runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
      - alert: TallystickHalfOfDefaultCap
        expr: max by (job) (tallystick_net_debit_alarms) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A participant has paid out half of the default net debit cap; the console's Positions show which.
          runbook_url: docs/operate/troubleshooting.md#a-participant-nears-the-default-net-debit-cap
      - alert: TallystickLedgerFillsHeap
        expr: tallystick_ledger_heap_bytes > 0.85 * tallystick_ledger_heap_max_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Accounts and holds nearly fill the heap. Give all ledger nodes a larger one.
          runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
      - alert: TallystickPublicLogForked
        expr: tallystick_public_log_forked == 1
        labels: {severity: critical}
        annotations:
          summary: The public log has forked, and signs nothing.
          runbook_url: docs/operate/troubleshooting.md#the-public-log-or-a-witness-does-not-sign
      - alert: TallystickWitnessFailing
        expr: tallystick_witness_failing == 1 or tallystick_witness_disputes == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A witness does not sign; status gives the reason.
          runbook_url: docs/operate/troubleshooting.md#the-public-log-or-a-witness-does-not-sign
      - alert: TallystickProgramDown
        expr: |
          count by (job, program) (last_over_time(tallystick_program_ready[1d]))
          unless count by (job, program) (tallystick_program_ready == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No instance of the program is ready.
          runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
      - alert: TallystickProgramNotActive
        expr: |
          count by (job, program) (last_over_time(tallystick_program_active[1d]))
          unless count by (job, program) (tallystick_program_active == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No server of the program holds the lease, so nothing is cleared, settled or paid out.
          runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
      - alert: TallystickProgramNotReady
        expr: |
          tallystick_program_ready == 0
          or (up == 0 and on (job, instance) last_over_time(tallystick_program_ready[1d]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: An instance of a program is down or not ready; /health/ready gives the reason.
          runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
      - alert: TallystickProgramFailing
        expr: tallystick_program_tasks_failing > 0 or increase(tallystick_program_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A program's work keeps failing; its log gives the reason.
          runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
      - alert: TallystickAuthorisationsFailing
        expr: |
          sum by (job, instance) (rate(tallystick_program_responses_total{code=~"91|96"}[5m]))
          / sum by (job, instance) (rate(tallystick_program_responses_total[5m])) > 0.01
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: An acceptor answers over 1 % of its messages with 91 or 96. Check its log, the ledger's latency, its limit on holds, and routed issuers' time-outs.
          runbook_url: docs/operate/troubleshooting.md#cards-are-declined-with-91-or-96
      - alert: TallystickIssuerUnlinked
        expr: tallystick_program_issuers_unlinked > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A routed issuer has no link to this acceptor, so its cards get 91. The page Authorisations has its links.
          runbook_url: docs/operate/troubleshooting.md#cards-are-declined-with-91-or-96
      - alert: TallystickMessagesOwed
        expr: tallystick_program_owed_oldest_seconds > 300
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: An issuer has not acknowledged an advice or a reversal for five minutes; cards owed-message list shows which.
          runbook_url: docs/operate/troubleshooting.md#an-issuer-does-not-acknowledge-advices-or-reversals
      - alert: TallystickOwedLimitReached
        expr: tallystick_program_issuers_limited > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: An issuer is owed so much that its cards get 91.
          runbook_url: docs/operate/troubleshooting.md#an-issuer-does-not-acknowledge-advices-or-reversals
      - alert: TallystickPayOutsUndecided
        expr: max by (job, program) (tallystick_program_pay_outs_undecided) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Pay-outs wait for a person after a recovery; bank reconcile lists them.
          runbook_url: docs/operate/troubleshooting.md#pay-outs-are-held-after-a-recovery
      # A program logs each alarm once, so these two fire for the hour after it.
      - alert: TallystickProgramUrgentAlarm
        expr: |
          time() - tallystick_program_alarm_time_seconds{
            code=~"bank_short|close_overdue|currency_short|cut_off_near|fix_session_stopped|receipt_overdue|pay_out_refused|bank_entry|holds_share_reached|cap_95|window_held|control_policy_unsafe"
          } < 3600
        labels: {severity: critical}
        annotations:
          summary: Settlement, pay-outs or authorisations need an operator now. See the alarm in the program's log.
          runbook_url: docs/operate/troubleshooting.md#a-program-has-raised-an-alarm
      - alert: TallystickProgramAlarm
        expr: |
          time() - tallystick_program_alarm_time_seconds{
            code!~"bank_short|close_overdue|currency_short|cut_off_near|fix_session_stopped|receipt_overdue|pay_out_refused|bank_entry|holds_share_reached|cap_95|window_held|control_policy_unsafe"
          } < 3600
        labels: {severity: warning}
        annotations:
          summary: A program has raised an alarm. See its log.
          runbook_url: docs/operate/troubleshooting.md#a-program-has-raised-an-alarm

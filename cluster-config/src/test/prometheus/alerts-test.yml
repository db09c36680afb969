# For promtool test rules: each alert fires in its first case and is silent in its second. One sample a minute.
rule_files: [../../main/resources/prometheus-alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series: []
    alert_rule_test:
      - alertname: TallystickAbsent
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No Tallystick node is scraped.
              runbook_url: docs/operate/troubleshooting.md#nothing-settles
  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - {alertname: TallystickAbsent, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'up{job="t",instance="a"}', values: 1 0x40}
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1 stale}
    alert_rule_test:
      - alertname: TallystickDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The node does not respond.
              runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
  - interval: 1m
    input_series:
      - {series: 'up{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickDown, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x5 stale}
      - {series: 'tallystick_ready{job="t",instance="g"}', values: 0x40}
      - {series: 'tallystick_raft_voter{job="other",instance="b"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickGroupDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: No ledger node of the group responds, so nothing settles. Start them.
              runbook_url: docs/operate/troubleshooting.md#nothing-settles
  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x5 stale}
      - {series: 'tallystick_raft_voter{job="t",instance="b"}', values: 1x40}
    alert_rule_test:
      - {alertname: TallystickGroupDown, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="g"}', values: 0x40}
      - {series: 'tallystick_role{job="t",instance="g",role="gateway"}', values: 1x40}
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_role{job="t",instance="a",role="gateway"}', values: 0x40}
    alert_rule_test:
      - alertname: TallystickGatewaysCutOff
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: No gateway reaches a ready ledger node.
              runbook_url: docs/operate/troubleshooting.md#nothing-settles
  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="g"}', values: 0x40}
      - {series: 'tallystick_role{job="t",instance="g",role="gateway"}', values: 1x40}
      - {series: 'tallystick_ready{job="t",instance="h"}', values: 1x40}
      - {series: 'tallystick_role{job="t",instance="h",role="gateway"}', values: 1x40}
    alert_rule_test:
      - {alertname: TallystickGatewaysCutOff, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_role{job="t",instance="a",role="leader"}', values: 0x40}
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickNoLeader
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: The group has no leader, so nothing settles. Start the missing nodes.
              runbook_url: docs/operate/troubleshooting.md#nothing-settles
  - interval: 1m
    input_series:
      - {series: 'tallystick_role{job="t",instance="a",role="leader"}', values: 0x40}
      - {series: 'tallystick_role{job="t",instance="b",role="leader"}', values: 1x40}
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voter{job="t",instance="b"}', values: 1x40}
      - {series: 'tallystick_role{job="gateways",instance="g",role="leader"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickNoLeader, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - alertname: TallystickNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The node is not ready; /health/ready gives the reason.
              runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x27 0x13}
    alert_rule_test:
      - {alertname: TallystickNotReady, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 3x40}
    alert_rule_test:
      - alertname: TallystickVoterMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: A voting node is down or behind. Do not stop another one.
              runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
  - interval: 1m
    input_series:
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - {alertname: TallystickVoterMissing, eval_time: 30m, exp_alerts: []}

  # A recovered node alone for two days, and then with its peers.
  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 1x2880 3x20}
      - {series: 'tallystick_raft_voters_expected{job="t",instance="a"}', values: 3x2901}
    alert_rule_test:
      - alertname: TallystickTooFewVoters
        eval_time: 47h
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: Listed nodes have no vote, so fewer disks have each transfer. Start them, or take them out of --peers.
              runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
      - {alertname: TallystickTooFewVoters, eval_time: 48h10m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_term{job="t",instance="a"}', values: 1+1x40}
    alert_rule_test:
      - alertname: TallystickFrequentElections
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: Leaders keep changing. Check disks, network and pauses of the JVM.
              runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_term{job="t",instance="a"}', values: 1x20 2 3 4x18}
    alert_rule_test:
      - {alertname: TallystickFrequentElections, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_members{job="t",instance="a"}', values: 2x40}
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 3x40}
      - {series: 'tallystick_cluster_members{job="t",instance="b"}', values: 3x40}
      - {series: 'tallystick_raft_voters{job="t",instance="b"}', values: 3x40}
      - {series: 'tallystick_cluster_members{job="t",instance="c"}', values: 4x40}
    alert_rule_test:
      - alertname: TallystickMemberMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: A node is missing from the cluster of account actors. Do not stop another one.
              runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: A node is missing from the cluster of account actors. Do not stop another one.
              runbook_url: docs/operate/troubleshooting.md#a-node-is-down-or-not-ready
  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_members{job="t",instance="a"}', values: 3x27 2x10}
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 3x40}
    alert_rule_test:
      - {alertname: TallystickMemberMissing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_unreachable{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickLinkBroken
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: Two nodes cannot reach each other. The cluster keeps settling; repair the network.
              runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_unreachable{job="t",instance="a"}', values: 0x29 1 0x9}
    alert_rule_test:
      - {alertname: TallystickLinkBroken, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_lane_up{job="t",instance="a",peer="2",lane="large"}', values: 1 0x40}
    alert_rule_test:
      - alertname: TallystickLaneDead
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, peer: "2", lane: large, severity: warning}
            exp_annotations:
              summary: The peer does not respond on this lane. Check that node, and the firewalls between the two.
              runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_lane_up{job="t",instance="a",peer="2",lane="large"}', values: 1x29 0 1x9}
    alert_rule_test:
      - {alertname: TallystickLaneDead, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_link_up{job="t",instance="a",peer="2"}', values: 0x40}
      - {series: 'tallystick_cluster_lane_up{job="t",instance="a",peer="2",lane="ordinary"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickNoDirectLink
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, peer: "2", severity: warning}
            exp_annotations:
              summary: Entries for this peer take remoting, which is slower. Open the port of the direct link between the two.
              runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_link_up{job="t",instance="a",peer="2"}', values: 0x40}
      - {series: 'tallystick_cluster_lane_up{job="t",instance="a",peer="2",lane="ordinary"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickNoDirectLink, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_lane_reconnects_total{job="t",instance="a"}', values: 0+1x80}
    alert_rule_test:
      - alertname: TallystickLanesKeepDying
        eval_time: 70m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Connections between nodes keep dying. Check the firewalls between them.
              runbook_url: docs/operate/troubleshooting.md#the-network-between-nodes-is-faulty
  - interval: 1m
    input_series:
      - {series: 'tallystick_cluster_lane_reconnects_total{job="t",instance="a"}', values: 0x38 3 6 9x40}
    alert_rule_test:
      - {alertname: TallystickLanesKeepDying, eval_time: 70m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_restarts_total{job="t",instance="a"}', values: 0x10 1x5 2x5 3x20}
      - {series: 'process_start_time_seconds{job="t",instance="b"}', values: 1x10 2x5 3x5 4x20}
      - {series: 'tallystick_ready{job="t",instance="b"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickRepeatedRestarts
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The node has restarted three times in half an hour; its log gives the reasons.
              runbook_url: docs/operate/troubleshooting.md#a-node-exits-or-keeps-restarting
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: The node has restarted three times in half an hour; its log gives the reasons.
              runbook_url: docs/operate/troubleshooting.md#a-node-exits-or-keeps-restarting
  - interval: 1m
    input_series:
      - {series: 'tallystick_restarts_total{job="t",instance="a"}', values: 7x10 8x5 9x25}
      - {series: 'process_start_time_seconds{job="t",instance="a"}', values: 1x10 2x30}
      - {series: 'tallystick_ready{job="t",instance="a"}', values: 1x40}
      - {series: 'process_start_time_seconds{job="t",instance="other-software"}', values: 1+1x40}
    alert_rule_test:
      - {alertname: TallystickRepeatedRestarts, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'tallystick_cassandra_info{job="t",instance="a",cassandra_datacenter="dc1",consistency="QUORUM",serial_consistency="SERIAL"}'
        values: 1x40
      - series: 'tallystick_cassandra_info{job="t",instance="b",cassandra_datacenter="dc2",consistency="QUORUM",serial_consistency="LOCAL_SERIAL"}'
        values: 1x40
    alert_rule_test:
      - alertname: TallystickDataCentresDiffer
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: Nodes name different Cassandra data centres under a local level.
              runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
  - interval: 1m
    input_series:
      - series: 'tallystick_cassandra_info{job="t",instance="a",cassandra_datacenter="dc1",consistency="QUORUM",serial_consistency="SERIAL"}'
        values: 1x40
      - series: 'tallystick_cassandra_info{job="t",instance="b",cassandra_datacenter="dc2",consistency="QUORUM",serial_consistency="SERIAL"}'
        values: 1x40
      - series: 'tallystick_cassandra_info{job="u",instance="c",cassandra_datacenter="dc1",consistency="LOCAL_QUORUM",serial_consistency="LOCAL_SERIAL"}'
        values: 1x40
      - series: 'tallystick_cassandra_info{job="u",instance="d",cassandra_datacenter="dc1",consistency="LOCAL_QUORUM",serial_consistency="LOCAL_SERIAL"}'
        values: 1x40
    alert_rule_test:
      - {alertname: TallystickDataCentresDiffer, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_cassandra_replicas_missing{job="t",instance="a"}', values: 2x40}
    alert_rule_test:
      - alertname: TallystickKeyspaceLacksReplicas
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: A keyspace in Cassandra has fewer replicas than the settings imply.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_cassandra_replicas_missing{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickKeyspaceLacksReplicas, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_build_info{job="t",instance="a",version="1",commit="a"}', values: 1x90}
      - {series: 'tallystick_build_info{job="t",instance="b",version="1",commit="b"}', values: 1x90}
    alert_rule_test:
      - alertname: TallystickMixedVersions
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: The nodes run different builds. Finish the upgrade.
              runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
  - interval: 1m
    input_series:
      - {series: 'tallystick_build_info{job="t",instance="a",version="1",commit="a"}', values: 1x90}
      - {series: 'tallystick_build_info{job="t",instance="b",version="1",commit="a"}', values: 1x90}
    alert_rule_test:
      - {alertname: TallystickMixedVersions, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_agreed_height{job="t",instance="a"}', values: 5x40}
      - {series: 'tallystick_settled_height{job="t",instance="a"}', values: 5+100x40}
    alert_rule_test:
      - alertname: TallystickReplicasNotCompared
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: No majority confirms the batches of this node.
              runbook_url: docs/operate/troubleshooting.md#the-nodes-differ
  - interval: 1m
    input_series:
      - {series: 'tallystick_agreed_height{job="t",instance="a"}', values: 0+100x40}
      - {series: 'tallystick_settled_height{job="t",instance="a"}', values: 50+100x40}
    alert_rule_test:
      - {alertname: TallystickReplicasNotCompared, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_disk_free_bytes{job="t",instance="a"}', values: 100000-50x90}
      - {series: 'tallystick_disk_free_min_bytes{job="t",instance="a"}', values: 1000x90}
    alert_rule_test:
      - alertname: TallystickDiskFillsUp
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: At this rate the disk is full within three days.
              runbook_url: docs/operate/troubleshooting.md#the-disk-is-full
  - interval: 1m
    input_series:
      - {series: 'tallystick_disk_free_bytes{job="t",instance="a"}', values: 100000-1x90}
      - {series: 'tallystick_disk_free_min_bytes{job="t",instance="a"}', values: 1000x90}
    alert_rule_test:
      - {alertname: TallystickDiskFillsUp, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_disk_free_bytes{job="t",instance="a"}', values: 1400x40}
      - {series: 'tallystick_disk_free_min_bytes{job="t",instance="a"}', values: 1000x40}
    alert_rule_test:
      - alertname: TallystickDiskNearlyFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The node will soon refuse transfers. Free some space.
              runbook_url: docs/operate/troubleshooting.md#the-disk-is-full
  - interval: 1m
    input_series:
      - {series: 'tallystick_disk_free_bytes{job="t",instance="a"}', values: 1600x40}
      - {series: 'tallystick_disk_free_min_bytes{job="t",instance="a"}', values: 1000x40}
    alert_rule_test:
      - {alertname: TallystickDiskNearlyFull, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_log_fsync_seconds_bucket{job="t",instance="a",le="0.01"}', values: 0+90x40}
      - {series: 'tallystick_log_fsync_seconds_bucket{job="t",instance="a",le="0.1"}', values: 0+100x40}
      - {series: 'tallystick_log_fsync_seconds_bucket{job="t",instance="a",le="+Inf"}', values: 0+100x40}
    alert_rule_test:
      - alertname: TallystickSlowFsync
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Every response waits for a slow disk. Give the log a disk of its own.
              runbook_url: docs/operate/troubleshooting.md#transfers-are-slow
  - interval: 1m
    input_series:
      - {series: 'tallystick_log_fsync_seconds_bucket{job="t",instance="a",le="0.01"}', values: 0+100x40}
      - {series: 'tallystick_log_fsync_seconds_bucket{job="t",instance="a",le="+Inf"}', values: 0+100x40}
    alert_rule_test:
      - {alertname: TallystickSlowFsync, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_journal_lag_batches{job="t",instance="a"}', values: 1+5x40}
      - {series: 'tallystick_journalled_height{job="t",instance="a"}', values: 7x40}
    alert_rule_test:
      - alertname: TallystickJournalStalled
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Nothing reaches Cassandra; status gives the reason.
              runbook_url: docs/operate/troubleshooting.md#the-journal-in-cassandra-is-behind
  - interval: 1m
    input_series:
      - {series: 'tallystick_journal_lag_batches{job="t",instance="a"}', values: 5x40}
      - {series: 'tallystick_journalled_height{job="t",instance="a"}', values: 7+9x40}
    alert_rule_test:
      - {alertname: TallystickJournalStalled, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_journal_lag_bytes{job="t",instance="a"}', values: 51x40}
      - {series: 'tallystick_journal_lag_max_bytes{job="t",instance="a"}', values: 100x40}
    alert_rule_test:
      - alertname: TallystickJournalBacklog
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The backlog for Cassandra is half full; at its limit transfers are refused.
              runbook_url: docs/operate/troubleshooting.md#the-journal-in-cassandra-is-behind
  - interval: 1m
    input_series:
      - {series: 'tallystick_journal_lag_bytes{job="t",instance="a"}', values: 49x40}
      - {series: 'tallystick_journal_lag_max_bytes{job="t",instance="a"}', values: 100x40}
    alert_rule_test:
      - {alertname: TallystickJournalBacklog, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_archive_failing{job="other",instance="b"}', values: 0x40}
    alert_rule_test:
      - alertname: TallystickNoArchive
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: No running node of the group has an archive.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voter{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_raft_voter{job="t",instance="b"}', values: 1x40}
      - {series: 'tallystick_archive_failing{job="t",instance="b"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickNoArchive, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_age_seconds{job="t",instance="a"}', values: 8x40}
      - {series: 'tallystick_archive_copy_age_seconds{job="t",instance="a"}', values: 0+60x40}
    alert_rule_test:
      - alertname: TallystickArchiveBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Settled transfers are missing from the archive or its copy.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_age_seconds{job="t",instance="a"}', values: 8x40}
      - {series: 'tallystick_archive_copy_age_seconds{job="t",instance="a"}', values: 20x40}
    alert_rule_test:
      - {alertname: TallystickArchiveBehind, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_failing{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickArchiveFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The archive or its copy is missing, damaged or cannot be written; status gives the reason.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_failing{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickArchiveFailing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_verified_age_seconds{job="t",instance="a"}', values: 2592001x40}
      - {series: 'tallystick_archive_verified_age_seconds{job="t",instance="b"}', values: 5x40}
      - {series: 'tallystick_archive_copy_verified_age_seconds{job="t",instance="b"}', values: 2592101x40}
      - {series: 'tallystick_archive_copy_pass_seconds{job="t",instance="b"}', values: 100x40}
    alert_rule_test:
      - alertname: TallystickArchiveNotVerified
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The archive or its copy has not been reread for 30 days.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: The archive or its copy has not been reread for 30 days.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_verified_age_seconds{job="t",instance="a"}', values: 2591000x40}
      - {series: 'tallystick_archive_copy_verified_age_seconds{job="t",instance="a"}', values: 2591000x40}
      - {series: 'tallystick_archive_copy_verified_age_seconds{job="t",instance="b"}', values: 9000000x40}
      - {series: 'tallystick_archive_copy_pass_seconds{job="t",instance="b"}', values: 8000000x40}
    alert_rule_test:
      - {alertname: TallystickArchiveNotVerified, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_repairs_total{job="t",instance="a"}', values: 2x90}
      - {series: 'tallystick_archive_repairs_total{job="t",instance="b"}', values: _x70 1x20}
    alert_rule_test:
      - alertname: TallystickArchiveRepaired
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: Packs were lost or damaged, and have been repaired. Check the disk and the rules of the bucket.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_repairs_total{job="t",instance="a"}', values: 2x90}
      - {series: 'tallystick_archive_repairs_total{job="t",instance="b"}', values: _x70 0x20}
    alert_rule_test:
      - {alertname: TallystickArchiveRepaired, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_inodes_used_ratio{job="t",instance="a"}', values: 0.81x40}
    alert_rule_test:
      - alertname: TallystickArchiveInodes
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The archive's file system is running out of inodes, and no pack may be deleted.
              runbook_url: docs/operate/troubleshooting.md#the-backup-is-missing-behind-or-damaged
  - interval: 1m
    input_series:
      - {series: 'tallystick_archive_inodes_used_ratio{job="t",instance="a"}', values: 0.79x40}
    alert_rule_test:
      - {alertname: TallystickArchiveInodes, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="a"}', values: 5+5x40}
      - {series: 'tallystick_journalled_height{job="t",instance="a"}', values: 900x40}
      - {series: 'tallystick_archive_age_seconds{job="t",instance="a"}', values: 86400x40}
      # Current copies, but on the node's own file system.
      - {series: 'tallystick_raft_voters{job="t",instance="child"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="child"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="child"}', values: 0x40}
      - {series: 'tallystick_journal_same_filesystem{job="t",instance="child"}', values: 1x40}
      - {series: 'tallystick_raft_voters{job="t",instance="archive"}', values: 1x40}
      - {series: 'tallystick_archive_age_seconds{job="t",instance="archive"}', values: 9x40}
      - {series: 'tallystick_archive_same_filesystem{job="t",instance="archive"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickNoSecondCopy
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: child, severity: critical}
            exp_annotations:
              summary: New transfers are only on this node's disk. Start the other nodes, or archive to another disk.
              runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
          - exp_labels: {job: t, instance: archive, severity: critical}
            exp_annotations:
              summary: New transfers are only on this node's disk. Start the other nodes, or archive to another disk.
              runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: New transfers are only on this node's disk. Start the other nodes, or archive to another disk.
              runbook_url: docs/operate/troubleshooting.md#too-few-copies-of-new-transfers
  - interval: 1m
    input_series:
      - {series: 'tallystick_raft_voters{job="t",instance="a"}', values: 2x40}
      - {series: 'tallystick_journal_on{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="a"}', values: 5+5x40}
      - {series: 'tallystick_raft_voters{job="t",instance="b"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="b"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="b"}', values: 5+5x40}
      - {series: 'tallystick_archive_age_seconds{job="t",instance="b"}', values: 9x40}
      - {series: 'tallystick_raft_voters{job="t",instance="c"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="c"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="c"}', values: 5+5x40}
      - {series: 'tallystick_journalled_height{job="t",instance="c"}', values: 900+5x40}
      - {series: 'tallystick_raft_voters{job="t",instance="d"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="d"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="d"}', values: 0x40}
      # A copy on the node's own file system, and one elsewhere.
      - {series: 'tallystick_raft_voters{job="t",instance="s3"}', values: 1x40}
      - {series: 'tallystick_archive_age_seconds{job="t",instance="s3"}', values: 9x40}
      - {series: 'tallystick_archive_same_filesystem{job="t",instance="s3"}', values: 1x40}
      - {series: 'tallystick_archive_copy_age_seconds{job="t",instance="s3"}', values: 12x40}
      - {series: 'tallystick_raft_voters{job="t",instance="other-disk"}', values: 1x40}
      - {series: 'tallystick_journal_on{job="t",instance="other-disk"}', values: 1x40}
      - {series: 'tallystick_journal_lag_batches{job="t",instance="other-disk"}', values: 0x40}
      - {series: 'tallystick_journal_same_filesystem{job="t",instance="other-disk"}', values: 1x40}
      - {series: 'tallystick_archive_age_seconds{job="t",instance="other-disk"}', values: 9x40}
      - {series: 'tallystick_archive_same_filesystem{job="t",instance="other-disk"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickNoSecondCopy, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_mirror_age_seconds{job="t",instance="a"}', values: 0+60x40}
      - {series: 'tallystick_mirror_height{job="t",instance="a"}', values: 7x40}
      - {series: 'tallystick_settled_height{job="t",instance="b"}', values: 8x40}
    alert_rule_test:
      - alertname: TallystickMirrorBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The mirror's newest batch is old, so the loss of the site would lose more. Check the archive's upload.
              runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
  - interval: 1m
    input_series:
      - {series: 'tallystick_mirror_age_seconds{job="t",instance="a"}', values: 0+60x40}
      - {series: 'tallystick_mirror_height{job="t",instance="a"}', values: 7x40}
      - {series: 'tallystick_settled_height{job="t",instance="b"}', values: 7x40}
      - {series: 'tallystick_mirror_age_seconds{job="t",instance="c"}', values: 25x40}
      - {series: 'tallystick_mirror_height{job="t",instance="c"}', values: 6x40}
    alert_rule_test:
      - {alertname: TallystickMirrorBehind, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_mirror_failing{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickMirrorFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The mirror cannot read its archive, or the next pack is missing or damaged; /health/ready gives the reason.
              runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
  - interval: 1m
    input_series:
      - {series: 'tallystick_mirror_failing{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickMirrorFailing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'up{job="t",instance="a"}', values: 1 0x40}
      - {series: 'tallystick_mirror_height{job="t",instance="a"}', values: 7 stale}
    alert_rule_test:
      - alertname: TallystickMirrorDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The mirror has stopped; its log gives the reason. After a recovery, start it on an empty folder.
              runbook_url: docs/operate/troubleshooting.md#the-mirror-is-behind-or-down
  - interval: 1m
    input_series:
      - {series: 'up{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_mirror_height{job="t",instance="a"}', values: 7x40}
      - {series: 'up{job="t",instance="b"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickMirrorDown, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_policies_lost{job="t",instance="a"}', values: 2x40}
    alert_rule_test:
      - alertname: TallystickPoliciesLost
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: Guarded accounts have lost their policy and cannot be debited; status names them.
              runbook_url: docs/operate/troubleshooting.md#a-guarded-account-has-lost-its-policy
  - interval: 1m
    input_series:
      - {series: 'tallystick_policies_lost{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickPoliciesLost, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_pay_outs_held{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickPayOutsHeld
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: Pay-outs are held since a recovery. Reconcile with the banks, then run pay-out resume.
              runbook_url: docs/operate/troubleshooting.md#pay-outs-are-held-after-a-recovery
  - interval: 1m
    input_series:
      - {series: 'tallystick_pay_outs_held{job="t",instance="a"}', values: 1x20 0x20}
    alert_rule_test:
      - {alertname: TallystickPayOutsHeld, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_certificate_expiry_time_seconds{job="t",instance="a",use="http"}', values: 1123200x40}
    alert_rule_test:
      - alertname: TallystickCertificateExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, use: http, severity: warning}
            exp_annotations:
              summary: A certificate or its CA expires within 14 days. Renew it.
              runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
  - interval: 1m
    input_series:
      - {series: 'tallystick_certificate_expiry_time_seconds{job="t",instance="a",use="http"}', values: 1296000x40}
    alert_rule_test:
      - {alertname: TallystickCertificateExpires, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_certificate_expiry_time_seconds{job="t",instance="a",program="fx",use="fix"}', values: 1123200x40}
    alert_rule_test:
      - alertname: TallystickProgramCertificateExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: fx, use: fix, severity: warning}
            exp_annotations:
              summary: A certificate of a program or of its peer expires within 14 days.
              runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_certificate_expiry_time_seconds{job="t",instance="a",program="fx",use="fix"}', values: 1296000x40}
    alert_rule_test:
      - {alertname: TallystickProgramCertificateExpires, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_client_certificate_expiry_time_seconds{job="t",instance="a"}', values: 1123200x40}
      - {series: 'tallystick_client_certificate_expiry_time_seconds{job="t",instance="b"}', values: 1296000x40}
    alert_rule_test:
      - alertname: TallystickClientCertificateExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: A participant's client certificate expires within 14 days.
              runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
  - interval: 1m
    input_series:
      - {series: 'tallystick_client_certificate_expiry_time_seconds{job="t",instance="a"}', values: 1296000x40}
      - {series: 'tallystick_client_certificate_expiry_time_seconds{job="t",instance="b"}', values: Inf+0x40}
    alert_rule_test:
      - {alertname: TallystickClientCertificateExpires, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_key_expiry_time_seconds{job="t",instance="a"}', values: 1123200x40}
      - {series: 'tallystick_key_expiry_time_seconds{job="t",instance="b"}', values: 1296000x40}
    alert_rule_test:
      - alertname: TallystickKeyExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: A participant's key has expired, or expires within 14 days.
              runbook_url: docs/operate/troubleshooting.md#a-certificate-or-key-expires
  - interval: 1m
    input_series:
      - {series: 'tallystick_key_expiry_time_seconds{job="t",instance="a"}', values: 1296000x40}
      - {series: 'tallystick_key_expiry_time_seconds{job="t",instance="b"}', values: Inf+0x40}
    alert_rule_test:
      - {alertname: TallystickKeyExpires, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="a"}', values: 2x40}
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="b"}', values: -5x40}
    alert_rule_test:
      - alertname: TallystickClockDrifts
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: The node's clock is 2 s or more from the majority's. Check its time service; beyond 5 s it stops serving.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: The node's clock is 2 s or more from the majority's. Check its time service; beyond 5 s it stops serving.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="a"}', values: 1.9x40}
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="b"}', values: -15x40}
    alert_rule_test:
      - {alertname: TallystickClockDrifts, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="a"}', values: 28800x40}
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="b"}', values: -15x40}
    alert_rule_test:
      - alertname: TallystickClockWrong
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The node's clock is over 5 s from the majority's, so it answers 503. Correct its clock.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
          - exp_labels: {job: t, instance: b, severity: critical}
            exp_annotations:
              summary: The node's clock is over 5 s from the majority's, so it answers 503. Correct its clock.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="a"}', values: 5x40}
      - {series: 'tallystick_clock_offset_seconds{job="t",instance="b"}', values: -15x20 0x20}
    alert_rule_test:
      - {alertname: TallystickClockWrong, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_agreed{job="t",instance="a"}', values: 0x40}
      - {series: 'tallystick_clock_agreed{job="t",instance="b"}', values: 0x40}
    alert_rule_test:
      - alertname: TallystickClocksDisagree
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: No majority of the voters' clocks agrees, so the ledger's time continues from the last agreed time. Correct the clocks.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_agreed{job="t",instance="a"}', values: 1x40}
      - {series: 'tallystick_clock_agreed{job="t",instance="b"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickClocksDisagree, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_behind_seconds{job="t",instance="a"}', values: 28800-60x40}
    alert_rule_test:
      - alertname: TallystickLedgerTimeAhead
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: The ledger's time is ahead of every clock, so no hold expires until they catch up.
              runbook_url: docs/operate/troubleshooting.md#a-clock-is-wrong
  - interval: 1m
    input_series:
      - {series: 'tallystick_clock_behind_seconds{job="t",instance="a"}', values: 28800x40}
      - {series: 'tallystick_clock_behind_seconds{job="t",instance="b"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickLedgerTimeAhead, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_http_problems_total{job="t",instance="a",code="outcome_unknown"}', values: _x25 1x15}
    alert_rule_test:
      - alertname: TallystickOutcomeUnknown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, code: outcome_unknown, severity: warning}
            exp_annotations:
              summary: Callers did not learn whether their transfers settled, and must resend them.
              runbook_url: docs/operate/troubleshooting.md#timeout-504-or-unknown-outcome
  - interval: 1m
    input_series:
      - {series: 'tallystick_http_problems_total{job="t",instance="a",code="outcome_unknown"}', values: 3x40}
    alert_rule_test:
      - {alertname: TallystickOutcomeUnknown, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_http_problems_total{job="t",instance="a",code="queue_full"}', values: 0+9x40}
    alert_rule_test:
      - alertname: TallystickOverloaded
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, code: queue_full, severity: warning}
            exp_annotations:
              summary: The node keeps refusing requests because its queue is full.
              runbook_url: docs/operate/troubleshooting.md#requests-get-429-or-503
  - interval: 1m
    input_series:
      - {series: 'tallystick_http_problems_total{job="t",instance="a",code="queue_full"}', values: 0x25 9x15}
    alert_rule_test:
      - {alertname: TallystickOverloaded, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_transfers{job="t",instance="a"}', values: 81x40}
      - {series: 'tallystick_pending_transfers_limit{job="t",instance="a"}', values: 100x40}
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - alertname: TallystickManyHolds
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Open holds are near tallystick.ledger.pendings-max.
              runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_transfers{job="t",instance="a"}', values: 79x40}
      - {series: 'tallystick_pending_transfers_limit{job="t",instance="a"}', values: 100x40}
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickManyHolds, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0.81x40}
    alert_rule_test:
      - alertname: TallystickShareOfHoldsNearlyUsed
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: A participant's open holds are near its share; status shows which.
              runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0.79x40}
    alert_rule_test:
      - {alertname: TallystickShareOfHoldsNearlyUsed, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0.9x27 1 0.99x12}
    alert_rule_test:
      - alertname: TallystickShareOfHoldsUsedUp
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: critical}
            exp_annotations:
              summary: A participant's new holds are refused; status shows which. Raise tallystick.ledger.pendings-max.
              runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
  - interval: 1m
    input_series:
      - {series: 'tallystick_pending_share_used_ratio{job="t",instance="a"}', values: 0.99x40}
    alert_rule_test:
      - {alertname: TallystickShareOfHoldsUsedUp, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_net_debit_alarms{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickHalfOfDefaultCap
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, severity: warning}
            exp_annotations:
              summary: A participant has paid out half of the default net debit cap; the console's Positions show which.
              runbook_url: docs/operate/troubleshooting.md#a-participant-nears-the-default-net-debit-cap
  - interval: 1m
    input_series:
      - {series: 'tallystick_net_debit_alarms{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickHalfOfDefaultCap, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_ledger_heap_bytes{job="t",instance="a"}', values: 86x40}
      - {series: 'tallystick_ledger_heap_max_bytes{job="t",instance="a"}', values: 100x40}
    alert_rule_test:
      - alertname: TallystickLedgerFillsHeap
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: warning}
            exp_annotations:
              summary: Accounts and holds nearly fill the heap. Give all ledger nodes a larger one.
              runbook_url: docs/operate/troubleshooting.md#new-accounts-or-holds-are-refused
  - interval: 1m
    input_series:
      - {series: 'tallystick_ledger_heap_bytes{job="t",instance="a"}', values: 84x40}
      - {series: 'tallystick_ledger_heap_max_bytes{job="t",instance="a"}', values: 100x40}
    alert_rule_test:
      - {alertname: TallystickLedgerFillsHeap, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_public_log_forked{job="t",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickPublicLogForked
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: The public log has forked, and signs nothing.
              runbook_url: docs/operate/troubleshooting.md#the-public-log-or-a-witness-does-not-sign
  - interval: 1m
    input_series:
      - {series: 'tallystick_public_log_forked{job="t",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickPublicLogForked, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_witness_failing{job="t",instance="a",witness="w"}', values: 0x40}
      - {series: 'tallystick_witness_disputes{job="t",instance="a",witness="w"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickWitnessFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, witness: w, severity: warning}
            exp_annotations:
              summary: A witness does not sign; status gives the reason.
              runbook_url: docs/operate/troubleshooting.md#the-public-log-or-a-witness-does-not-sign
  - interval: 1m
    input_series:
      - {series: 'tallystick_witness_failing{job="t",instance="a",witness="w"}', values: 0x40}
      - {series: 'tallystick_witness_disputes{job="t",instance="a",witness="w"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickWitnessFailing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_ready{job="t",instance="a",program="fx"}', values: 1x5 stale}
      - {series: 'tallystick_program_ready{job="t",instance="b",program="cards"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickProgramDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, program: fx, severity: critical}
            exp_annotations:
              summary: No instance of the program is ready.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_ready{job="t",instance="a",program="fx"}', values: 1x5 stale}
      - {series: 'tallystick_program_ready{job="t",instance="b",program="fx"}', values: 1x40}
    alert_rule_test:
      - {alertname: TallystickProgramDown, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_active{job="t",instance="a",program="fx"}', values: 1x5 stale}
      - {series: 'tallystick_program_active{job="t",instance="b",program="fx"}', values: 0x40}
      - {series: 'tallystick_program_active{job="t",instance="c",program="cards"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickProgramNotActive
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, program: fx, severity: critical}
            exp_annotations:
              summary: No server of the program holds the lease, so nothing is cleared, settled or paid out.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_active{job="t",instance="a",program="fx"}', values: 1x5 stale}
      - {series: 'tallystick_program_active{job="t",instance="b",program="fx"}', values: 0x6 1x34}
    alert_rule_test:
      - {alertname: TallystickProgramNotActive, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_ready{job="t",instance="a",program="fx"}', values: 0x40}
      - {series: 'tallystick_program_ready{job="t",instance="b",program="fx"}', values: 1 stale}
      - {series: 'up{job="t",instance="b"}', values: 1 0x40}
    alert_rule_test:
      - alertname: TallystickProgramNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: fx, severity: warning}
            exp_annotations:
              summary: An instance of a program is down or not ready; /health/ready gives the reason.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
          - exp_labels: {job: t, instance: b, severity: warning}
            exp_annotations:
              summary: An instance of a program is down or not ready; /health/ready gives the reason.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_ready{job="t",instance="a",program="fx"}', values: 1x27 0x13}
      - {series: 'up{job="t",instance="other"}', values: 0x40}
    alert_rule_test:
      - {alertname: TallystickProgramNotReady, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_tasks_failing{job="t",instance="a",program="fx"}', values: 1x40}
      - {series: 'tallystick_program_failures_total{job="t",instance="b",program="fx"}', values: 0+1x40}
    alert_rule_test:
      - alertname: TallystickProgramFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: fx, severity: warning}
            exp_annotations:
              summary: A program's work keeps failing; its log gives the reason.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
          - exp_labels: {job: t, instance: b, program: fx, severity: warning}
            exp_annotations:
              summary: A program's work keeps failing; its log gives the reason.
              runbook_url: docs/operate/troubleshooting.md#a-program-is-down-or-failing
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_tasks_failing{job="t",instance="a",program="fx"}', values: 0x24 1 0x15}
      - {series: 'tallystick_program_failures_total{job="t",instance="a",program="fx"}', values: 0x24 1x16}
    alert_rule_test:
      - {alertname: TallystickProgramFailing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_responses_total{job="t",instance="a",program="acceptor",code="00"}', values: 0+980x40}
      - {series: 'tallystick_program_responses_total{job="t",instance="a",program="acceptor",code="91"}', values: 0+7x40}
      - {series: 'tallystick_program_responses_total{job="t",instance="a",program="acceptor",code="96"}', values: 0+7x40}
    alert_rule_test:
      - alertname: TallystickAuthorisationsFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, severity: critical}
            exp_annotations:
              summary: An acceptor answers over 1 % of its messages with 91 or 96. Check its log, the ledger's latency, its limit on holds, and routed issuers' time-outs.
              runbook_url: docs/operate/troubleshooting.md#cards-are-declined-with-91-or-96
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_responses_total{job="t",instance="a",program="acceptor",code="00"}', values: 0+995x40}
      - {series: 'tallystick_program_responses_total{job="t",instance="a",program="acceptor",code="91"}', values: 0+5x40}
    alert_rule_test:
      - {alertname: TallystickAuthorisationsFailing, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_issuers_unlinked{job="t",instance="a",program="acceptor"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickIssuerUnlinked
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: acceptor, severity: critical}
            exp_annotations:
              summary: A routed issuer has no link to this acceptor, so its cards get 91. The page Authorisations has its links.
              runbook_url: docs/operate/troubleshooting.md#cards-are-declined-with-91-or-96
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_issuers_unlinked{job="t",instance="a",program="acceptor"}', values: 1x20 0x20}
    alert_rule_test:
      - {alertname: TallystickIssuerUnlinked, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_owed_oldest_seconds{job="t",instance="a",program="acceptor"}', values: 600x40}
    alert_rule_test:
      - alertname: TallystickMessagesOwed
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: acceptor, severity: warning}
            exp_annotations:
              summary: An issuer has not acknowledged an advice or a reversal for five minutes; cards owed-message list shows which.
              runbook_url: docs/operate/troubleshooting.md#an-issuer-does-not-acknowledge-advices-or-reversals
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_owed_oldest_seconds{job="t",instance="a",program="acceptor"}', values: 600x20 60x20}
    alert_rule_test:
      - {alertname: TallystickMessagesOwed, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_issuers_limited{job="t",instance="a",program="acceptor"}', values: 1x40}
    alert_rule_test:
      - alertname: TallystickOwedLimitReached
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: acceptor, severity: critical}
            exp_annotations:
              summary: An issuer is owed so much that its cards get 91.
              runbook_url: docs/operate/troubleshooting.md#an-issuer-does-not-acknowledge-advices-or-reversals
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_issuers_limited{job="t",instance="a",program="acceptor"}', values: 1x20 0x20}
    alert_rule_test:
      - {alertname: TallystickOwedLimitReached, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_pay_outs_undecided{job="t",instance="a",program="fx"}', values: 2x40}
    alert_rule_test:
      - alertname: TallystickPayOutsUndecided
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: t, program: fx, severity: warning}
            exp_annotations:
              summary: Pay-outs wait for a person after a recovery; bank reconcile lists them.
              runbook_url: docs/operate/troubleshooting.md#pay-outs-are-held-after-a-recovery
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_pay_outs_undecided{job="t",instance="a",program="fx"}', values: 2x20 0x20}
    alert_rule_test:
      - {alertname: TallystickPayOutsUndecided, eval_time: 30m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="bank_short"}', values: _x70 4200x20}
    alert_rule_test:
      - alertname: TallystickProgramUrgentAlarm
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: fx, code: bank_short, severity: critical}
            exp_annotations:
              summary: Settlement, pay-outs or authorisations need an operator now. See the alarm in the program's log.
              runbook_url: docs/operate/troubleshooting.md#a-program-has-raised-an-alarm
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="bank_short"}', values: 600x90}
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="instalment_late"}', values: _x70 4200x20}
    alert_rule_test:
      - {alertname: TallystickProgramUrgentAlarm, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="instalment_late"}', values: _x70 4200x20}
    alert_rule_test:
      - alertname: TallystickProgramAlarm
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: t, instance: a, program: fx, code: instalment_late, severity: warning}
            exp_annotations:
              summary: A program has raised an alarm. See its log.
              runbook_url: docs/operate/troubleshooting.md#a-program-has-raised-an-alarm
  - interval: 1m
    input_series:
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="instalment_late"}', values: 600x90}
      - {series: 'tallystick_program_alarm_time_seconds{job="t",instance="a",program="fx",code="bank_short"}', values: _x70 4200x20}
    alert_rule_test:
      - {alertname: TallystickProgramAlarm, eval_time: 80m, exp_alerts: []}

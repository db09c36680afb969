package io.tallystick.protocol.error;

import java.util.Set;

/**
 * The codes with which a node declares that a request has not entered the log and never will. They
 * are listed because proxies send JSON with a {@code code}, too. A code that a newer node adds
 * proves nothing here, which is safe.
 */
public final class NotEntered {
  /** Overload and outages: status 429 or 503. */
  public static final Set<String> CODES =
      Set.of(
          "account_busy",
          "accounts_busy",
          "answers_unread",
          "approvals_waiting",
          "bodies_in_flight",
          "chain_under_way",
          "chains_busy",
          "clock_differs",
          "clock_jumped",
          "connections_in_use",
          "deadline_passed",
          "disk_nearly_full",
          "forward_history_differs",
          "forward_layout_unknown",
          "forward_queue_full",
          "gateway_loop",
          "journal_backlog_full",
          "ledger_heap_full",
          "lookup_timed_out",
          "lookups_in_flight",
          "membership_change_not_now",
          "no_leader",
          "no_replica",
          "node_failed",
          "node_stopping",
          "nonces_full",
          "not_leader",
          "not_ready",
          "ordering_busy",
          "ordering_not_ready",
          "ordering_stopped",
          "policy_unavailable",
          "queue_full",
          "read_not_confirmed",
          "read_timed_out",
          "reads_queue_full",
          "replica_unreachable",
          "signatures_waiting",
          "starting",
          "streams_in_use",
          "transfer_failed",
          "upgrade_unfinished");

  private NotEntered() {}
}

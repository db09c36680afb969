package io.tallystick.campaign.history;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.client.LedgerClient;
import io.tallystick.load.process.Sleep;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/**
 * Runs all checks of one history: the clients' records against a node's data. Can be called again
 * as both grow. No request may be in flight.
 */
public final class HistoryCheck {
  private static final int ATTEMPTS_MAX = 40;
  private static final long ATTEMPT_PAUSE_MS = 250;

  private final Path record;
  private final Findings findings;
  private final ClientMemory memory = new ClientMemory();
  private final ReplayCheck replay;
  private final AnswerCheck answers;
  private final OrderCheck order;
  private long walkedHeight;

  /**
   * @param record the clients' record file
   * @param unansweredAllowed whether clients were ended while they waited for responses
   */
  public HistoryCheck(Path record, Findings findings, boolean unansweredAllowed) {
    this(record, findings, unansweredAllowed, false);
  }

  /**
   * For a group, whose nodes look up the outcome of bodies that a failed leader left unanswered.
   *
   * @param unansweredAllowed whether clients send a body only once
   */
  public static HistoryCheck ofGroup(Path record, Findings findings, boolean unansweredAllowed) {
    return new HistoryCheck(record, findings, unansweredAllowed, true);
  }

  private HistoryCheck(
      Path record, Findings findings, boolean unansweredAllowed, boolean lookUpsAllowed) {
    this.record = record;
    this.findings = findings;
    this.replay = new ReplayCheck(memory, findings);
    this.answers = new AnswerCheck(memory, findings, unansweredAllowed, lookUpsAllowed);
    this.order = new OrderCheck(memory, findings);
  }

  /** Checks everything since the last call, on a node that runs on the given folder. */
  public StatusDocument check(Path data, URI server) throws IOException {
    try (LedgerClient client = NodeClients.of(server)) {
      return check(data, client);
    }
  }

  /** The same with a client of that node. */
  public StatusDocument check(Path data, LedgerClient client) throws IOException {
    memory.readOn(record);
    StatusDocument status = walkAndCompareBalances(data, client);
    answers.check();
    order.check();
    return status;
  }

  /** Holds expire even while balances are read, so this starts again if there is a new batch. */
  private StatusDocument walkAndCompareBalances(Path data, LedgerClient client) throws IOException {
    for (int attempt = 1; ; attempt++) {
      StatusDocument before = StatusDocument.of(client.api().get("/v1/status"));
      walkedHeight = new SegmentOrder(data).read(walkedHeight, replay);
      Findings differences = new Findings();
      if (walkedHeight < before.settledHeight()) {
        differences.add(
            "settled height is " + before.settledHeight() + ", height on disk is " + walkedHeight);
      }
      new BalanceCheck(client.api(), differences).check(replay.model(), LoadSession.LEDGER);
      StatusDocument after = StatusDocument.of(client.api().get("/v1/status"));
      boolean still =
          before.settledHeight() == walkedHeight && after.settledHeight() == walkedHeight;
      if (still || attempt == ATTEMPTS_MAX) {
        differences.kept().forEach(findings::add);
        return after;
      }
      Sleep.forMs(ATTEMPT_PAUSE_MS);
    }
  }

  /**
   * Frees the memory of all checked transfers, for runs with many millions. Only for loads that
   * neither repeat an answered id nor resolve holds. A second record with a forgotten id is still a
   * finding, as a transfer that no client sent.
   */
  public void forgetTransfers() {
    memory.forgetTransfers();
    replay.model().forgetTransfers();
  }

  /** An account's posted debits according to the checked records. */
  public long debitsPosted(Id account) {
    return replay.model().balances(account).debitsPosted;
  }

  public long burntIds() {
    return replay.burntIds();
  }

  public long expiredPendings() {
    return replay.expiredPendings();
  }

  /** Batches up to this height have been checked. */
  public long walkedHeight() {
    return walkedHeight;
  }

  /** Number of checked transfers that took effect. */
  public long createdTransfers() {
    return replay.createdTransfers();
  }

  /** Number of stored records checked. */
  public long records() {
    return replay.records();
  }

  /** Number of acknowledged rows compared with those records. */
  public long rowsChecked() {
    return answers.rowsChecked();
  }
}

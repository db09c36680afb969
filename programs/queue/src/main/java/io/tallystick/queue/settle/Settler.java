package io.tallystick.queue.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.LedgerWrites;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.queue.settle.chain.ChainAnswer;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.event.PaymentChanged;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Submits steps of payments: settles sets of payments, or changes a single one.
 *
 * <p>A step takes the payment's next free number. If two programs act on one payment, one succeeds
 * and the other reads the payment again.
 */
final class Settler {
  private static final int ATTEMPTS_MAX = 1_000;
  private static final RowResult USED_UP = RowResult.ofTransfer(TransferResult.ID_ALREADY_FAILED);

  private final LedgerWrites ledger;
  private final QueueIds ids = new QueueIds();

  /** Latest step number burnt by a refusal, by payment. */
  private final Map<Id, Integer> usedUp = new HashMap<>();

  Settler(LedgerWrites ledger) {
    this.ledger = ledger;
  }

  /** Settles all payments of a set or none; returns the answer to the last attempt. */
  ChainAnswer settle(List<Entry> set) {
    int attempt = 0;
    for (int tries = 0; tries < ATTEMPTS_MAX; tries++) {
      List<Posting> rows = SettlementChain.of(set, this::nextStep, attempt, ids);
      ChainAnswer answer = ChainAnswer.of(rows, ledger.submit(rows).join());
      if (answer.outcome() != ChainAnswer.Outcome.ID_USED_UP) {
        return answer;
      }
      Posting broken = answer.broken().orElseThrow();
      if (broken.code() == QueueCode.PAID) {
        usedUp.put(broken.data().data128(), (int) broken.data().data64());
      } else {
        attempt = KeyedIds.nextAttempt(USED_UP, attempt);
      }
    }
    throw tooOften();
  }

  /**
   * Submits a step that moves no money.
   *
   * @return false if the payment has changed since it was read
   */
  boolean change(Entry entry, Step step, String who) {
    for (int tries = 0; tries < ATTEMPTS_MAX; tries++) {
      int number = nextStep(entry);
      Posting posting = new PaymentChanged(entry.payment().name(), step, who).posting(number, ids);
      RowResult result = ledger.submit(List.of(posting)).join().get(0);
      if (result.isSettled() || result.isTakenOtherwise()) {
        return result.isSettled();
      }
      if (!result.is(TransferResult.ID_ALREADY_FAILED)) {
        throw Refusals.of(result);
      }
      usedUp.put(entry.id(), number);
    }
    throw tooOften();
  }

  private int nextStep(Entry entry) {
    return Math.max(entry.step(), usedUp.getOrDefault(entry.id(), 0)) + 1;
  }

  private static TallystickException tooOften() {
    return ProgramError.REFUSED_TOO_OFTEN.error(
        "the ledger refused this " + ATTEMPTS_MAX + " times: check the balances, then retry");
  }
}

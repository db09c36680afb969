package io.tallystick.cards.clearing.dispute;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.event.clearing.RecordRejected;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transfers of disputes. Ids that must have no gaps are on transfers in the ledger {@code OPS},
 * which no refusal of a position can use up. Not thread-safe.
 */
public final class DisputeChains {
  /** In {@code user_data_64} of the steps that begin or end an arbitration. */
  public static final long OF_ARBITRATION = 1;

  private final Ids ids = new Ids();

  /** The id of the transfer that numbers a step of a sale. */
  public Id stepId(String arn, int number) {
    return DisputeStep.id(arn, number, ids);
  }

  /** The id of the transfer that moves a step's amount. */
  public Id amountId(DisputeStep step) {
    return new DisputePayment(step.record()).id(step, ids);
  }

  /** The id of the mark of a step that has left its kept card unchanged. */
  public Id unbookedId(DisputeStep step) {
    return ids.of(step.key() + "/card/unbooked");
  }

  /** The id that either the step or the rejection of a line takes. */
  public Id lineId(TakenFile file, int line) {
    return RecordRejected.id(Code.DISPUTE_MARK, file.name(), line, ids);
  }

  /**
   * The chain of a member's step.
   *
   * @param card of the sale, if its balance is on the ledger
   * @param isCardRefused whether the ledger has refused the card's rows, so that a mark replaces
   *     them
   */
  public List<Posting> of(
      DisputeStep step,
      Sale sale,
      Optional<CardAccounts> card,
      boolean isCardRefused,
      TakenFile file) {
    UserData data = file.userData(step.record().line());
    List<Posting> rows = rows(step, sale, isCardRefused ? Optional.empty() : card, data);
    if (isCardRefused && toIssuer(step, sale) != 0) {
      RecordMatched note =
          RecordMatched.unbooked(step.record().arn(), Math.abs(toIssuer(step, sale)));
      rows.add(Posting.of(unbookedId(step), Code.UNBOOKED, Accounts.none()).with(note.note()));
    }
    rows.add(mark(lineId(file, step.record().line())));
    if (step.number() == 1 && !sale.isRefund()) {
      // Both legs, since a refusal of either has moved the reversal to its next attempt.
      for (int leg = 0; leg < RecordTransfers.LEGS; leg++) {
        rows.add(
            mark(RecordCleared.id(step.record().arn(), true, sale.reversalAttempt(), leg, ids)));
      }
    }
    return Ops.chain(rows);
  }

  /** The chain of a decision, which waits for approval at {@code control}. */
  public List<Posting> ofDecision(DisputeStep step, Sale sale, Optional<CardAccounts> card) {
    List<Posting> rows = rows(step, sale, card, UserData.NONE);
    String control = "control/" + step.key();
    rows.add(
        Posting.of(ids.of(control, step.attempt()), Code.CONTROL, Ops.approval(Accounts.MARKED)));
    return Ops.chain(rows);
  }

  private List<Posting> rows(
      DisputeStep step, Sale sale, Optional<CardAccounts> card, UserData data) {
    Movement principal = sale.charge().principal().movement();
    long toIssuer = toIssuer(step, sale);
    List<Posting> rows = new ArrayList<>();
    rows.add(
        money(step, new DisputePayment(step.record()).code(), back(principal, toIssuer))
            .with(data));
    rows.add(numbered(step, sale));
    if (step.interchange() != 0) {
      Movement returned = back(sale.charge().interchange().movement(), step.interchange());
      rows.add(money(step, Code.DISPUTE_INTERCHANGE, returned).with(data));
    }
    if (step.feeCharged() > 0) {
      String currency = sale.currency();
      Movement fee =
          new Movement(
              Accounts.position(step.feePayer(), currency),
              Accounts.position(MemberName.NETWORK, currency),
              step.feeCharged(),
              currency);
      rows.add(money(step, Code.DISPUTE_FEE, fee).with(data));
    }
    if (card.isPresent() && toIssuer != 0) {
      rows.addAll(RecordRows.ofDispute(step.key() + "/card", card.get(), toIssuer, ids));
    }
    return rows;
  }

  private static long toIssuer(DisputeStep step, Sale sale) {
    return step.withIssuer() - sale.withIssuer(step.record().reference());
  }

  private Posting money(DisputeStep step, int code, Movement movement) {
    DisputePayment payment = new DisputePayment(code, step.record());
    return Posting.of(payment.id(step, ids), code, movement).with(payment.note());
  }

  /** Moves an amount against a movement of the sale; a negative one moves with it. */
  private static Movement back(Movement ofSale, long amount) {
    Movement along =
        new Movement(ofSale.debit(), ofSale.credit(), Math.abs(amount), ofSale.ledger());
    return amount < 0 ? along : along.back();
  }

  private Posting numbered(DisputeStep step, Sale sale) {
    CaseState before = sale.cases().get(step.record().reference());
    Id id = stepId(step.record().arn(), step.number());
    boolean ends = before != null && before.isInArbitration();
    if (!ends && step.stage() != Stage.ARBITRATION) {
      return Posting.of(id, Code.DISPUTE_STEP, Accounts.none())
          .with(new UserData(step.refundedAsData(), 0, 0))
          .with(step.note());
    }
    Movement filed = new Movement(Accounts.MARKED, Accounts.ARBITRATIONS, 1, Ops.LEDGER);
    return Posting.of(id, Code.DISPUTE_STEP, ends ? filed.back() : filed)
        .with(new UserData(step.refundedAsData(), OF_ARBITRATION, 0))
        .with(step.note());
  }

  private static Posting mark(Id id) {
    return Posting.of(id, Code.DISPUTE_MARK, Accounts.none());
  }

  /** Stores a rejection, since the same record could be in order later. */
  public Posting ofRejection(Rejection rejection, TakenFile file) {
    return RecordRejected.posting(Code.DISPUTE_MARK, file.name(), rejection, ids);
  }
}

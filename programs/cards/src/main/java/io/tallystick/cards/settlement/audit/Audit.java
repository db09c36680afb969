package io.tallystick.cards.settlement.audit;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.clearing.CreditResolved;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds the credits to members and cards that nothing backs, and resolves them. Not thread-safe.
 */
public final class Audit {
  private final Ledger ledger;
  private final Projection<UnbackedCredits> credits;

  public Audit(Ledger ledger) {
    this.ledger = ledger;
    this.credits =
        new Projection<>(
            ledger,
            Projection.Definition.of(
                "unbacked-credits-2",
                new AuditFeed(),
                UnbackedCredits::new,
                KryoFormat.of(UnbackedCredits.class)));
  }

  /** Oldest first. Reads what has settled since the snapshot. */
  public List<ForeignTransfer> unbacked() {
    List<ForeignTransfer> all = credits.catchUp().all();
    List<PublicId> holds =
        all.stream().filter(one -> one.code() == Code.HOLD).map(ForeignTransfer::id).toList();
    long nowNs = ledger.newestNs();
    Set<PublicId> expired =
        ledger.findAllStored(holds).stream()
            .flatMap(Optional::stream)
            .filter(hold -> hasExpired(hold, nowNs))
            .map(Settled::id)
            .collect(Collectors.toSet());
    return all.stream().filter(one -> !expired.contains(one.id())).toList();
  }

  private static boolean hasExpired(Settled hold, long nowNs) {
    int seconds = hold.phase().timeoutSeconds();
    return seconds > 0 && nowNs - hold.timestampNs() >= TimeUnit.SECONDS.toNanos(seconds);
  }

  /** Whether a listed transfer is a hold. */
  public boolean isHold(ForeignTransfer listed) {
    return listed.code() == Code.HOLD
        && ledger
            .findAllStored(List.of(listed.id()))
            .get(0)
            .filter(row -> row.phase().type() == Phase.Type.HOLD)
            .isPresent();
  }

  /**
   * Requests the reversal of a credit, or that it stays. A second person approves it.
   *
   * @throws TallystickException {@code credit_not_found} (NOT_FOUND)
   */
  public PaymentOutcome resolve(PublicId id, boolean keeps, String who) {
    Optional<ForeignTransfer> credit =
        unbacked().stream().filter(one -> one.id().equals(id)).findFirst();
    if (credit.isEmpty()) {
      if (ledger.find(CreditResolved.id(id)).isPresent()) {
        return PaymentOutcome.DONE_BEFORE;
      }
      throw CardError.CREDIT_NOT_FOUND.error(
          id.toReference() + " is no unbacked credit: ./tallystick cards posting check lists them");
    }
    ResolutionRows rows = new ResolutionRows(credit.get(), isHold(credit.get()), keeps);
    rows.debtAccount().ifPresent(account -> ledger.open(List.of(account)));
    List<RowResult> results =
        new ChainAttempts(ledger).request(attempt -> rows.chain(who, attempt));
    if (results.get(0).isWaiting()) {
      return PaymentOutcome.WAITING;
    }
    Answers.allSettled(results);
    return results.get(0).isCreated() ? PaymentOutcome.DONE : PaymentOutcome.DONE_BEFORE;
  }
}

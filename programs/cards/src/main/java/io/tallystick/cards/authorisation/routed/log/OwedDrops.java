package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.route.OwedDropped;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.treasury.Treasury;
import java.util.List;
import java.util.Optional;

/** Lets two people drop messages that an issuer will never acknowledge. Safe to repeat. */
public final class OwedDrops {
  private final Ledger ledger;

  /** A drop, and the number of messages that it concerns now. */
  public record Requested(int messages, PaymentOutcome outcome) {}

  public OwedDrops(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The requests for an issuer that wait for approval. */
  public List<OwedDropped> waiting(String issuer) {
    return ledger.awaitingApproval().stream()
        .flatMap(row -> OwedDropped.read(row).stream())
        .filter(drop -> drop.issuer().equals(issuer))
        .toList();
  }

  /**
   * Requests the drop of those messages that are owed now; later ones are never included.
   *
   * @return empty if no such message is owed
   */
  public Optional<Requested> request(OwedDropped wanted) {
    List<OwedMessages.Owed> all = new OwedReader(ledger).read().all();
    List<OwedMessages.Owed> chosen = included(wanted, all);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    for (OwedDropped earlier : waiting(wanted.issuer())) {
      List<OwedMessages.Owed> requested = included(earlier, all);
      // Messages keep arriving, so each repeat of the command would open another request.
      if (earlier.networkId() == wanted.networkId()
          && !requested.isEmpty()
          && requested.size() <= chosen.size()) {
        return Optional.of(new Requested(requested.size(), PaymentOutcome.WAITING));
      }
    }
    OwedDropped drop =
        new OwedDropped(
            wanted.issuer(),
            chosen.get(chosen.size() - 1).since(),
            wanted.networkId(),
            wanted.who());
    long reversals = chosen.stream().filter(owed -> owed.message().isReversal()).count();
    Evidence evidence =
        Evidence.NONE.and(
            "Reversals: " + reversals + ". Advices: " + (chosen.size() - reversals) + '.');
    Treasury.Booking booking =
        new Treasury.Booking(
            drop::posting,
            () ->
                ClearingError.REQUEST_WAITING.error(
                    "another request for "
                        + drop.issuer()
                        + " waits: approve or decline that one first"),
            Answers::refused);
    return Optional.of(
        new Requested(
            chosen.size(), FourEyes.request(ledger, booking, evidence, row -> List.of())));
  }

  private static List<OwedMessages.Owed> included(OwedDropped drop, List<OwedMessages.Owed> all) {
    return all.stream().filter(owed -> drop.includes(owed.message(), owed.sinceNs())).toList();
  }
}

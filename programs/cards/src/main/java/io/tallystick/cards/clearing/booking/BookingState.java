package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;

/**
 * The state of a {@link Booking}. Each transition is a pure method of the state that it leaves.
 *
 * <pre>
 * Clearable             → Exempt, NeedsApproval, Cleared, Rejected
 * Exempt, NeedsApproval → DecidedBefore, Cleared, Rejected
 * DecidedBefore         → Clearable, Exempt, Rejected
 * </pre>
 *
 * <p>A refused chain leaves a record in its open state, with another attempt or {@link CardSide}.
 */
sealed interface BookingState {
  /** The record requires a further chain. */
  sealed interface Open extends BookingState {
    /** Numbers the ids of principal and interchange, from 0. Refusals have burnt earlier ones. */
    int attempt();

    CardSide card();

    /** The same state with another attempt and card side. */
    Open with(int attempt, CardSide card);

    default Open withAttempt(int attempt) {
      return with(attempt, card());
    }

    default Open withCard(CardSide card) {
      return with(attempt(), card);
    }

    default DecidedBefore lineTaken() {
      Checks.that(!(this instanceof Clearable), "a clearable record does not use its line's id");
      return new DecidedBefore(attempt(), card());
    }

    default Cleared cleared(Principal principal, RecordMatched note) {
      Optional<SaleExempted> exemption =
          this instanceof Exempt exempt ? Optional.of(exempt.exemption()) : Optional.empty();
      return new Cleared(principal, card().mode(), note, exemption, List.of());
    }

    default Rejected rejected(Rejection reason) {
      return new Rejected(reason);
    }
  }

  /** Clears without a condition. Every record begins here. */
  record Clearable(int attempt, CardSide card) implements Open {
    @Override
    public Clearable with(int attempt, CardSide card) {
      return new Clearable(attempt, card);
    }

    Exempt exempt(SaleExempted exemption) {
      return new Exempt(attempt, card, exemption);
    }

    NeedsApproval unlessApproved(Rejection rejection) {
      return new NeedsApproval(attempt, card, rejection, Optional.empty());
    }

    NeedsApproval referred(Rejection rejection, Posting referral) {
      return new NeedsApproval(attempt, card, rejection, Optional.of(referral));
    }
  }

  /** A sale that clears without an approval, although one of its parties is suspended. */
  record Exempt(int attempt, CardSide card, SaleExempted exemption) implements Open {
    @Override
    public Exempt with(int attempt, CardSide card) {
      return new Exempt(attempt, card, exemption);
    }
  }

  /**
   * A sale that clears only if it presents an approval.
   *
   * @param rejection applies otherwise
   * @param referral stored with that rejection if two people can admit the sale
   */
  record NeedsApproval(int attempt, CardSide card, Rejection rejection, Optional<Posting> referral)
      implements Open {
    public NeedsApproval {
      // The ledger would not check a hold on which a rejection rests.
      Checks.that(!(card instanceof CardSide.KnownHold), "only a history shows an approval");
    }

    @Override
    public NeedsApproval with(int attempt, CardSide card) {
      return new NeedsApproval(attempt, card, rejection, referral);
    }

    NeedsApproval referralTaken() {
      Checks.that(referral.isPresent(), "a sale without a referral has none refused");
      return new NeedsApproval(attempt, card, rejection, Optional.empty());
    }
  }

  /** Another run of the file has stored a decision under the line's id. It has yet to be read. */
  record DecidedBefore(int attempt, CardSide card) implements BookingState {
    /** The sale has cleared. Its chain is sent again, which returns the principal's timestamp. */
    Open accepted(Optional<SaleExempted> exemption) {
      Clearable sale = new Clearable(attempt, card);
      return exemption.isPresent() ? sale.exempt(exemption.get()) : sale;
    }

    Rejected rejected(Rejection stored) {
      return new Rejected(stored);
    }
  }

  /**
   * The record is on the ledger.
   *
   * @param openCases of a refund: the latest step of each case of its sale that was open when it
   *     cleared
   */
  record Cleared(
      Principal principal,
      CardSide.Mode mode,
      RecordMatched note,
      Optional<SaleExempted> exemption,
      List<DisputeStep> openCases)
      implements BookingState {
    public Cleared {
      openCases = List.copyOf(openCases);
    }

    /** A repeat reports the match that its first run stored. */
    Cleared withStoredNote(RecordMatched stored) {
      Checks.that(principal.isRepeat(), "only a repeat has an earlier match");
      return new Cleared(principal, mode, stored, exemption, openCases);
    }

    Cleared withOpenCases(List<DisputeStep> steps) {
      return new Cleared(principal, mode, note, exemption, steps);
    }
  }

  record Rejected(Rejection rejection) implements BookingState {}

  /**
   * The first transfer of a record that has cleared.
   *
   * @param timestampNs in nanoseconds since 1970
   * @param isRepeat whether an earlier run of the file has booked it
   */
  record Principal(Id id, long timestampNs, boolean isRepeat) {}
}

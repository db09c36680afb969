package io.tallystick.cards.clearing.dispute;

import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * A case after one of its steps.
 *
 * @param bookedNs when the step settled, in nanoseconds since 1970; the next stage's days run from
 *     its date in UTC
 */
public record CaseState(DisputeStep step, long bookedNs) {
  /** Parses the transfer that numbers a step. */
  public static CaseState of(Settled numbered) {
    return new CaseState(DisputeStep.of(numbered), numbered.timestampNs());
  }

  public Instant booked() {
    return Instant.ofEpochSecond(0, bookedNs);
  }

  /** The date by which deadlines count. */
  public static LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }

  /** The last day for the next stage; empty if no member can send one. */
  public Optional<LocalDate> lastDay() {
    return step.days() == DisputeStep.NO_DEADLINE
        ? Optional.empty()
        : Optional.of(day(booked()).plusDays(step.days()));
  }

  /** Whether the network has to decide. */
  public boolean isInArbitration() {
    return step.stage() == Stage.ARBITRATION;
  }

  /** Whether a further step is possible on a day. */
  public boolean isOpen(LocalDate day) {
    return isInArbitration() || lastDay().filter(last -> !day.isAfter(last)).isPresent();
  }

  /** Minor units that the issuer keeps, whatever follows after a day. */
  long finallyWithIssuer(LocalDate day) {
    // From the representment on, the contested part is with the acquirer.
    return step.stage() == Stage.CHARGEBACK && isOpen(day) ? 0 : step.withIssuer();
  }

  /** The member that sends the next stage, or the network. */
  public String waitsFor() {
    return switch (step.stage()) {
      case CHARGEBACK -> step.acquirer();
      case REPRESENTMENT, PRE_ARBITRATION -> step.issuer();
      case ARBITRATION, ACCEPTANCE, DECISION -> MemberName.NETWORK;
    };
  }
}

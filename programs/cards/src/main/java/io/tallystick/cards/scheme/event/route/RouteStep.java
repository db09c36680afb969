package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * A numbered step of a routed authorisation. Its id depends only on the key and the number, so of
 * two writers that have read the same steps, one fails and reads again.
 *
 * @param number from 0
 * @param reserved minor units on hold after it. If that changes, its chain replaces the hold
 * @param isExpired whether the hold had ended without a step
 * @param owes whether its chain has a {@link MessageOwed}
 */
public record RouteStep(
    RouteKey key, int number, long reserved, boolean isExpired, boolean owes, Change change)
    implements Event {
  private static final String WORD = "route";

  public static Optional<RouteStep> read(TransferRow row) {
    return Fields.read(
        row,
        WORD,
        in ->
            new RouteStep(
                new RouteKey(in.text(), in.text(), row.data().data64()),
                in.count(),
                in.amount(),
                in.flag(),
                in.flag(),
                readChange(in)));
  }

  private static Change readChange(Fields in) {
    return switch (in.text()) {
      case "received" -> Change.Received.read(in);
      case "decided" ->
          new Change.Decided(
              in.count(),
              in.constant(Change.Outcome.class),
              in.text(2),
              in.text(6),
              in.amount(),
              in.signed(),
              in.optionalText(Change.Decided.RESULT_LENGTH_MAX));
      case "copied" ->
          new Change.Copied(in.count(), in.constant(CopyRecorded.Step.class), in.signed());
      case "approved_late" -> new Change.ApprovedLate(in.count());
      case "reversed" -> new Change.Reversed(in.count(), in.amount(), in.text(), Details.read(in));
      case "presented" -> new Change.Presented(in.amount(), in.flag());
      case "released" -> new Change.Released(in.text());
      case "redirected" -> new Change.Redirected(Long.parseLong(in.text(), Character.MAX_RADIX));
      case "blocked" -> new Change.Blocked(in.flag());
      default -> throw new NoSuchElementException("unknown change");
    };
  }

  public Posting posting() {
    UserData data = new UserData(RouteKey.tag(key.token()), key.networkId(), 0);
    return RouteAccounts.mark(RouteAccounts.STEPS, key.stepId(number), data, this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(
        WORD, key.token(), key.acquirer(), number, reserved, isExpired, owes, change.fields());
  }

  @Override
  public String text() {
    return change.text();
  }
}

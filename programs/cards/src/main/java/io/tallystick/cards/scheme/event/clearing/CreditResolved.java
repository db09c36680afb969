package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two people reverse a credit that the audit has found, or keep it.
 *
 * @param code of the request for approval, or of one of the rows that reverse the credit
 * @param credit its reference, as commands show it
 * @param who only in the request for approval
 */
public record CreditResolved(int code, String credit, boolean keeps, Optional<String> who)
    implements Event {
  private static final Pattern NOTE =
      Pattern.compile("(?s)unbacked credit (\\S+) (kept|reversed)(?: by (.*))?");
  private static final Set<Integer> CODES =
      Set.of(
          Code.CONTROL,
          Code.HOLD,
          Code.CREDIT,
          Code.CHARGE,
          Code.CORRECTION,
          Code.REPAYMENT,
          Codes.BANK_DEBT);

  /** Taken by either decision, so that only one of them settles. */
  public static Id id(PublicId credit) {
    return new Ids().of("resolved/" + credit);
  }

  public static Optional<CreditResolved> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (!CODES.contains(row.code()) || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new CreditResolved(
            row.code(),
            parts.group(1),
            parts.group(2).equals("kept"),
            Optional.ofNullable(parts.group(3))));
  }

  @Override
  public String note() {
    return "unbacked credit "
        + credit
        + (keeps ? " kept" : " reversed")
        + who.map(name -> " by " + name).orElse("");
  }

  @Override
  public String text() {
    if (who.isEmpty()) {
      return "Part of the reversal of the unbacked credit " + credit + '.';
    }
    String effect =
        keeps
            ? "Keeps the unbacked credit "
                + credit
                + ": the money stays, and the audit no longer reports it."
            : "Reverses the unbacked credit " + credit + ". What was spent of it becomes a debt.";
    return effect + " Requested by " + who.get() + '.';
  }
}

package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member pays the network a fee on the totals of a file.
 *
 * @param rule the fee's name in the table of scheme fees
 * @param base minor units of the records that it applies to; releases up to 0.8 stored none
 */
public record SchemeFeeCharged(String rule, OptionalLong base) implements Event {
  private static final Pattern NOTE =
      Pattern.compile("(?s)(?:base ([0-9]{1,19}) )?scheme fee (.*)");

  public static Optional<SchemeFeeCharged> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.SCHEME_FEE || !parts.matches()) {
      return Optional.empty();
    }
    OptionalLong base =
        parts.group(1) == null
            ? OptionalLong.empty()
            : OptionalLong.of(Long.parseUnsignedLong(parts.group(1)));
    return Optional.of(new SchemeFeeCharged(parts.group(2), base));
  }

  /**
   * @param attempt from 0; a refusal may use up an id
   */
  public Posting posting(String file, Movement toNetwork, int attempt, Ids ids) {
    String payer = Accounts.memberOf(toNetwork.debit());
    return Posting.of(
            ids.schemeFee(file, rule, payer, toNetwork.ledger(), attempt), code(), toNetwork)
        .with(note());
  }

  @Override
  public int code() {
    return Code.SCHEME_FEE;
  }

  @Override
  public String note() {
    return (base.isPresent() ? "base " + base.getAsLong() + ' ' : "") + "scheme fee " + rule;
  }

  @Override
  public String text() {
    return "The scheme fee \"" + rule + "\" on the records of a file.";
  }
}

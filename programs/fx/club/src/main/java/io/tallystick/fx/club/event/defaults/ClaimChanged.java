package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;

/** A member's claim after a loss share, a recovery or a write-off. */
public record ClaimChanged(Claim claim) implements Event {
  static final String WORD = "claim";

  static ClaimChanged parse(String[] words) {
    return new ClaimChanged(
        new Claim(
            words[1],
            words[2],
            words[3],
            Long.parseLong(words[4]),
            Long.parseLong(words[5]),
            Long.parseLong(words[6])));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return WORD
        + ' '
        + claim.defaulter()
        + ' '
        + claim.currency()
        + ' '
        + claim.member()
        + ' '
        + claim.share()
        + ' '
        + claim.recovered()
        + ' '
        + claim.writtenOff();
  }

  @Override
  public String text() {
    return "%s bears %d minor units of %s of the loss from %s, of which %d are recovered and %d written off."
        .formatted(
            claim.member(),
            claim.share(),
            claim.currency(),
            claim.defaulter(),
            claim.recovered(),
            claim.writtenOff());
  }
}

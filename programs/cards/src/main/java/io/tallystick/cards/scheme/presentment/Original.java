package io.tallystick.cards.scheme.presentment;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.Payer;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;

/**
 * Transfers of an earlier record.
 *
 * @param principal its first leg
 * @param interchange its second leg
 */
public record Original(Settled principal, Settled interchange) {
  /**
   * Whether a file may reverse it: it settled before the file was accepted, or belongs to the file
   * itself. Later records are excluded, so that a repeated file has the same result.
   */
  public boolean isKnownTo(TakenFile file) {
    return principal.timestampNs() < file.takenNs() || principal.data().data128().equals(file.id());
  }

  public String acquirer() {
    return member(Payer.ACQUIRER);
  }

  public String issuer() {
    return member(Payer.ISSUER);
  }

  private String member(Payer role) {
    Movement moved = principal.movement();
    boolean paid = kind().payer() == role;
    return Accounts.memberOf(paid ? moved.debit() : moved.credit());
  }

  public RecordLine line() {
    return RecordCleared.of(principal).line();
  }

  /** The token of its card. */
  public String token() {
    return line().field(Field.CARD);
  }

  public Kind kind() {
    return Kind.ofCode(principal.code()).orElseThrow();
  }

  /** Whether a reversal has the same kind, amount and currency. */
  public boolean isOf(Presentment reversal) {
    Movement moved = principal.movement();
    return kind() == reversal.kind()
        && moved.amount() == reversal.amount()
        && moved.ledger().equals(reversal.currency());
  }
}

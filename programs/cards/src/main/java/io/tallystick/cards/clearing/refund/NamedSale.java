package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.event.clearing.RefundsTotalled;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Optional;

/** What a refund names in {@code original arn}. The sale may be older than the scheme. */
public record NamedSale(String acquirer, String currency, String arn) {
  /** The sale that a refund names, if any. */
  public static Optional<NamedSale> by(RecordTransfers refund) {
    Presentment record = refund.presentment();
    return named(refund.acquirer(), record.currency(), record.originalArn());
  }

  /** The same for the principal of a cleared refund. */
  public static Optional<NamedSale> by(Settled refund) {
    return named(
        Accounts.memberOf(refund.movement().debit()),
        refund.movement().ledger(),
        RecordCleared.of(refund).line().field(Field.ORIGINAL_ARN));
  }

  private static Optional<NamedSale> named(String acquirer, String currency, String arn) {
    return arn.isEmpty() ? Optional.empty() : Optional.of(new NamedSale(acquirer, currency, arn));
  }

  /** A cleared sale as its refunds name it. */
  public static NamedSale of(String arn, Original sale) {
    return new NamedSale(sale.acquirer(), sale.principal().movement().ledger(), arn);
  }

  /** The id of its number-th {@link RefundTotal}, from 1. */
  public Id totalId(int number, Ids ids) {
    return RefundsTotalled.id(acquirer, currency, arn, number, ids);
  }
}

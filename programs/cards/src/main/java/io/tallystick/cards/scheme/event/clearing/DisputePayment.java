package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Money that a {@link DisputeStep} moves: its amount, its interchange or its fee.
 *
 * @param code that of the record's stage for the amount
 */
public record DisputePayment(int code, DisputeRecord record) implements Event {
  private static final Pattern DECISION = Pattern.compile("(?s)for (\\S+) by (.*)");

  /** The payment of a record's amount, which is 0 for most stages. */
  public DisputePayment(DisputeRecord record) {
    this(codeOf(record.stage()), record);
  }

  /** The field {@code text} in the record of a decision. */
  public static String decidedFor(String winner, String who) {
    return "for " + winner + " by " + who.replace('|', '/');
  }

  private static int codeOf(Stage stage) {
    return switch (stage) {
      case CHARGEBACK -> Code.CHARGEBACK;
      case REPRESENTMENT -> Code.REPRESENTMENT;
      case PRE_ARBITRATION -> Code.PRE_ARBITRATION;
      case ARBITRATION, DECISION -> Code.ARBITRATION;
      case ACCEPTANCE -> Code.ACCEPTANCE;
    };
  }

  public static Optional<DisputePayment> read(TransferRow row) {
    return switch (row.code()) {
      case Code.CHARGEBACK,
          Code.REPRESENTMENT,
          Code.PRE_ARBITRATION,
          Code.ARBITRATION,
          Code.ACCEPTANCE,
          Code.DISPUTE_INTERCHANGE,
          Code.DISPUTE_FEE ->
          DisputeRecord.parse(row.note(), 0).map(record -> new DisputePayment(row.code(), record));
      default -> Optional.empty();
    };
  }

  public Id id(DisputeStep step, Ids ids) {
    String part =
        switch (code) {
          case Code.DISPUTE_INTERCHANGE -> "/interchange";
          case Code.DISPUTE_FEE -> "/fee";
          default -> "";
        };
    return ids.of(step.key() + part, step.attempt());
  }

  @Override
  public String note() {
    return record.note();
  }

  @Override
  public String text() {
    Matcher decision = DECISION.matcher(record.text());
    if (code == Code.ARBITRATION && record.stage() == Stage.DECISION && decision.matches()) {
      return "Decides the arbitration over %s for %s. Requested by %s."
          .formatted(
              Amounts.text(record.amount(), record.currency()),
              decision.group(1),
              decision.group(2));
    }
    String what =
        switch (code) {
          case Code.DISPUTE_INTERCHANGE -> "The interchange that moves with";
          case Code.DISPUTE_FEE -> "The network's fee for";
          default -> "The amount that moves with";
        };
    return "%s the %s in case %s.".formatted(what, record.stage().wireName(), record.caseName());
  }
}

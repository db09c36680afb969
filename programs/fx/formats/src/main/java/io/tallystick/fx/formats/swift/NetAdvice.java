package io.tallystick.fx.formats.swift;

import io.tallystick.fx.trades.currency.Scales;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/**
 * The net positions that one bank advises to another for a value date.
 *
 * <p>An MT370 has one currency. So an advice is written as one message for each position, and an
 * advice that was read has one position.
 *
 * @param reference the sender's reference of the first message, of at most 16 characters
 * @param relatedReference the advice that is amended or cancelled; empty for a new one
 * @param positions in different currencies. An amendment or a cancellation lists them in the order
 *     of the advice that it names
 */
public record NetAdvice(
    String reference,
    String relatedReference,
    Function function,
    String senderBic,
    String receiverBic,
    LocalDate valueDate,
    List<Position> positions) {
  public NetAdvice {
    positions = List.copyOf(positions);
  }

  /** A received advice, with the desk's currencies in place of Swift's codes. */
  public NetAdvice inCurrenciesOf(Scales scales) {
    return new NetAdvice(
        reference,
        relatedReference,
        function,
        senderBic,
        receiverBic,
        valueDate,
        positions.stream()
            .map(
                one ->
                    new Position(
                        scales.meantBy(one.currency),
                        one.amount,
                        one.trades,
                        one.payee,
                        one.netting))
            .toList());
  }

  /** Field 23G. An amendment replaces the advice that it names. */
  public enum Function {
    NEW("NEWM"),
    AMEND("AMND"),
    CANCEL("CANC");

    final String code;

    Function(String code) {
      this.code = code;
    }
  }

  /**
   * @param amount in whole units: positive if the sender receives it, negative if the sender pays
   * @param trades how many trades were netted; 0 if the message does not say
   * @param payee where the receiving bank is paid. The reader leaves it empty, because a
   *     counterparty's message never decides where the desk pays
   * @param netting field 20C::NETT; empty if a message has no valid one
   */
  public record Position(
      String currency, BigDecimal amount, int trades, Party payee, String netting) {
    /** A position to write. Its field 20C::NETT is the reference of its advice. */
    public Position(String currency, BigDecimal amount, int trades, Party payee) {
      this(currency, amount, trades, payee, "");
    }
  }
}

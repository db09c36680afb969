package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.event.cardholder.Amounts;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.protocol.Id;
import java.util.List;

/**
 * What is stored of an acquirer's request or advice: enough to recognise a repeat, and to write an
 * advice or a reversal for the issuer.
 *
 * @param id that of its {@code MessageKey}
 * @param amount minor units
 * @param authorisationCode of an advice
 * @param response element 39 of an advice; may be empty
 */
public record RoutedMessage(
    Id id,
    MessageType type,
    String issuer,
    Kind kind,
    long amount,
    String currency,
    String authorisationCode,
    String response,
    Origin origin,
    PointOfSale pointOfSale) {
  /** Elements 32, 11, 7 and 37, as the acquirer sent them. */
  public record Origin(String bin, String stan, String transmitted, String rrn) {}

  /** Elements 3, 12, 13, 18, 22, 41, 42 and 43. */
  public record PointOfSale(
      String processingCode,
      String localTime,
      String localDate,
      String mcc,
      String entryMode,
      String terminal,
      String merchant,
      String name) {}

  static RoutedMessage read(Fields in) {
    return new RoutedMessage(
        in.id(),
        in.constant(MessageType.class),
        in.text(),
        in.constant(Kind.class),
        in.amount(),
        in.currency(),
        in.text(6),
        in.text(2),
        new Origin(in.digits(11), in.digits(6), in.text(10), in.text(12)),
        new PointOfSale(
            in.text(6),
            in.text(6),
            in.text(4),
            in.text(4),
            in.text(3),
            in.text(8),
            in.text(15),
            in.text(40)));
  }

  List<Object> fields() {
    PointOfSale at = pointOfSale;
    return List.of(
        List.<Object>of(id, type, issuer, kind, amount, currency, authorisationCode, response),
        List.of(origin.bin, origin.stan, origin.transmitted, origin.rrn),
        List.of(at.processingCode, at.localTime, at.localDate, at.mcc, at.entryMode),
        List.of(at.terminal, at.merchant, at.name));
  }

  /** Whether element 3 marks a credit that the issuer pays out without waiting for clearing. */
  public static boolean isOriginalCredit(String processingCode) {
    return processingCode.startsWith("26") || processingCode.startsWith("28");
  }

  /** Whether it is the request for such a credit. */
  public boolean isOriginalCredit() {
    return type == MessageType.CHECK && isOriginalCredit(pointOfSale.processingCode);
  }

  /** An amount in its currency, for people. */
  public String money(long minorUnits) {
    return Amounts.text(minorUnits, currency);
  }

  public String text() {
    String what =
        switch (type) {
          case REQUEST -> "Authorisation request for ";
          case PARTIAL -> "Authorisation request for up to ";
          case CHECK -> {
            if (isOriginalCredit()) {
              yield "Original credit of ";
            }
            yield kind.isDebit() ? "Card check for " : "Refund request for ";
          }
          case INCREMENT -> "Increment of ";
          case ADVICE -> "Advice of ";
          case DECLINE_ADVICE -> "Advice of a decline of ";
          case REVERSAL, REVERSAL_ADVICE -> "Reversal to a total of ";
        };
    return what + money(amount) + ", RRN " + origin.rrn.strip();
  }
}

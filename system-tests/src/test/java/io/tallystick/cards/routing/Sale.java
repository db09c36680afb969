package io.tallystick.cards.routing;

import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.traffic.card.TestCard;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** A sale as its acquirer knows it, from the responses alone. Amounts are minor units. */
final class Sale {
  /** A private element. Every message has the security code in it. */
  static final int SECURITY_ELEMENT = 126;

  /** Long enough that no file contains it by chance. */
  static final String SECURITY_CODE = "7391046283557190";

  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  final Bank acquirer;
  final Bank issuer;
  final int stan;
  final long amount;
  String code = "";
  String networkId = "";
  long authorised;

  private final Instant time = Instant.now();

  Sale(Bank acquirer, Bank issuer, int stan, long amount) {
    this.acquirer = acquirer;
    this.issuer = issuer;
    this.stan = stan;
    this.amount = amount;
  }

  /** Both acquirers use the same cards, trace numbers, RRNs and terminal. */
  private TestCard card() {
    return TestCard.withCheckDigit(
        issuer.cardPrefix() + MessageDraft.digits(stan % 1_000, 3), "EUR", YearMonth.of(2049, 12));
  }

  MessageDraft message(int type, int ownStan, long ownAmount) {
    String local = LOCAL.format(time);
    return new MessageDraft(type)
        .set(Elements.CARD_NUMBER, card().number())
        .set(Elements.PROCESSING_CODE, 0)
        .set(Elements.AMOUNT, ownAmount)
        .sentAt(time)
        .set(Elements.STAN, ownStan)
        .set(Elements.LOCAL_TIME, local.substring(4))
        .set(Elements.LOCAL_DATE, local.substring(0, 4))
        .set(Elements.MCC, "5411")
        .set(Elements.ENTRY_MODE, "051")
        .set(Elements.ACQUIRER, acquirer.bin)
        .set(Elements.TRACK_2, card().number() + '=' + card().expiryDigits() + "201")
        .set(Elements.RRN, stan)
        .set(Elements.TERMINAL, "T-1")
        .set(Elements.MERCHANT, "M-1")
        .set(Elements.MERCHANT_NAME, "Corner shop")
        .set(Elements.PRIVATE_DATA, "PA")
        .set(SECURITY_ELEMENT, SECURITY_CODE)
        .set(Elements.CURRENCY, 978)
        .set(Elements.CHIP_DATA, "5A08" + card().number());
  }

  MessageDraft reversal(int ownStan, long remaining) {
    return message(420, ownStan, amount)
        .set(
            Elements.ORIGINAL,
            "0100" + MessageDraft.digits(stan, 6) + LOCAL.format(time) + "0".repeat(22))
        .set(Elements.REPLACEMENT_AMOUNTS, MessageDraft.digits(remaining, 12) + "0".repeat(30));
  }

  /** Records the response to its request, or to an increment. */
  void answered(ReceivedMessage response) {
    code = response.text(Elements.RESPONSE_CODE);
    if (code.equals("00") || code.equals("10")) {
      networkId = response.text(Elements.NETWORK_ID);
      authorised += response.number(Elements.AMOUNT);
    }
  }

  RecordDraft presentment() {
    LocalDate day = LocalDate.ofInstant(time, ZoneOffset.UTC);
    return new RecordDraft()
        .set(Field.ARN, Arn.of(acquirer.bin, day, stan))
        .set(Field.KIND, "sale")
        .set(Field.CARD, card().number())
        .set(Field.AMOUNT, Long.toString(authorised))
        .set(Field.CURRENCY, "EUR")
        .set(Field.DATE, day.toString())
        .set(Field.MCC, "5411")
        .set(Field.TERMINAL, "T-1")
        .set(Field.NAME, "Corner shop")
        .set(Field.COUNTRY, "AT")
        .set(Field.ENTRY, "chip")
        .set(Field.NETWORK_ID, networkId);
  }
}

package io.tallystick.fx.week;

import java.time.LocalDate;

/**
 * A payment between bank A and a counterparty.
 *
 * @param amount minor units, positive if A receives them
 * @param reference the one that reaches the payee
 */
record Payment(String bank, Currency currency, LocalDate date, long amount, String reference) {
  /** Reads our pacs.009. */
  static Payment ofOrder(String xml) {
    return new Payment(
        Swift.find(xml, "<Cdtr>.*?<BICFI>(.)"),
        Currency.valueOf(Swift.find(xml, "<IntrBkSttlmAmt Ccy=\"(\\w+)")),
        LocalDate.parse(Swift.find(xml, "<IntrBkSttlmDt>([^<]+)")),
        -Long.parseLong(Swift.find(xml, "<IntrBkSttlmAmt [^>]+>([^<]+)").replace(".", "")),
        Swift.find(xml, "<EndToEndId>([^<]+)"));
  }

  Payment plus(long more) {
    return new Payment(bank, currency, date, amount + more, reference);
  }

  Payment on(LocalDate day) {
    return new Payment(bank, currency, day, amount, reference);
  }

  Payment quoting(String other) {
    return new Payment(bank, currency, date, amount, other);
  }
}

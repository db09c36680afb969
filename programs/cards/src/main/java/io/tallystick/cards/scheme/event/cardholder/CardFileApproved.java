package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two people approve the fundings and withdrawals of a card file.
 *
 * @param digest of the file's rows
 * @param totals in the order of their currencies
 * @param hasMore whether the file has further currencies, whose totals are not stated
 */
public record CardFileApproved(Id digest, List<Total> totals, boolean hasMore, String who)
    implements Event {
  /** Totals beyond this number of currencies would not fit into the note. */
  private static final int TOTALS_MAX = 10;

  private static final String MORE = "; and more";
  private static final Pattern TOTAL =
      Pattern.compile(
          "([A-Z]{3}) " + Amounts.PATTERN + " funded, " + Amounts.PATTERN + " withdrawn");
  private static final Pattern NOTE =
      Pattern.compile("(?s)card file [0-9a-f]+: (.*?)(" + MORE + ")? by (.*)");

  /** The sums of one currency, in minor units. */
  public record Total(String currency, long funded, long withdrawn) {
    public Total plus(Total other) {
      return new Total(currency, funded + other.funded, withdrawn + other.withdrawn);
    }
  }

  public static Optional<CardFileApproved> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.CARD_LOAD || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new CardFileApproved(
            row.data().data128(),
            parseTotals(parts.group(1)),
            parts.group(2) != null,
            parts.group(3)));
  }

  private static List<Total> parseTotals(String text) {
    return TOTAL
        .matcher(text)
        .results()
        .map(
            one ->
                new Total(one.group(1), Amounts.parse(one.group(2)), Amounts.parse(one.group(3))))
        .toList();
  }

  /** States as many of a file's totals as fit. */
  public static CardFileApproved of(Id digest, Collection<Total> all, String who) {
    return new CardFileApproved(
        digest, all.stream().limit(TOTALS_MAX).toList(), all.size() > TOTALS_MAX, who);
  }

  public static Id id(Id digest, Ids ids) {
    return ids.of("control/card-file/" + KeyedIds.hex(digest));
  }

  @Override
  public int code() {
    return Code.CARD_LOAD;
  }

  @Override
  public String note() {
    StringJoiner stated = new StringJoiner("; ", "", hasMore ? MORE : "");
    for (Total total : totals) {
      String currency = total.currency();
      stated.add(
          "%s %s funded, %s withdrawn"
              .formatted(
                  currency,
                  Money.format(total.funded(), currency),
                  Money.format(total.withdrawn(), currency)));
    }
    return "card file " + KeyedIds.hex(digest) + ": " + stated + " by " + who;
  }

  @Override
  public String text() {
    StringJoiner stated =
        new StringJoiner("; ", "", hasMore ? "; and any amount in further currencies" : "");
    for (Total total : totals) {
      stated.add(
          "adds %s to cards and withdraws %s"
              .formatted(
                  Amounts.text(total.funded(), total.currency()),
                  Amounts.text(total.withdrawn(), total.currency())));
    }
    return "Card file %s, imported by %s, %s".formatted(KeyedIds.hex(digest), who, stated);
  }
}

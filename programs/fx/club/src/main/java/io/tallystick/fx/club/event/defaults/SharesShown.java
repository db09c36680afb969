package io.tallystick.fx.club.event.defaults;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.currency.AmountText;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The members' shares of a loss as the second person approves them, such as {@code shares in HKD: A
 * 36.00 B 18.00}. A long list takes several events.
 *
 * @param shares whole units by member
 */
public record SharesShown(String currency, SortedMap<String, BigDecimal> shares) implements Event {
  private static final Ids IDS = new Ids();
  private static final String PREFIX = "shares in ";

  public static SharesShown of(TransferRow row) {
    String[] parts = row.note().split(": ", 2);
    String[] words = parts[1].split(" ");
    SortedMap<String, BigDecimal> shares = new TreeMap<>();
    for (int at = 0; at < words.length; at += 2) {
      shares.put(words[at], new BigDecimal(words[at + 1]));
    }
    return new SharesShown(parts[0].substring(PREFIX.length()), shares);
  }

  /** The id of a part of an order's list, from 0. */
  public static Id id(LossSharingOrdered order, int part) {
    return IDS.of("default/shares/" + part + '/' + order.key());
  }

  /** The parts of the note with any shares, for a dialog's terms. */
  public static String[] notePattern(String currency) {
    return new String[] {heading(currency) + ' ', ""};
  }

  /** As many rows as the list needs. */
  public List<Posting> postings(LossSharingOrdered order) {
    List<Posting> rows = new ArrayList<>();
    for (String note : NoteText.ofWords(heading(currency), items())) {
      rows.add(
          Posting.of(id(order, rows.size()), code(), Accounts.none())
              .with(new UserData(IDS.digest(note), 0, 0))
              .with(note));
    }
    return rows;
  }

  @Override
  public int code() {
    return Code.SHARES_SHOWN;
  }

  @Override
  public String note() {
    return heading(currency) + ' ' + String.join(" ", items());
  }

  @Override
  public String text() {
    return shares.entrySet().stream()
        .map(one -> one.getKey() + " bears up to " + AmountText.of(one.getValue(), currency))
        .collect(Collectors.joining(", ", "", "."));
  }

  private static String heading(String currency) {
    return PREFIX + currency + ':';
  }

  private List<String> items() {
    return shares.entrySet().stream()
        .map(one -> one.getKey() + ' ' + one.getValue().toPlainString())
        .toList();
  }
}

package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.SettlementBook;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.tables.RowsInUse;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Replays the book of defaults from the desk's history. */
public final class DefaultHistory implements SettlementBook {
  private final DefaultBook book = new DefaultBook();

  public static DefaultBook bookOf(History history) {
    return history.settlementBook(DefaultHistory.class).book;
  }

  @Override
  public String word() {
    return "default";
  }

  @Override
  public void apply(Settled row) {
    if (row.code() == Code.DEFAULT_ORDER || row.code() == Code.DEFAULT_RECORD) {
      book.take(DefaultEvents.ofBook(row));
    }
  }

  @Override
  public void closed(LocalDate valueDate) {
    book.closed(valueDate);
  }

  @Override
  public Stream<String> lines() {
    return book.events().stream().map(Event::note);
  }

  @Override
  public void restore(String line) {
    book.take(DefaultEvents.parse(line));
  }

  @Override
  public void requireRows(BiPredicate<String, String> isListed) {
    for (Claim claim : book.claims()) {
      if (claim.outstanding() > 0
          && isListed.test(claim.defaulter(), claim.currency())
          && !isListed.test(claim.member(), claim.currency())) {
        throw RowsInUse.needed(
            claim.member(), "it may recover its share of the loss from " + claim.defaulter());
      }
    }
  }
}

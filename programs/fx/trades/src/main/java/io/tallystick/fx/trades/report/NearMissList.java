package io.tallystick.fx.trades.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.fx.trades.book.Difference;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.options.JsonText;
import io.tallystick.program.cli.Listing;
import java.util.List;
import java.util.stream.Collectors;

/** Formats near misses with the fields that differ. */
public final class NearMissList {
  private final TradeBook book;
  private final Amounts amounts;

  public NearMissList(TradeBook book, Scales scales) {
    this.book = book;
    this.amounts = new Amounts(scales);
  }

  /** Such as {@code A/1 and B/9: quote_amount is 110.00 here and 110.01 there}. */
  public String text(NearMiss miss) {
    return miss.ours() + " and " + miss.theirs() + ": " + differences(miss);
  }

  /** Such as {@code quote_amount is 110.00 here and 110.01 there}. */
  public String differences(NearMiss miss) {
    return miss.differences().stream()
        .map(
            one ->
                "%s is %s here and %s there"
                    .formatted(
                        one.field(),
                        value(miss, one.field(), one.ours()),
                        value(miss, one.field(), one.theirs())))
        .collect(Collectors.joining("; "));
  }

  /** An array of near misses with their differences. */
  public JsonNode json(List<NearMiss> misses) {
    return JsonText.tree(
        Listing.of(misses)
            .field("ours", miss -> miss.ours().toString())
            .field("theirs", miss -> miss.theirs().toString())
            .field("differences", this::json));
  }

  private Listing<Difference> json(NearMiss miss) {
    return Listing.of(miss.differences())
        .field("field", Difference::field)
        .field("ours", one -> value(miss, one.field(), one.ours()).replace(",", ""))
        .field("theirs", one -> value(miss, one.field(), one.theirs()).replace(",", ""));
  }

  /** Converts amounts of differences from minor units. */
  private String value(NearMiss miss, String field, String text) {
    CurrencyPair pair = book.get(miss.ours()).trade().terms().pair();
    return switch (field) {
      case "base_amount" -> amounts.of(Long.parseLong(text), pair.base());
      case "quote_amount" -> amounts.of(Long.parseLong(text), pair.quote());
      default -> text;
    };
  }
}

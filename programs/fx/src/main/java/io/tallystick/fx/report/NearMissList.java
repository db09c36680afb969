package io.tallystick.fx.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.currency.CurrencyPair;
import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.trade.Difference;
import io.tallystick.fx.trade.NearMiss;
import io.tallystick.fx.trade.TradeBook;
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
                one.field()
                    + " is "
                    + value(miss, one.field(), one.ours())
                    + " here and "
                    + value(miss, one.field(), one.theirs())
                    + " there")
        .collect(Collectors.joining("; "));
  }

  /** An array of near misses with their differences. */
  public ArrayNode json(List<NearMiss> misses) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (NearMiss miss : misses) {
      ObjectNode one =
          all.addObject()
              .put("ours", miss.ours().toString())
              .put("theirs", miss.theirs().toString());
      ArrayNode differences = one.putArray("differences");
      for (Difference difference : miss.differences()) {
        String field = difference.field();
        differences
            .addObject()
            .put("field", field)
            .put("ours", value(miss, field, difference.ours()).replace(",", ""))
            .put("theirs", value(miss, field, difference.theirs()).replace(",", ""));
      }
    }
    return all;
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

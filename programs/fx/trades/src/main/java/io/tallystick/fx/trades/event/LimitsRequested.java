package io.tallystick.fx.trades.event;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** New limits for approval, such as {@code A EUR 100.00 > 250.00}. A later step applies them. */
public record LimitsRequested(List<Limit> limits) implements Event {
  /** Takes the place of a currency where the aggregate short limit changes. */
  public static final String AGGREGATE = "aggregate_usd";

  /** As {@link #AGGREGATE}, at a bank's own desk. */
  public static final String EXPOSURE = "exposure_usd";

  private static final int LIMITS_PER_NOTE = 12;

  /**
   * @param currency of a short limit, {@link #AGGREGATE} or {@link #EXPOSURE}
   */
  public record Limit(String member, String currency, BigDecimal from, BigDecimal to) {
    private static Limit parse(String stored) {
      String[] words = stored.split(" ");
      return new Limit(words[0], words[1], new BigDecimal(words[2]), new BigDecimal(words[4]));
    }

    private String stored() {
      return String.join(" ", member, currency, from.toPlainString(), ">", to.toPlainString());
    }

    public String text() {
      if (currency.equals(EXPOSURE)) {
        return "The exposure limit of %s changes from USD %s to %s."
            .formatted(member, from.toPlainString(), to.toPlainString());
      }
      boolean isAggregate = currency.equals(AGGREGATE);
      return "The %sshort limit of %s changes from %s %s to %s."
          .formatted(
              isAggregate ? "aggregate " : "",
              member,
              isAggregate ? "USD" : currency,
              from.toPlainString(),
              to.toPlainString());
    }
  }

  public static LimitsRequested of(TransferRow row) {
    return new LimitsRequested(Stream.of(row.note().split("; ")).map(Limit::parse).toList());
  }

  /**
   * The chain that is approved.
   *
   * @param after the last step that changed limits: it distinguishes equal changes made later
   */
  public static List<Posting> chain(List<Limit> limits, long after) {
    Ids ids = new Ids();
    List<String> notes = new ArrayList<>();
    for (int from = 0; from < limits.size(); from += LIMITS_PER_NOTE) {
      int to = Math.min(limits.size(), from + LIMITS_PER_NOTE);
      notes.add(new LimitsRequested(limits.subList(from, to)).note());
    }
    String key = "limits/" + after + '/' + KeyedIds.hex(ids.digest(String.join("\n", notes))) + '/';
    List<Posting> rows = new ArrayList<>();
    for (String note : notes) {
      rows.add(Posting.of(ids.of(key + rows.size()), Code.LIMIT, Accounts.none()).with(note));
    }
    rows.add(Posting.of(ids.of("control/" + key), Code.LIMIT, Ops.approval(Accounts.TURNED)));
    return Ops.chain(rows);
  }

  @Override
  public int code() {
    return Code.LIMIT;
  }

  @Override
  public String note() {
    return limits.stream().map(Limit::stored).collect(Collectors.joining("; "));
  }

  @Override
  public String text() {
    return limits.stream().map(Limit::text).collect(Collectors.joining(" ", "Change limits. ", ""));
  }
}

package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names a fixing, as in {@code B/N260107-1}.
 *
 * @param series shared by a fixing and those of its later differences: {@code N} and the value date
 *     for a net, or the reference of a gross trade's confirmation
 * @param number within the series, from 1
 */
public record FixingName(String counterparty, String series, int number) {
  private static final Pattern FORM = Pattern.compile("([^/]+)/([^/]+)-([1-9][0-9]{0,8})");

  /** Fails with {@code fixing_not_found}. */
  @JsonCreator
  public static FixingName parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw notFound(text);
    }
    return new FixingName(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3)));
  }

  public static TallystickException notFound(String text) {
    return TradeError.FIXING_NOT_FOUND.error(
        "there is no net, payable or receivable "
            + text
            + ": fx fixing list shows them, with names such as B/N260107-1");
  }

  /** Such as {@code B/T1-1, B/T2-1}. */
  public static String list(Collection<FixingName> names) {
    return names.stream().map(FixingName::toString).collect(Collectors.joining(", "));
  }

  public FixingName next() {
    return new FixingName(counterparty, series, number + 1);
  }

  /** The name as the counterparty reads it in advices and payments. */
  public String reference() {
    return series + '-' + number;
  }

  @JsonValue
  @Override
  public String toString() {
    return counterparty + '/' + reference();
  }
}

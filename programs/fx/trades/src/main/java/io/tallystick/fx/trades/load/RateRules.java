package io.tallystick.fx.trades.load;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.rates.CustomaryRates;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates rates before they take effect. Each refusal names the file and line. */
final class RateRules {
  /** Requires no row: rates are in dollars. */
  private static final String DOLLAR = "USD";

  private record Line(long number, Rates.Rate rate) {}

  private record Key(String currency, Instant validFrom) {}

  private final String file;
  private final List<Line> lines;

  private RateRules(String file, List<Line> lines) {
    this.file = file;
    this.lines = lines;
  }

  static RateRules read(TableFiles files) throws IOException {
    return new RateRules(
        files.fileName("rates"),
        files.readSome(
            "rates", TableColumns.RATES, row -> new Line(row.line(), DeskTables.rate(row))));
  }

  /** Two different rates of a currency with the same start are ambiguous. */
  void requireOneAtATime() {
    Map<Key, Line> seen = new HashMap<>();
    for (Line line : lines) {
      Rates.Rate rate = line.rate;
      Line before = seen.putIfAbsent(new Key(rate.currency(), rate.validFrom()), line);
      if (before != null && !before.rate.equals(rate)) {
        throw refused(
            ProgramError.ROW_REPEATED.as(ErrorKind.UNPROCESSABLE),
            line,
            "line %d has a different rate for %s from the same time: remove one of them"
                .formatted(before.number, rate.currency()));
      }
    }
  }

  /**
   * Every currency requires a rate. The refusal names an unknown currency, which may be a typing
   * error.
   */
  void requireAll(Set<String> currencies, String currenciesFile) {
    Set<String> missing = new LinkedHashSet<>(currencies);
    missing.remove(DOLLAR);
    lines.forEach(line -> missing.remove(line.rate.currency()));
    if (missing.isEmpty()) {
      return;
    }
    String currency = missing.iterator().next();
    for (Line line : lines) {
      String stated = line.rate.currency();
      if (!currencies.contains(stated)) {
        throw Rates.rateMissing(
            stated,
            "%s: line %d, currency \"%s\": %s does not list this currency, and %s has no rate"
                .formatted(file, line.number, stated, currenciesFile, currency));
      }
    }
    throw Rates.rateMissing(currency, file + " needs a rate for every currency");
  }

  /** Refuses rates far from the previous one or from the customary range. */
  void requireUsual(List<Rates.Change> changes) {
    for (Rates.Change change : changes) {
      if (change.isLarge()) {
        throw refused(
            DeskError.RATE_JUMPS,
            line(change.rate()),
            "the previous rate is %s; if the new one is correct, add --rates-checked"
                .formatted(change.before().orElseThrow().usdRate().toPlainString()));
      }
      boolean isFirst = change.before().isEmpty() || change.rate().currency().equals(DOLLAR);
      Optional<CustomaryRates.Range> range = CustomaryRates.exceeded(change.rate());
      if (isFirst && range.isPresent()) {
        throw refused(
            DeskError.RATE_UNUSUAL,
            line(change.rate()),
            "one %s is usually worth %s dollars; if the rate is correct, add --rates-checked"
                .formatted(change.rate().currency(), range.get()));
      }
    }
  }

  private Line line(Rates.Rate rate) {
    return lines.stream()
        .filter(line -> line.rate.equals(rate))
        .findFirst()
        .orElse(new Line(0, rate));
  }

  private TallystickException refused(ErrorCode code, Line line, String rule) {
    String value = line.rate.currency() + " " + line.rate.usdRate().toPlainString();
    return code.field(
        "usd_rate",
        value,
        "%s: line %d, usd_rate \"%s\": %s".formatted(file, line.number, value, rule));
  }
}

package io.tallystick.fx.formats.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** JSON files of trades, valid and invalid, as programs write them. */
class JsonTradesTest {
  private static final Scales SCALES = new Scales(Map.of("EUR", 2, "USD", 2, "JPY", 0));
  private static final TradeRow ROWS =
      new TradeRow(SCALES, new ValueDates(ShippedCalendars.read()));
  private static final String TRADE =
      """
      {"trade_id": "1", "party": "A", "counterparty": "B", "side": "buy", "base": "EUR",
       "quote": "USD", "base_amount": 1000, "quote_amount": 1100.00, "rate": 1.1,
       "trade_date": "2026-11-10", "value_date": "2026-11-12"}\
      """;
  private static final String SIGNS = "[]{}\",:0.-eE\\nu \n";

  /** The result of each trade: its amounts in minor units, or an error code. */
  private static List<String> read(byte[] file) throws IOException {
    Path path = Files.createTempFile("trades-", ".json");
    try {
      Files.write(path, file);
      List<String> read = new ArrayList<>();
      try (TradeFile trades = TradeFile.open(path, SCALES, ROWS, ReadOptions.AUTOMATIC)) {
        boolean isAtEnd = false;
        while (!isAtEnd) {
          try {
            TradeMessage message = trades.next();
            isAtEnd = message == null;
            if (!isAtEnd) {
              Trade trade = message.trade();
              read.add(trade.terms().baseAmount() + " " + trade.terms().quoteAmount());
            }
          } catch (TallystickException refused) {
            read.add(refused.code());
          }
        }
      }
      return read;
    } finally {
      Files.deleteIfExists(path);
    }
  }

  private static List<String> read(String file) throws IOException {
    return read(file.getBytes(StandardCharsets.UTF_8));
  }

  /** In JSON numbers the decimal separator is a point; strings may contain user input. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "1000.000    = 100000 110000",
        "1000.0      = 100000 110000",
        "250.000     = 25000 110000",
        "1.0E3       = 100000 110000",
        "^1.000,00^  = 100000 110000",
        "^250.000^   = amount_ambiguous",
        "250.125     = amount_malformed",
      })
  void anAmountMeansOneThing(String amount, String read) throws IOException {
    String text = TRADE.replace("\"base_amount\": 1000", "\"base_amount\": " + amount);
    assertThat(read(text.replace('^', '"'))).containsExactly(read);
  }

  static List<String> broken() {
    String manyNames =
        IntStream.range(0, 300)
            .mapToObj(name -> "{\"f" + name + "\": 1}")
            .collect(Collectors.joining(","));
    return List.of(
        "[".repeat(1_001),
        "[".repeat(1_000_000),
        "{\"trades\":".repeat(50),
        "[" + manyNames + "]",
        "{" + manyNames.replaceAll("[{}]", "") + "}",
        TRADE.replace("\"party\"", "\"trade_id\""),
        "[1, 2]",
        "[" + TRADE);
  }

  @ParameterizedTest
  @MethodSource("broken")
  void aBrokenFileIsRefusedAsAWhole(String file) {
    assertThatThrownBy(() -> read(file))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refusal -> {
              assertThat(refusal.code()).isEqualTo("json_malformed");
              assertThat(refusal.kind()).isEqualTo(ErrorKind.INVALID);
            });
  }

  @Property(tries = 500, seed = "37", shrinking = ShrinkingMode.OFF)
  void changedFilesEndInTradesOrARefusal(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    byte[] file = ("[" + TRADE + ",\n" + TRADE + "]").getBytes(StandardCharsets.UTF_8);
    for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
      file[random.nextInt(file.length)] =
          random.nextInt(4) == 0
              ? (byte) random.nextInt()
              : (byte) SIGNS.charAt(random.nextInt(SIGNS.length()));
    }
    try {
      assertThat(read(file)).allMatch(row -> row.matches("[0-9]+ [0-9]+|[a-z_]+"));
    } catch (TallystickException refusal) {
      assertThat(refusal.kind()).isEqualTo(ErrorKind.INVALID);
      assertThat(refusal.code()).isNotEqualTo("invariant_broken");
    }
  }
}

package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.formats.swift.Mt300File;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's MT300 and FIX messages, on a desk with the tables of the tutorial. */
class TradeSamplesTest {
  private static final Path ROOT = Path.of("..", "..", "..");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```text\\n(.*?)^```");
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-05T10:00:00Z"));
  private static final FixSession SESSION =
      new FixSession("B", "BANKB", 8101, "", FixSession.SideOf.BASE);

  @TempDir Path folder;
  private DeskRules rules;
  private ClubDesk desk;

  @BeforeEach
  void open() throws IOException {
    Scales scales = new Scales(Map.of("SGD", 2, "HKD", 2, "USD", 2));
    TableFiles files = TableFiles.of(ROOT.resolve("examples/fx/tables"), TableFiles.PLAIN);
    DeskTables tables = DeskTables.read(files, scales);
    rules =
        new DeskRules(
            tables,
            ShippedCalendars.read(),
            scales,
            DeskTables.matching(files),
            TableVersions.NONE,
            new BankTables(List.of(), List.of(), tables.members().keySet()),
            Optional.empty(),
            List.of(SESSION));
    desk = Clubs.open(InMemoryLedger.unsigned(Code::isOurs), rules, folder.resolve("desk"), CLOCK);
  }

  @Test
  void bothBanksReportATradeAndAmendIt() throws IOException {
    List<String> confirmations = samples("mt300.md");
    List<String> fix = fixMessages();

    confirm(confirmations.get(0), "NEW A/FX/26/001 buy SGD/HKD 500000 3050000 B");
    assertThat(report(fix.get(0), "NEW B/77 sell SGD/HKD 500000 3050000 A"))
        .isEqualTo(body(fix.get(1)));
    confirm(confirmations.get(1), "AMEND A/FX/26/002 buy SGD/HKD 600000 3660000 B FX/26/001");
    assertThat(report(fix.get(2), "AMEND B/79 sell SGD/HKD 600000 3660000 A 77"))
        .isEqualTo(body(fix.get(3)));
  }

  @Test
  void everyFixMessageHasItsLengthAndChecksum() throws IOException {
    assertThat(fixMessages())
        .hasSize(7)
        .allSatisfy(
            message -> {
              String fields = message.replaceAll("^8=\\S+ 9=\\d+ |10=\\d+ $", "");
              assertThat(FixBank.wire(fields).replace('\u0001', ' ')).isEqualTo(message);
            });
  }

  private void confirm(String sample, String meaning) throws IOException {
    Path file = Files.writeString(folder.resolve("confirmation.fin"), sample);
    try (Mt300File messages = new Mt300File(file, desk.tradeRow(), rules.tables().bics())) {
      apply(messages.next(), meaning);
    }
  }

  /** Returns the body of the acknowledgement. */
  private String report(String sample, String meaning) {
    FixFields report = FixFields.of(FixBank.message("35=AE " + body(sample)));
    TradeMessage message = new ReportReader(SESSION, rules).read(report);
    Capture capture = apply(message, meaning);
    return body(ReportAcks.of(report, message.action(), capture).toString().replace('\u0001', ' '));
  }

  private Capture apply(TradeMessage message, String meaning) {
    assertThat(Samples.text(message)).isEqualTo(meaning);
    Capture capture = desk.apply(List.of(message)).get(0);
    assertThat(capture).isNotInstanceOf(Capture.Refused.class);
    return capture;
  }

  /** A message without the header and trailer that its session adds. */
  private static String body(String message) {
    return message.replaceAll("(?<!\\S)(8|9|10|34|35|49|52|56)=\\S+ ", "");
  }

  /** In the order of the page, with a space after each field. */
  private static List<String> fixMessages() throws IOException {
    return samples("fix.md").stream()
        .flatMap(Pattern.compile("\n\n")::splitAsStream)
        .map(message -> message.replace("\n", "").replace('|', ' '))
        .toList();
  }

  private static List<String> samples(String page) throws IOException {
    String text = Files.readString(ROOT.resolve("docs/fx").resolve(page));
    return BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
  }
}

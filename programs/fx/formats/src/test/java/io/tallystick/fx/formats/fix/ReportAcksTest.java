package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.field.ExecType;

class ReportAcksTest {
  private static final FixFields REPORT = FixFields.of(FixBank.message("35=AE 571=any"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # after A new 1 10                                                | ExecTypes
      A amend 2 1 20; A amend 3 2 30                                    | G G
      A amend 2 1 20; A cancel 3 2                                      | H H
      B new 1 10; A amend 2 1 20; A amend 3 2 30                        | F D E
      B new 1 10; A amend 2 1 20; A amend 3 2 10                        | F D G
      B new 1 10; A amend 2 1 20; A amend 3 2 30; B amend 2 1 30        | F D G G
      B new 1 10; A amend 2 1 20; A cancel 3 2; B cancel 2 1            | F H H H
      B new 1 10; A cancel 2 1; A amend 3 1 30; B amend 2 1 30          | F D G G
      """)
  void onlyATradeThatCannotSettleIsReportedAsCancelled(
      String sent, String expected, @TempDir Path folder) {
    ClubDesk desk =
        Clubs.open(
            InMemoryLedger.unsigned(Code::isOurs),
            Samples.rules("A: all 0", "B: all 0"),
            folder.resolve("desk"),
            () -> Samples.CAPTURE);
    desk.apply(List.of(Samples.message("A new 1 10")));
    List<TradeMessage> turn = Stream.of(sent.split(";")).map(Samples::message).toList();

    assertThat(execTypes(turn, desk.apply(turn))).isEqualTo(expected);
    assertThat(execTypes(turn, desk.apply(turn))).as("sent again").isEqualTo(expected);
  }

  private static String execTypes(List<TradeMessage> turn, List<Capture> results) {
    return IntStream.range(0, turn.size())
        .mapToObj(at -> ReportAcks.of(REPORT, turn.get(at).action(), results.get(at)))
        .map(ack -> FixBank.fields(ack, ExecType.FIELD))
        .collect(Collectors.joining(" "));
  }
}

package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.formats.fix.FixBank;
import io.tallystick.fx.formats.fix.VenueOfA;
import io.tallystick.fx.trades.event.SessionEvent;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tasks of a session that connects out, their command, and the table of its venue's names. */
class VenueTasksTest extends OwnDesk {
  @BeforeEach
  void loadSession() throws IOException {
    table(
        "fix-sessions",
        "member,comp_id,host,port,certificate,side_of,venue,multiplier,subscribe",
        "A,Venue,localhost,9001,sha256:" + "a".repeat(64) + ",base,Venue,1,no");
    importTables();
  }

  private List<ConsolePage> pages() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.OWN);
  }

  private void press(String button) {
    PressedButton.now(pages(), button)
        .run(
            ledger,
            (watched, out, words) ->
                FxCommandLine.inside(
                        new ProgramContext(out, out, options -> watched, this::now, Map.of()),
                        place())
                    .run(watched, out, words));
  }

  private void record(String note) throws IOException {
    desk().sessionTasks().write(SessionEvent.parse(note));
  }

  /** As a snapshot restores it. */
  private SessionStatus status() throws IOException {
    assertThat(desk().save()).isTrue();
    return desk().sessionTasks().open().getOrDefault("VENUE", SessionStatus.CLEAR);
  }

  @ParameterizedTest
  @CsvSource({"THEIRS_TOO_LOW 31, 1, 0", "RESTARTED 0, 1, 0", "OURS_TOO_LOW 40, 0, 40"})
  void theButtonOfAStopSetsTheNumbers(String cause, int nextIn, int nextOut) throws IOException {
    record("stopped VENUE 2027-01-13T05:00:00Z " + cause);
    assertThat(status().stop()).isPresent();
    assertThat(ShownPage.text(pages(), "now")).contains("FIX session VENUE has stopped");

    press("Set the numbers of VENUE");

    NumbersSet order = status().numbers().orElseThrow();
    assertThat(List.of(order.nextIn(), order.nextOut())).containsExactly(nextIn, nextOut);
    assertThat(ShownPage.text(pages(), "now")).doesNotContain("FIX session");
  }

  @Test
  void aSecondOrderKeepsTheOtherNumberOfOneThatWaits() throws IOException {
    ok("session set venue --next-in 1");
    assertThat(ok("session set venue --next-out 7"))
        .contains("the venue's message 1 and the desk's message 7");
  }

  @Test
  void aComparisonEndsOnlyTheTimeThatItCovers() throws IOException {
    record("gap VENUE 2027-01-12T10:00:00Z 2027-01-12T11:00:00Z");
    record("gap VENUE 2027-01-13T04:00:00Z 2027-01-13T05:00:00Z");
    assertThat(ok("session set VENUE --compared-until 2027-01-12T11:00:00Z"))
        .contains("Still to compare: 2027-01-12T11:00:00Z to 2027-01-13T05:00:00Z");
    assertThat(status().gap()).isPresent();

    press("End the comparison of VENUE");

    assertThat(status()).isEqualTo(SessionStatus.CLEAR);
    assertThat(ok("session set VENUE --compared-until 2027-01-14T00:00 --zone Europe/Prague"))
        .contains("no trades to compare");
  }

  @ParameterizedTest
  @CsvSource({
    "VENUE,                        give --next-in",
    "OTHER --next-in 1,            fix-sessions has: VENUE",
    "VENUE --next-in 0,            a number from 1",
    "VENUE --compared-until 2027-01-14, --compared-until 2027-01-15T00:00:00Z",
    "VENUE --compared-until today, a time such as"
  })
  void aWrongCommandNamesItsRemedy(String words, String remedy) throws IOException {
    assertThat(run("session set " + words)).isEqualTo(2);
    assertThat(text).contains(remedy);
    assertThat(status()).isEqualTo(SessionStatus.CLEAR);
  }

  @Test
  void aNameHoldsOnlyForItsVenue() throws Exception {
    String report =
        FixBank.report("T1", 1, 1000, "BKCL")
            .replace("31=1.1", "31=1.25")
            .replace("75=20261110 64=20261112", "75=20270111 64=20270113");
    table("venue-names", "venue,name,member", "OTHER,BKCL,B");
    assertThat(ok("table import " + folder.resolve("tables"))).contains("has the venue OTHER");
    assertThat(VenueOfA.send(desk(), report).get(0)).contains("member_unknown");

    table("venue-names", "venue,name,member", "OTHER,BKCL,B\nVenue,BKCL,C");
    importTables();
    VenueOfA.send(desk(), report);
    assertThat(desk().book().trades().map(view -> view.trade().counterparty()))
        .containsExactly("C");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "VENUE,B,C;             cannot be redirected",
        "VENUE,BBBBDEFF100,C;   cannot be redirected",
        "VENUE,X,Z;             has no such member",
        "VENUE,X,B~venue,X,C;   in the table twice"
      })
  void aNameCannotMeanTwoMembers(String rows, String reason) throws IOException {
    table("venue-names", "venue,name,member", rows.replace('~', '\n'));
    assertThat(refused("table import " + folder.resolve("tables"))).contains(reason);
  }
}

package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sales post their holds without a read, and are booked rightly if the projections are outdated.
 */
class OptimisticPostingTest {
  private static final String OTHER_CARD = "4111111111111129";

  private final Issuing issuing = new Issuing();
  private final InMemoryLedger ledger = issuing.ledger;

  /** Counts reads, and plays a script just before the first post. */
  private class Watched extends ForwardingLedger {
    int histories;
    int searchedRows;
    private String meanwhile;

    Watched(String meanwhile) {
      super(issuing.ledger);
      this.meanwhile = meanwhile;
    }

    @Override
    public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
      if (!meanwhile.isEmpty() && rows.stream().anyMatch(row -> row.phase().endsHold())) {
        String script = meanwhile;
        meanwhile = "";
        assertThatCode(() -> play(script)).doesNotThrowAnyException();
      }
      return super.submit(rows);
    }

    void play(String script) throws IOException {
      issuing.play(script);
    }

    @Override
    public void histories(List<HistoryRead> reads) {
      histories += reads.size();
      super.histories(reads);
    }

    @Override
    public List<Settled> latest(Query query, int rowsMax) {
      List<Settled> rows = super.latest(query, rowsMax);
      searchedRows += query.code() == Code.HOLD ? rows.size() : 0;
      return rows;
    }
  }

  @AfterEach
  void stop() {
    issuing.close();
  }

  private byte[] file(String... lines) {
    return issuing.file(Arrays.stream(lines).map(issuing::record).toArray(RecordDraft[]::new));
  }

  @ParameterizedTest(name = "{0}; {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a 0100 100 -> 00                          | present 1 100 id=a     | matched   | 0
          a 0100 100 18=5812 -> 00                  | present 1 120 id=a     | matched   | 0
          a 0100 100 18=5812 -> 00                  | present 1 121 id=a     | over      | 0
          a 0100 100 -> 00                          | present 1 100          | unmatched | 0
          a 0100 100 -> 00                          | present 1 100 code=a   | matched   | 1
          a 0100 100 -> 00                          | present 1 50 id=a more | matched   | 1
          a 0100 100 -> 00; b 0100 5 raises=a -> 00 | present 1 105 id=a     | matched   | 1
          a 0100 100 32=378282 -> 00                | present 1 100 id=a     | unmatched | 1
          a 0100 100 -> 00; pass P8D                | present 1 100 id=a     | late      | 1
          a 0100 100 -> 00; pass P5D                | present 1 100 id=a     | matched   | 1
          """)
  void aHistoryIsReadOnlyForASaleWhoseHoldIsNotAsItWasApproved(
      String before, String sale, String mark, int histories) throws IOException {
    issuing.play(before);
    Watched watched = new Watched("");
    assertThat(Issuing.clear(watched, file(sale))).containsExactly(mark);
    assertThat(watched.histories).isEqualTo(histories);
  }

  @Test
  void theHoldOfAnotherCardIsNotPosted() throws IOException {
    issuing.fund(OTHER_CARD, "EUR", 500);
    issuing.play(
        "a 0100 100 -> 00; present 1 100 id=a CARD="
            + OTHER_CARD
            + " -> unmatched; card 9000 100 0");
    assertThat(ledger.net(Issuing.token(OTHER_CARD))).isEqualTo(400);
  }

  static Stream<Arguments> endings() {
    return IntStream.range(0, 3)
        .boxed()
        .flatMap(
            requests ->
                Stream.of(
                    Arguments.of("pass P8D", requests, "late", "8850 0 0"),
                    Arguments.of("r 0400 100 of=a -> 00", requests, "unmatched", "8850 0 0"),
                    Arguments.of("r 0400 100 of=a 95=40 -> 00", requests, "over", "8850 0 0"),
                    Arguments.of("c 0100 20 raises=a -> 00", requests, "matched", "8850 0 0"),
                    Arguments.of("another process", requests, "unmatched", "8820 0 0")));
  }

  /** The first request after the change is the refused one. */
  @ParameterizedTest(name = "{0}, killed after {1} requests")
  @MethodSource("endings")
  void aHoldThatHasJustEndedIsBookedRightlyWhereverTheProgramDies(
      String meanwhile, int requests, String mark, String card) throws IOException {
    issuing.play("a 0100 100 -> 00");
    byte[] abandoned = file("present 9 30 id=a");
    FileClearing other = new FileClearing(ledger, Clearer.KEYS, 1);
    other.take(other.check(() -> Samples.stream(abandoned)));
    new FileIntake(ledger, new Catalogue(ledger)).abandon("A", 1, "test");
    byte[] file = file("present 1 100 id=a", "present 2 50");
    Watched dying =
        new Watched(meanwhile) {
          @Override
          void play(String script) throws IOException {
            if (script.equals("another process")) {
              assertThat(Issuing.clear(ledger, abandoned)).containsExactly("matched");
            } else {
              super.play(script);
            }
            ledger.loseAnswerAfter(requests);
          }
        };
    assertThatThrownBy(() -> Issuing.clear(dying, file))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    for (int run = 0; run < 2; run++) {
      assertThat(Issuing.clear(ledger, file)).containsExactly(mark, "unmatched");
      assertThat(issuing.card()).isEqualTo(card);
    }
    assertThat(new Audit(ledger).unbacked()).isEmpty();
  }

  @Test
  void aCardAndAHoldThatAreNewerThanTheProjectionsAreFound() throws IOException {
    issuing.play("a 0100 100 -> 00");
    String[] lines = new String[PresentmentBooking.TOGETHER_MAX + 2];
    Arrays.setAll(lines, at -> "present " + (at + 1) + " 5 CARD=4111110000000013");
    lines[0] = "present 1 100 id=a";
    lines[lines.length - 2] = "present 9001 7 CARD=" + OTHER_CARD;
    lines[lines.length - 1] = "present 9002 20 AUTHORISATION=LATER";
    Watched watched =
        new Watched("b 0120 20 38=LATER -> 00") {
          @Override
          void play(String script) throws IOException {
            super.play(script);
            issuing.fund(OTHER_CARD, "EUR", 500);
          }
        };
    assertThat(Issuing.clear(watched, file(lines)))
        .containsExactly("matched", "unmatched", "matched advised");
    assertThat(issuing.card()).isEqualTo("8880 0 0");
    assertThat(ledger.net(Issuing.token(OTHER_CARD))).isEqualTo(493);
  }

  @Test
  void aCardsRecordsKeepTheirOrderIfTheLedgerAppliesTheNewestRequestFirst() throws IOException {
    issuing.play("a 0100 100 -> 00");
    String[] lines = new String[2 * PresentmentBooking.TOGETHER_MAX + 1];
    Arrays.setAll(lines, at -> "present " + (at + 1) + " 5 CARD=" + OTHER_CARD);
    lines[0] = "present 1 60 id=a";
    lines[lines.length - 1] = "present 9001 40 id=a";
    Deque<Runnable> inFlight = new ArrayDeque<>();
    Ledger reordering =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            CompletableFuture<List<RowResult>> response =
                new CompletableFuture<>() {
                  @Override
                  public List<RowResult> join() {
                    while (!inFlight.isEmpty()) {
                      inFlight.pop().run();
                    }
                    return super.join();
                  }
                };
            inFlight.push(() -> response.complete(issuing.ledger.submit(rows).join()));
            return response;
          }
        };
    assertThat(Issuing.clear(reordering, file(lines))).containsExactly("matched", "unmatched");
    assertThat(issuing.card()).isEqualTo("8900 0 0");
  }

  @Test
  void aNewProgramTakesTheHoldsFromItsSnapshot(@TempDir Path snapshots) throws IOException {
    ledger.keepSnapshotsIn(snapshots);
    for (int hold = 0; hold < 200; hold++) {
      issuing.play("h" + hold + " 0100 10 -> 00");
    }
    issuing.play("present 1 10 id=h1 -> matched");
    Watched watched = new Watched("");
    assertThat(Issuing.clear(watched, file("present 2 10 id=h2"))).containsExactly("matched");
    assertThat(watched.histories).isZero();
    assertThat(watched.searchedRows).as("the first sale's post").isEqualTo(1);
  }

  /** The rows and ids are spelt out as 0.5.0 wrote them. */
  @ParameterizedTest(name = "{0} of 2 sales")
  @ValueSource(ints = {0, 1, 2})
  void aFileThatAnEarlierReleaseClearedBooksNothingTwice(int cleared) throws IOException {
    issuing.play("a 0100 1000 -> 00; b 0100 1000 -> 00");
    byte[] file = file("present 1 1000 id=a", "present 2 1000 id=b");
    Ids ids = new Ids();
    Posting taken = new FileAccepted(Samples.firstPass(Samples.stream(file))).posting(ids);
    ledger.submit(List.of(taken.with(taken.note().replace(" rules 2", "")))).join();
    List<Settled> holds = ledger.find(Query.of(Code.HOLD));
    List<Presentment> sales = Judged.only(Presentment.class, Samples.judged(file));
    // A refusal has used up the first ids of the first sale.
    String firstKey = "p/" + sales.get(0).arn() + "/first/0/0";
    ledger
        .submit(
            List.of(
                Posting.of(
                    ids.of(firstKey), 610, new Movement("pos:B:EUR", "pos:X:EUR", 1, "EUR"))))
        .join();
    assertThat(ledger.isRefused(ids.of(firstKey))).isTrue();
    for (int at = 0; at < cleared; at++) {
      List<Posting> chain = asReleased(sales.get(at), 1 - at, holds.get(at), taken.id());
      assertThat(ledger.submit(Ops.chain(chain)).join()).allMatch(RowResult::isCreated);
    }
    for (int run = 0; run < 2; run++) {
      assertThat(Issuing.clear(ledger, file)).containsExactly("matched", "matched");
      assertThat(issuing.card()).isEqualTo("7000 0 0");
      assertThat(ledger.net("pos:B:EUR")).isEqualTo(2 * (-1000 + 7));
    }
  }

  private List<Posting> asReleased(Presentment sale, int attempt, Settled hold, Id file) {
    Ids ids = new Ids();
    String legs = "p/" + sale.arn() + "/first/" + attempt + '/';
    String onCard = "card/" + sale.arn() + "/first";
    String debt = "owes:" + issuing.token;
    UserData line = new UserData(file, 1L << 32 | sale.line(), 0);
    UserData network = new UserData(Id.ZERO, hold.data().data64(), 0);
    String note = "matched|" + sale.arn() + "|1000|1000";
    return List.of(
        Posting.of(ids.of(legs + 0), 610, new Movement("pos:B:EUR", "pos:A:EUR", 1000, "EUR"))
            .with(line)
            .with(sale.note()),
        Posting.of(ids.of(legs + 1), 620, new Movement("pos:A:EUR", "pos:B:EUR", 7, "EUR"))
            .with(line),
        Posting.of(ids.of(onCard + "/post"), Code.HOLD, hold.movement())
            .with(Phase.posting(hold.id()))
            .with(network),
        Posting.of(ids.of(onCard), Code.CHARGE, new Movement(debt, "iss:B:EUR", 0, "EUR"))
            .with(network)
            .with(note),
        Posting.of(
                ids.of(onCard + "/repay"),
                Code.REPAYMENT,
                new Movement(issuing.token, debt, Long.MAX_VALUE, "EUR"))
            .asProbe()
            .upToAvailable()
            .with(network)
            .with(note));
  }

  @Test
  void aRunningProgramForgetsTheHoldsThatARestoreHasDiscarded() throws IOException {
    issuing.play("a 0100 100 -> 00");
    long beforeNs = ledger.newestNs();
    issuing.play("b 0100 50 -> 00");
    KeptCards kept = new KeptCards(ledger);
    Collection<Member> members = new Catalogue(ledger).membersAsOf(Long.MAX_VALUE);
    CardAccounts card = new CardAccounts(issuing.token, "B", "EUR");
    long networkId = Long.parseLong(issuing.networkId("b"));
    kept.refresh(members);
    assertThat(kept.hold(networkId, card, "A")).isPresent();
    ledger.recover(beforeNs, beforeNs);
    kept.refresh(members);
    assertThat(kept.hold(networkId, card, "A")).isEmpty();
  }
}

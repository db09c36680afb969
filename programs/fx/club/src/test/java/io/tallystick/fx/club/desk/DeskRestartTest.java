package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A desk that is killed at any time can be restarted and continues. */
@Tag("ci")
class DeskRestartTest extends DeskCase {
  private static final int TRADES = 4_500;
  private static final String[] RICH = {"A: all 0", "B: all 0"};

  private void reopen() {
    desk = Clubs.open(ledger, Samples.rules(RICH), folder.resolve("desk"), () -> now);
  }

  /**
   * Each body takes effect without a response, and the next desk continues. Returns the number of
   * desks.
   */
  private int untilDone(Consumer<ClubDesk> step) {
    int killed = 0;
    while (true) {
      try {
        ledger.loseAnswerAfter(0);
        step.accept(desk);
        ledger.loseAnswerAfter(Integer.MAX_VALUE);
        return killed;
      } catch (InMemoryLedger.AnswerLostException lost) {
        ledger.loseAnswerAfter(Integer.MAX_VALUE);
        killed++;
        reopen();
      }
    }
  }

  @Test
  void aDayIsDoneThoughTheDeskDiesAfterEveryBody() {
    open(RICH);
    for (String currency : List.of("EUR", "USD")) {
      payIn("A", currency, 10_000_000);
      payIn("B", currency, 10_000_000);
    }
    List<Trade> trades = new ArrayList<>();
    for (int number = 0; number < TRADES; number++) {
      String way = number % 3 == 0 ? "buys EUR %d from" : "sells EUR %d to";
      Trade trade =
          Samples.trade(("A/%d " + way + " B for USD 1100").formatted(number, 1_000 + number % 2));
      trades.add(trade);
      trades.add(Samples.mirrored(trade));
    }
    assertThat(untilDone(desk -> desk.capture(trades))).as("bodies of captures").isGreaterThan(1);
    now = Samples.SETTLE;
    desk.openDay(Samples.VALUE_DATE);
    assertThat(untilDone(ClubDesk::settle)).as("bodies that settle").isEqualTo(3);
    assertThat(desk.book().trades(TradeState.SETTLED)).hasSize(2 * TRADES);
    long bought =
        trades.stream()
            .filter(trade -> trade.party().equals("A"))
            .mapToLong(DeskRestartTest::euros)
            .sum();
    assertThat(balance("A", "EUR")).isEqualTo(10_000_000 + bought);
    assertThat(balance("B", "EUR")).isEqualTo(10_000_000 - bought);
  }

  private static long euros(Trade trade) {
    return trade.paidCurrency().equals("EUR") ? -trade.paidAmount() : trade.receivedAmount();
  }

  @Test
  void whatADeskHasReadAtItsStartIsNotReadAgain() {
    open(RICH);
    desk.capture(
        IntStream.range(0, 10_000)
            .mapToObj(number -> "A/%d buys EUR 1000 from B for USD 1100".formatted(number))
            .map(Samples::trade)
            .toList());
    assertThat(folder.resolve("desk")).doesNotExist();
    reopen();
    assertThat(folder.resolve("desk")).exists();
  }

  @Test
  void tradesShareTheirEqualPartsSoThatAMillionFitTheHeap() {
    open(RICH);
    capture("A/1 sells EUR 1000 to B for USD 1100", "A/2 sells EUR 500 to B for USD 550");
    assertThatPartsAreShared();
    desk.save();
    reopen();
    assertThatPartsAreShared();
  }

  private void assertThatPartsAreShared() {
    List<Trade> sides = desk.book().trades().map(TradeView::trade).toList();
    assertThat(sides).hasSize(4);
    assertThat(instances(sides, Trade::terms)).as("one a deal").isEqualTo(2);
    assertThat(instances(sides, Trade::party)).isEqualTo(2);
    assertThat(instances(sides, Trade::counterparty)).isEqualTo(2);
    assertThat(instances(sides, Trade::references)).isEqualTo(1);
    assertThat(instances(sides, side -> side.terms().pair())).isEqualTo(1);
    assertThat(instances(sides, side -> side.terms().valueDate())).isEqualTo(1);
  }

  private static int instances(List<Trade> trades, Function<Trade, Object> part) {
    Set<Object> instances = Collections.newSetFromMap(new IdentityHashMap<>());
    trades.stream().map(part).forEach(instances::add);
    return instances.size();
  }

  /** The cases share their ledger, since capturing its trades takes longer than a start. */
  @Test
  void aDeskWithoutACurrentFileStartsFromTheCopyOnTheLedger() throws IOException {
    open(RICH);
    desk.save();
    List<Trade> trades = new ArrayList<>();
    for (int number = 0; number < 13_000; number++) {
      Trade trade =
          Samples.trade(
              "A/%d buys EUR %d from B for USD %d"
                  .formatted(number, 1_000 + number, 1_100 + number));
      trades.add(trade);
      trades.add(Samples.mirrored(trade));
    }
    Path elsewhere = folder.resolve("elsewhere");
    ClubDesk other = Clubs.open(ledger, Samples.rules(RICH), elsewhere, () -> now);
    assertThat(other.capture(trades)).allMatch(Capture::isTaken);
    other.catchUp();
    List<TradeView> captured = other.book().trades().toList();
    capture("A/late buys EUR 1000 from B for USD 1100");

    for (String file : List.of("missing", "old", "missing, copy damaged", "old, copy damaged")) {
      assertThat(transfersReadAtStart(file))
          .as("transfers read: %s", file)
          .matches(count -> file.endsWith("copy damaged") ? count > 50_000 : count < 2_000);
      assertThat(desk.book().size()).as(file).isEqualTo(trades.size() + 2);
      assertThat(desk.book().trades().limit(trades.size()).toList()).as(file).isEqualTo(captured);
    }
  }

  private int transfersReadAtStart(String file) throws IOException {
    AtomicInteger read = new AtomicInteger();
    Ledger counting =
        new ForwardingLedger(ledger) {
          @Override
          public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
            super.transfersOf(
                account,
                fromNs,
                toNs,
                one -> {
                  if (file.endsWith("copy damaged") && one.code() == Code.SNAPSHOT_PART) {
                    return;
                  }
                  read.incrementAndGet();
                  each.accept(one);
                });
          }
        };
    Path own = folder.resolve(file);
    if (file.startsWith("old")) {
      Files.copy(folder.resolve("desk"), own);
    }
    desk = Clubs.open(counting, Samples.rules(RICH), own, () -> now);
    return read.get();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"kept", "lost", "cut", "edited", "of an earlier release", "of another ledger"})
  void theSnapshotOnlySavesTime(String fate) throws IOException {
    open(RICH);
    payIn("A", "EUR", 1_000);
    payIn("B", "USD", 1_100);
    capture("A/1 sells EUR 1000 to B for USD 1100", "A/2 sells EUR 500 to B for USD 550");
    desk.capture(List.of(Samples.trade("A/3 sells EUR 500 to B for USD 551")));
    desk.cancel(id("A/2"));
    settleDay();
    desk.settle();
    assertThat(desk.save()).isTrue();
    List<TradeView> before = desk.book().trades().toList();

    Path file = folder.resolve("desk");
    switch (fate) {
      case "lost" -> Files.delete(file);
      case "cut" -> Files.write(file, java.util.Arrays.copyOf(Files.readAllBytes(file), 200));
      case "edited" -> edit(file, /* keepsHead= */ true);
      case "of an earlier release" -> edit(file, /* keepsHead= */ false);
      case "of another ledger" -> {
        ClubDesk other =
            Clubs.open(
                InMemoryLedger.unsigned(Code::isOurs),
                Samples.rules("A: all 0", "B: all 0"),
                file,
                () -> now);
        other.openDay(Samples.VALUE_DATE);
        other.catchUp();
        other.save();
      }
      default ->
          assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
              .isEqualTo("rw-------");
    }
    reopen();
    assertThat(desk.book().trades()).containsExactlyElementsOf(before);
    assertThat(desk.openDays()).containsExactly(Samples.VALUE_DATE);
    assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
    assertThat(desk.book().get(new TradeId("A", "3")).state()).isEqualTo(TradeState.EXPIRED);
  }

  /** Changes a trade's state in a file that stays well-formed. Earlier releases wrote no head. */
  private static void edit(Path file, boolean keepsHead) throws IOException {
    ByteArrayOutputStream edited = new ByteArrayOutputStream();
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      DataOutputStream head =
          new DataOutputStream(keepsHead ? edited : OutputStream.nullOutputStream());
      head.writeUTF(in.readUTF());
      head.writeLong(in.readLong());
      String text = new String(new GZIPInputStream(in).readAllBytes(), StandardCharsets.UTF_8);
      assertThat(text).contains("trade SETTLED");
      try (OutputStream out = new GZIPOutputStream(edited)) {
        out.write(text.replace("trade SETTLED", "trade MATCHED").getBytes(StandardCharsets.UTF_8));
      }
    }
    Files.write(file, edited.toByteArray());
  }

  @Test
  void aSnapshotThatCannotBeWrittenStopsNothing() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    desk = Clubs.open(ledger, Samples.rules(RICH), file.resolve("snapshot"), () -> now);
    assertThat(desk.save()).isFalse();
    payIn("A", "EUR", 1_000);
  }
}

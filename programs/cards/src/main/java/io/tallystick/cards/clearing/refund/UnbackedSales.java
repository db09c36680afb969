package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.window.UnsettledWindows;
import io.tallystick.cards.scheme.window.WindowClock;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/**
 * Adds up an acquirer's unsettled records for its {@link RefundRoom}. It reads each record once,
 * and none from before the oldest unsettled window. Not thread-safe.
 */
public final class UnbackedSales {
  private final Ledger ledger;
  private final WindowClock clock;
  private final Ids ids = new Ids();

  private final Projection<UnsettledWindows> windows;

  /** By position. */
  private final Map<String, Projection<Sums>> sums = new HashMap<>();

  /**
   * The totals of the unsettled windows, in minor units.
   *
   * @param unbacked see {@link RefundRoom}
   * @param toKeptCards refunds and reversals that have credited kept cards
   * @param includes whether a time, in nanoseconds since 1970, is in one of these windows
   */
  public record Unsettled(long unbacked, long toKeptCards, LongPredicate includes) {}

  public UnbackedSales(Ledger ledger) {
    this.ledger = ledger;
    this.clock = new WindowClock(ledger);
    this.windows = UnsettledWindows.of(ledger);
  }

  /**
   * At least {@link Unsettled#unbacked}: all credits of the position since the oldest unsettled
   * window began.
   */
  long atMost(String member, String currency) {
    String position = Accounts.position(member, currency);
    long beganNs = new WindowReads(ledger).beganNs(windows.catchUp().oldest(currency));
    return credits(position, Ledger.NOW) - credits(position, beganNs);
  }

  private long credits(String position, long atNs) {
    return ledger.balances(List.of(position), atNs).get(position).creditsPosted();
  }

  public Unsettled read(String member, String currency) {

    UnsettledWindows unsettled = windows.catchUp();
    IntPredicate isUnsettled = window -> unsettled.includes(window, currency);
    Sums all =
        sums.computeIfAbsent(
                Accounts.position(member, currency),
                position -> new Records(position, currency).projection())
            .catchUp(ledger.newestNs());
    return new Unsettled(
        Sums.total(all.unbacked, isUnsettled),
        Sums.total(all.toKeptCards, isUnsettled),
        timeNs -> isUnsettled.test(clock.windowOf(timeNs)));
  }

  /** Minor units by window. Those of settled windows may be incomplete. */
  private static final class Sums implements Projection.State {
    final Map<Integer, Long> unbacked = new HashMap<>();
    final Map<Integer, Long> toKeptCards = new HashMap<>();

    /** The user data in which the feed passes on a record's changes, each with its window. */
    static UserData change(int window, long unbacked, int ownWindow, long toKeptCard) {
      return new UserData(new Id(ownWindow, toKeptCard), unbacked, window);
    }

    @Override
    public void apply(Settled record) {
      UserData change = record.data();
      unbacked.merge(change.data32(), change.data64(), Long::sum);
      toKeptCards.merge((int) change.data128().high(), change.data128().low(), Long::sum);
    }

    static long total(Map<Integer, Long> byWindow, IntPredicate isUnsettled) {
      return byWindow.keySet().stream().filter(isUnsettled::test).mapToLong(byWindow::get).sum();
    }
  }

  /** The records that the owner of a position has sent. */
  private final class Records implements Feed {
    private final String position;
    private final String currency;

    Records(String position, String currency) {
      this.position = position;
      this.currency = currency;
    }

    Projection<Sums> projection() {
      return new Projection<>(
          ledger,
          Projection.Definition.of(
              "unbacked-sales-1/" + position, this, Sums::new, KryoFormat.of(Sums.class)));
    }

    @Override
    public Progress read(Ledger any, long fromNs, long toNs, Consumer<Settled> each) {
      long beganNs = new WindowReads(ledger).beganNs(windows.state().oldest(currency));
      Deque<Settled> principal = new ArrayDeque<>();
      List<Original> part = new ArrayList<>();
      ledger.transfersOf(
          position,
          Math.max(fromNs, beganNs),
          toNs,
          row -> {
            if (isSent(row)) {
              principal.push(row);
            } else if (row.code() == Code.INTERCHANGE && !principal.isEmpty()) {
              part.add(new Original(principal.pop(), row));
            }
            if (part.size() == Originals.TOGETHER_MAX) {
              pass(part, each);
              part.clear();
            }
          });
      pass(part, each);
      return new Progress(toNs, 0);
    }

    private boolean isSent(Settled row) {
      return RecordCleared.read(row)
          .filter(record -> record.creditsAcquirer() == (credit(row) > 0))
          .isPresent();
    }

    private long credit(Settled row) {
      Movement moved = row.movement();
      return moved.credit().equals(position) ? moved.amount() : -moved.amount();
    }

    private void pass(List<Original> records, Consumer<Settled> each) {
      List<Id> onCards = new ArrayList<>();
      for (Original record : records) {
        RecordLine line = record.line();
        if (line.isReversal()) {
          onCards.add(RecordRows.id(line.keyArn(), true, ids));
        }
        onCards.add(RecordRows.id(line.keyArn(), false, ids));
      }
      Iterator<Lookup> found = ledger.findAll(onCards).iterator();
      if (!records.isEmpty()) {
        // The latest first, so that the others require no request.
        clock.windowOf(records.get(records.size() - 1).principal().timestampNs());
      }
      for (Original record : records) {
        Optional<Settled> own = found.next().transfer();
        Optional<Settled> reversed =
            record.line().isReversal() ? found.next().transfer() : Optional.empty();
        each.accept(record.principal().with(change(record, own, reversed), ""));
      }
    }

    /**
     * @param own the record's charge or credit on a kept card
     * @param reversed the same of the record that it reverses
     */
    private UserData change(Original record, Optional<Settled> own, Optional<Settled> reversed) {
      long amount = record.principal().movement().amount();
      long net = credit(record.principal()) + credit(record.interchange());
      int window = clock.windowOf(record.principal().timestampNs());
      if (credit(record.principal()) > 0) {
        return Sums.change(window, RefundRoom.unbackedPart(net, amount, own), window, 0);
      }
      if (own.isEmpty()) {
        return Sums.change(window, net, window, 0);
      }
      // A reversal is set against its own sale only, which may have settled.
      return reversed
          .map(
              sale ->
                  Sums.change(
                      clock.windowOf(sale.timestampNs()),
                      -RefundRoom.unbackedPart(-net, amount, reversed),
                      window,
                      -net))
          .orElseGet(() -> Sums.change(window, 0, window, -net));
    }
  }
}

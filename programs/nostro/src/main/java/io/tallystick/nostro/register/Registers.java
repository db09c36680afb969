package io.tallystick.nostro.register;

import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import io.tallystick.program.projection.Projection.Definition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The projection of each nostro account's {@link Register}. Not thread-safe. */
public final class Registers {
  private final MemberMoney money;
  private final Map<Nostro, Projection<Register>> projections = new HashMap<>();
  private final Set<Nostro> recalled = new HashSet<>();

  /** Registers of their own, for a reader that keeps the books between two calls. */
  public Registers(MemberMoney money) {
    this.money = money;
  }

  /**
   * Queries the process's registers, which stay in memory. Thread-safe: no part of the books may
   * leave the query.
   */
  public static <T> T query(MemberMoney money, Function<Registers, T> query) {
    Registers shared =
        money.books().shared(money.ledger(), Registers.class, () -> new Registers(money));
    synchronized (shared) {
      return query.apply(shared);
    }
  }

  /** The current books, in a register that reads no further and so may anticipate rows. */
  public static Register detached(NostroAccount account, boolean isWhole) {
    // Released first, since two copies of long books may not fit the heap.
    query(account.money(), shared -> shared.projections.remove(account.nostro()) != null);
    Registers own = new Registers(account.money());
    return isWhole ? own.recall(account.nostro()) : own.catchUp(account.nostro());
  }

  /** The register as it was last read. */
  public Register last(Nostro nostro) {
    return projections.containsKey(nostro)
        ? catchUp(nostro, projections.get(nostro).cursorNs())
        : catchUp(nostro);
  }

  /** Reads what the ledger has settled since the last call. */
  public Register catchUp(Nostro nostro) {
    return catchUp(nostro, money.ledger().newestNs());
  }

  /** Reads on to a time that has settled, in nanoseconds since 1970. */
  public Register catchUp(Nostro nostro, long toNs) {
    Projection<Register> projection = projections.computeIfAbsent(nostro, this::projection);
    Register register = projection.catchUp(toNs);
    projection.saveIfDue();
    return register.at(projection.cursorNs());
  }

  /** Switches to the whole books, which have their own snapshot, and catches up. */
  public Register recall(Nostro nostro) {
    if (recalled.add(nostro)) {
      projections.remove(nostro);
    }
    return catchUp(nostro);
  }

  private Projection<Register> projection(Nostro nostro) {
    NostroAccount account = new NostroAccount(money, nostro);
    boolean isWhole = recalled.contains(nostro);
    String name = account.projection(isWhole ? "nostro-books-2" : "recent-nostro-books-1");
    Supplier<Register> empty = () -> new Register(account, isWhole);
    Feed feed = (ledger, fromNs, toNs, each) -> records(account, fromNs, toNs, each);
    return new Projection<>(money.ledger(), Definition.of(name, feed, empty, Register.FORMAT));
  }

  /** Releases up to b8628f67 recorded decisions on the suspense account alone. */
  private static Feed.Progress records(
      NostroAccount account, long fromNs, long toNs, Consumer<Settled> each) {
    Ledger from = account.ledger();
    Deque<Settled> decisions = new ArrayDeque<>();
    Feed.Progress suspense =
        Feed.ofAccount(account.suspense())
            .where(row -> row.code() == Codes.BANK_ASSIGNED)
            .read(from, fromNs, toNs, decisions::add);
    from.transfersOf(
        account.bank(),
        fromNs,
        toNs,
        row -> {
          while (!decisions.isEmpty() && decisions.peek().timestampNs() < row.timestampNs()) {
            each.accept(decisions.remove());
          }
          if (row.code() != Codes.BANK_ASSIGNED) {
            each.accept(row);
          }
        });
    decisions.forEach(each);
    // A register reads only up to a time that has settled.
    return new Feed.Progress(toNs, suspense.skipped());
  }
}

package io.tallystick.nostro.register;

import io.tallystick.base.Checks;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.money.BankIds;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Projection;
import java.util.Collection;
import java.util.HexFormat;

/**
 * The books of a nostro account, from their snapshot and later transfers. They lack what is old and
 * finished until that is {@linkplain #recall recalled}. Not thread-safe.
 */
public final class Register {
  /** Digits of a name in commands. */
  private static final int NAME_LENGTH = 12;

  private final Ledger ledger;
  private final BankIds ids;
  private RegisterState.Definition definition;
  private Projection<RegisterState> projection;
  private RegisterState state;
  private long readToNs;
  private long latestNs;

  public Register(Ledger ledger, String program, Nostro nostro) {
    this.ledger = ledger;
    this.ids = new BankIds(program);
    this.definition = new RegisterState.Definition(ledger, program, nostro, /* isWhole= */ false);
    this.projection = new Projection<>(ledger, definition);
    this.state = definition.empty();
  }

  /**
   * Switches to the whole books, which the next {@link #catchUp} reads. They have their own
   * snapshot.
   */
  public Register recall() {
    if (!definition.isWhole()) {
      definition = definition.whole();
      projection = new Projection<>(ledger, definition);
      state = definition.empty();
      readToNs = 0;
      latestNs = 0;
    }
    return this;
  }

  /** Reads what the ledger has settled since the last call. */
  public Register catchUp() {
    return catchUp(ledger.newestNs());
  }

  /** Reads on to a time. */
  public Register catchUp(long nowNs) {
    if (nowNs <= readToNs) {
      return this;
    }
    Checks.that(latestNs == readToNs, "a register that has anticipated rows reads no further");
    state = projection.catchUp(nowNs);
    projection.saveIfDue();
    readToNs = nowNs;
    latestNs = nowNs;
    return this;
  }

  public NostroBooks books() {
    return state.books;
  }

  /** The time up to which the ledger is read. */
  public long readToNs() {
    return readToNs;
  }

  /** The time of the account's first transfer; {@link Long#MAX_VALUE} without one. */
  public long firstNs() {
    return state.firstNs;
  }

  /** Members that have been credited or debited with a payment. */
  public Collection<String> members() {
    return state.members;
  }

  public int turns() {
    return state.turns;
  }

  /** How often decisions have used a key. */
  public int uses(String key) {
    return state.uses.getOrDefault(key, 0);
  }

  /** Whether an entry is matched with a manual pay-in or draw, or operators have taken it back. */
  public boolean isMatched(Typed typed) {
    return state.matchedTyped.contains(typed.id().toString());
  }

  /**
   * Whether an earlier release put the payment into suspense; a decision about it may be waiting.
   */
  public boolean isFormer(BankPayment payment) {
    return state.former.wasOpen(payment);
  }

  /** Whether a text has the form of a {@link #name}. */
  public static boolean isName(String text) {
    return text.length() == NAME_LENGTH && text.chars().allMatch(HexFormat::isHexDigit);
  }

  /** The name of a payment or open item in commands. */
  public String name(String key) {
    return KeyedIds.hex(ids.entry(key)).substring(0, NAME_LENGTH);
  }

  /**
   * The number of a payment's next move. A refusal may have used up the id of a former entry's
   * first.
   */
  public int nextMove(BankPayment payment) {
    boolean isUsedUp =
        payment.moves() == 0
            && state.former.wasOpen(payment)
            && ledger.isRefused(ids.moved(payment.key(), 1));
    return payment.moves() + (isUsedUp ? 2 : 1);
  }

  /**
   * Applies a row before the ledger has settled it. Afterwards this register cannot catch up, and
   * it is wrong if the ledger refuses the row.
   */
  public void anticipate(Posting row) {
    latestNs++;
    state.apply(Settled.of(row, PublicId.NONE, latestNs));
    Checks.that(!state.needsReplay(), "a load recalls the books before it books anything old");
  }
}

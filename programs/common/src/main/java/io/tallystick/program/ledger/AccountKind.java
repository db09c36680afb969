package io.tallystick.program.ledger;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The accounts of all programs, by the part of their names before the first colon. Another
 * participant's account is shown as {@code @owner/name} or as a number, so it never matches.
 */
public enum AccountKind {
  CONTROL(Ops.CONTROL, 700, null),
  ANCHOR(SharedAccounts.ANCHOR, 700, null),
  ANCHORED(SharedAccounts.ANCHORED, 700, null),
  EXTERNAL("ext", 640, null),

  MARK("mark", 700, Program.CARDS),
  MARKED("marked", 700, Program.CARDS),
  ARBITRATIONS("arbitrations", 700, Program.CARDS),
  SUSPENDED("suspended", 700, Program.CARDS),
  WITHHELD("withheld", 700, Program.CARDS),
  POSITION("pos", 610, Program.CARDS),
  SETTLEMENT("set", 620, Program.CARDS),
  COLLATERAL("col", 630, Program.CARDS),
  CARD_BANKS("cards-", 900, Program.CARDS),

  TURN("turn", 899, Program.FX),
  TURNED("turned", 899, Program.FX),
  SNAPSHOTS("snapshots", 854, Program.FX),
  DESK_BALANCE("fx", 800, Program.FX),
  LINE("line", 810, Program.FX),
  NOSTRO("nostro", 820, Program.FX),
  OUTSIDE("outside", 820, Program.FX),
  OVERDRAFT("overdraft", 820, Program.FX),
  DESK_BANKS("fx-", 900, Program.FX),

  QUEUE("queue", 862, Program.FX),
  QUEUED("queued", 862, Program.FX),
  QUEUE_BALANCE("pay", 860, Program.FX),
  ADVANCES("lsm", 861, Program.FX),
  EMPTY("lsm-empty", 861, Program.FX),
  QUEUE_DEBT("queue-owes", 900, Program.FX);

  /** A command line, with its queue and its settlement banks. */
  public enum Program {
    CARDS,
    FX
  }

  private static final Map<String, AccountKind> BY_WORD =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(kind -> kind.word, Function.identity()));

  /** With a final hyphen it stands for all words that begin with it. */
  private final String word;

  private final int code;

  /** Null if the programs share the account. */
  private final Program program;

  AccountKind(String word, int code, Program program) {
    this.word = word;
    this.code = code;
    this.program = program;
  }

  /** The kind of an account by its name; empty if no program has such a name. */
  public static Optional<AccountKind> of(String account) {
    int colon = account.indexOf(':');
    String word = colon < 0 ? account : account.substring(0, colon);
    AccountKind kind = BY_WORD.get(word);
    return Optional.ofNullable(
        kind != null ? kind : BY_WORD.get(word.substring(0, word.indexOf('-') + 1)));
  }

  /**
   * Whether a program has opened an account. A user's own account in the same scope may have a
   * similar name, such as {@code nostro:YZ}.
   *
   * @param code the account's {@code code}
   */
  public static boolean isOfProgram(String account, int code) {
    return of(account).filter(kind -> kind.code == code).isPresent();
  }

  /** The {@code code} of these accounts. */
  public int code() {
    return code;
  }

  /** Whether a program uses these accounts. */
  public boolean isUsedBy(Program user) {
    return program == null || program == user;
  }

  /** Whether an account is of this kind. */
  public boolean includes(String account) {
    return of(account).orElse(null) == this;
  }
}

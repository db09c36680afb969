package io.tallystick.protocol;

import java.util.List;

/** Bits of an account's {@code flags}. */
public final class AccountFlags {
  /** Succeeds or fails together with the next row of the body. */
  public static final int LINKED = 1;

  /** Pending and posted debits stay within posted credits. */
  public static final int DEBITS_MUST_NOT_EXCEED_CREDITS = 2;

  /** Pending and posted credits stay within posted debits. */
  public static final int CREDITS_MUST_NOT_EXCEED_DEBITS = 4;

  /** Keeps every change of its balances as a balance entry. */
  public static final int HISTORY = 8;

  /** Accepts no transfers but voids; set at creation or by a closing transfer. */
  public static final int CLOSED = 32;

  /** Debits require a grant from the account's actor. */
  public static final int GUARDED = 64;

  /**
   * Accepts credits only from its owner and operators; set at creation or later, and never cleared.
   * Requires format 3.
   */
  public static final int RESTRICTED = 128;

  /**
   * The request names the account's owner, see {@link AccountRequest#OWNER}. It describes the
   * record, and is not a flag of the account. Requires format 4.
   */
  public static final int NAMES_OWNER = 1024;

  /** Bits refused with {@code reserved_flag}; 16 is TigerBeetle's {@code imported}. */
  public static final int RESERVED =
      0xFFFF
          & ~(LINKED
              | DEBITS_MUST_NOT_EXCEED_CREDITS
              | CREDITS_MUST_NOT_EXCEED_DEBITS
              | HISTORY
              | CLOSED
              | GUARDED
              | RESTRICTED
              | NAMES_OWNER);

  private static final FlagNames NAMES =
      new FlagNames(
          "linked",
          "debits_must_not_exceed_credits",
          "credits_must_not_exceed_debits",
          "history",
          null,
          "closed",
          "guarded",
          "restricted");

  private AccountFlags() {}

  /**
   * Whether a request may be a retry of the one that created the account, which may have been
   * closed or restricted since. An account created closed can never be reopened, since nothing can
   * be pending on it.
   *
   * @param asked flags in the request
   * @param now flags of the account
   */
  public static boolean mayHaveCreated(int asked, int now) {
    return ((asked & ~NAMES_OWNER) | (now & (CLOSED | RESTRICTED))) == now;
  }

  /** Names of the set bits, lowest bit first; {@code reserved_N} for a bit without a name. */
  public static List<String> names(int flags) {
    return NAMES.names(flags);
  }

  /**
   * Names for the field {@code flags} of a response. Released clients refuse names that they do not
   * know, so {@link #RESTRICTED} has a field of its own.
   */
  public static List<String> namesInResponse(int flags) {
    return names(flags & ~(RESTRICTED | NAMES_OWNER));
  }

  /**
   * The bit for a name.
   *
   * @throws io.tallystick.base.TallystickException {@code flag_unknown} (INVALID)
   */
  public static int of(String name) {
    return NAMES.of(name);
  }
}

package io.tallystick.ledger;

import static io.tallystick.ledger.state.AccountTable.CREDITS_PENDING;
import static io.tallystick.ledger.state.AccountTable.CREDITS_POSTED;
import static io.tallystick.ledger.state.AccountTable.DEBITS_PENDING;
import static io.tallystick.ledger.state.AccountTable.DEBITS_POSTED;
import static io.tallystick.protocol.TransferFlags.BALANCING_CREDIT;
import static io.tallystick.protocol.TransferFlags.BALANCING_DEBIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_CREDIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_DEBIT;
import static io.tallystick.protocol.TransferFlags.PENDING;
import static io.tallystick.protocol.TransferFlags.POST_PENDING_TRANSFER;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;

import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.member.Authority;
import io.tallystick.ledger.state.AccountTable;
import io.tallystick.ledger.state.IdMap;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.ledger.state.LedgerTable;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.GuardedBlocks;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;

/**
 * Decides a transfer based on the state, in TigerBeetle's order of precedence (its 2026 releases).
 * Changes only the {@link TransferEvent}, which receives slots and the actual amount.
 */
final class TransferRules {
  static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final LedgerState state;
  private final AccountTable accounts;
  private final TransferDuplicates duplicates;
  private final ResolutionRules resolutions;
  private final EscrowRules escrows;
  private final KeyLimitRules keyLimits;
  private int reservedFlags;
  private boolean checksPayers;
  private boolean blocksGuarded;
  private int pendingsMax;
  private boolean sharesPendings;

  TransferRules(LedgerState state, PastTransfers past) {
    this.state = state;
    this.accounts = state.accounts();
    this.duplicates = new TransferDuplicates(past);
    this.escrows = new EscrowRules(state);
    this.keyLimits = new KeyLimitRules(state, escrows);
    this.resolutions = new ResolutionRules(state, past, escrows);
  }

  /**
   * Begins a batch with this limit on open pending transfers.
   *
   * @param format the {@link BatchFormat} version whose rules apply
   * @param shares whether participants share the places, see {@link #mayOpen}
   */
  void beginBatch(int format, int newPendingsMax, boolean shares) {
    reservedFlags = TransferFlags.RESERVED | (format < BatchFormat.CONTRACTS ? Escrows.FLAGS : 0);
    pendingsMax = newPendingsMax;
    sharesPendings = shares;
    checksPayers = Math.max(format, state.format()) >= BatchFormat.LIMITS;
    blocksGuarded = format >= BatchFormat.CAPPED;
  }

  /** Begins a batch of stored records. They do not show which limits and caps were in force. */
  void beginReplay() {
    beginBatch(BatchFormat.NEWEST, LedgerLimits.PENDINGS_MAX_MAX, false);
    checksPayers = false;
  }

  /** Decides a transfer that does not belong to a broken chain. */
  TransferResult judge(TransferEvent t) {
    TransferResult malformed = beforeDuplicates(t, reservedFlags);
    if (malformed != null) {
      return malformed;
    }
    TransferResult duplicate = duplicates.judge(t);
    if (duplicate != null) {
      return duplicate;
    }
    if (t.isLimited && !keyLimits.permits(t)) {
      return TransferResult.TRANSFER_NOT_PERMITTED;
    }
    TransferResult result = judgeNew(t);
    return result == TransferResult.CREATED && closesGuarded(t)
        ? TransferResult.CREDIT_ACCOUNT_GUARDED
        : result;
  }

  /**
   * Whether a credit would close a guarded account, and is no operator's block. Not checked for
   * stored records, since some are older than this rule.
   */
  private boolean closesGuarded(TransferEvent t) {
    return t.has(CLOSING_CREDIT) && (t.creditFlags & AccountFlags.GUARDED) != 0 && !isBlock(t);
  }

  private boolean isBlock(TransferEvent t) {
    return blocksGuarded
        && t.debits == Authority.ANY_OWNER
        && GuardedBlocks.isBlock(t.buffer, t.at);
  }

  /** Checks that precede the search for duplicates; null if they pass. */
  static TransferResult beforeDuplicates(TransferEvent t, int reserved) {
    return TransferRequest.timestamp(t.buffer, t.at) == 0
        ? id(t, reserved)
        : TransferResult.TIMESTAMP_MUST_BE_ZERO;
  }

  /**
   * Decides a transfer whose id is new, or a stored record; {@code CREATED} if no rule refuses it.
   */
  TransferResult judgeNew(TransferEvent t) {
    if (t.has(POST_PENDING_TRANSFER | VOID_PENDING_TRANSFER)) {
      return resolutions.judge(t);
    }
    TransferResult malformed = fields(t);
    if (malformed != null) {
      return malformed;
    }
    TransferResult accountsAreWrong = accounts(t);
    if (accountsAreWrong != null) {
      return accountsAreWrong;
    }
    if (t.fulfilment != null) {
      return TransferResult.FULFILMENT_WRONG;
    }
    TransferResult noAgent = t.has(TransferFlags.ESCROW) ? escrows.findAgent(t) : null;
    return noAgent == null ? amounts(t) : noAgent;
  }

  /** Follows the current chain through a transfer that was created. */
  void created(TransferEvent t) {
    escrows.follow(t);
  }

  /** Checks flags and id, which take precedence over everything else; null if they are valid. */
  static TransferResult id(TransferEvent t, int reserved) {
    if (t.has(reserved)) {
      return TransferResult.RESERVED_FLAG;
    }
    if (isZero(t.idHigh, t.idLow)) {
      return TransferResult.ID_MUST_NOT_BE_ZERO;
    }
    return isIntMax(t.idHigh, t.idLow) ? TransferResult.ID_MUST_NOT_BE_INT_MAX : null;
  }

  private TransferResult fields(TransferEvent t) {
    boolean escrow = t.has(Escrows.FLAGS);
    if (escrow && EscrowRules.hasExclusiveFlags(t)) {
      return TransferResult.FLAGS_ARE_MUTUALLY_EXCLUSIVE;
    }
    if (isZero(t.debitHigh, t.debitLow)) {
      return TransferResult.DEBIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
    }
    if (isIntMax(t.debitHigh, t.debitLow)) {
      return TransferResult.DEBIT_ACCOUNT_ID_MUST_NOT_BE_INT_MAX;
    }
    if (isZero(t.creditHigh, t.creditLow)) {
      return TransferResult.CREDIT_ACCOUNT_ID_MUST_NOT_BE_ZERO;
    }
    if (isIntMax(t.creditHigh, t.creditLow)) {
      return TransferResult.CREDIT_ACCOUNT_ID_MUST_NOT_BE_INT_MAX;
    }
    if (t.debitLow == t.creditLow && t.debitHigh == t.creditHigh) {
      return TransferResult.ACCOUNTS_MUST_BE_DIFFERENT;
    }
    if (!escrow && !isZero(t.pendingHigh, t.pendingLow)) {
      return TransferResult.PENDING_ID_MUST_BE_ZERO;
    }
    if (!t.has(PENDING)) {
      if (t.timeoutSeconds != 0) {
        return TransferResult.TIMEOUT_RESERVED_FOR_PENDING_TRANSFER;
      }
      if (t.has(CLOSING_DEBIT | CLOSING_CREDIT)) {
        return TransferResult.CLOSING_TRANSFER_MUST_BE_PENDING;
      }
    }
    if (escrow && t.timeoutSeconds == 0) {
      return TransferResult.ESCROW_NEEDS_TIMEOUT;
    }
    if (t.ledger == 0) {
      return TransferResult.LEDGER_MUST_NOT_BE_ZERO;
    }
    if (state.ledgers().find(t.ledger) == LedgerTable.ABSENT) {
      return TransferResult.LEDGER_NOT_FOUND;
    }
    return t.code == 0 ? TransferResult.CODE_MUST_NOT_BE_ZERO : null;
  }

  private TransferResult accounts(TransferEvent t) {
    int debit = t.debitFound;
    t.debitFlags = debit == IdMap.ABSENT ? 0 : accounts.flags(debit);
    if (!owned(t)) {
      return TransferResult.ACCOUNT_NOT_OWNED;
    }
    if ((t.debitFlags & AccountFlags.GUARDED) != 0) {
      TransferResult unauthorised = authorised(t);
      if (unauthorised != null) {
        return unauthorised;
      }
    }
    if (debit == IdMap.ABSENT) {
      return TransferResult.DEBIT_ACCOUNT_NOT_FOUND;
    }
    int credit = t.creditFound;
    if (credit == IdMap.ABSENT) {
      return TransferResult.CREDIT_ACCOUNT_NOT_FOUND;
    }
    t.debitSlot = debit;
    t.creditSlot = credit;
    t.creditFlags = accounts.flags(credit);
    int ledger = accounts.ledgerIndex(debit);
    if (ledger != accounts.ledgerIndex(credit)) {
      return TransferResult.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
    }
    if (t.ledger != state.ledgers().number(ledger)) {
      return TransferResult.TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS;
    }
    if ((t.debitFlags & AccountFlags.CLOSED) != 0) {
      return TransferResult.DEBIT_ACCOUNT_ALREADY_CLOSED;
    }
    return creditable(t, accounts, credit);
  }

  /** Checks that the credit account accepts a transfer, hold or post; null if so. */
  static TransferResult creditable(TransferEvent t, AccountTable accounts, int credit) {
    // One test covers both flags, since nearly all accounts have neither.
    if ((t.creditFlags & (AccountFlags.CLOSED | AccountFlags.RESTRICTED)) == 0) {
      return null;
    }
    if ((t.creditFlags & AccountFlags.CLOSED) != 0) {
      return TransferResult.CREDIT_ACCOUNT_ALREADY_CLOSED;
    }
    return t.mayDecideFor(accounts.owner(credit)) ? null : TransferResult.CREDIT_ACCOUNT_RESTRICTED;
  }

  /**
   * Checks that the grant for a guarded account's debit belongs to its current claim; null if so.
   */
  private TransferResult authorised(TransferEvent t) {
    if (t.granted == 0) {
      return TransferResult.AUTHORISATION_REQUIRED;
    }
    int guard = state.guards().find(t.debitHigh, t.debitLow);
    if (guard == IdMap.ABSENT || state.guards().incarnation(guard) != t.granted) {
      return TransferResult.AUTHORISATION_STALE;
    }
    t.incarnation = t.granted;
    t.guardSlot = guard;
    return null;
  }

  /**
   * Whether the submitter may debit the debit account and, if requested, close or balance the
   * credit account. Balancing is restricted because the amount moved reveals the account's balance.
   */
  private boolean owned(TransferEvent t) {
    if (t.debits == Authority.ANY_OWNER) {
      return true;
    }
    boolean debit = t.debitFound == IdMap.ABSENT || t.mayDecideFor(accounts.owner(t.debitFound));
    boolean credit =
        !t.has(CLOSING_CREDIT | BALANCING_CREDIT)
            || t.creditFound == IdMap.ABSENT
            || t.mayDecideFor(accounts.owner(t.creditFound));
    return debit && credit;
  }

  private TransferResult amounts(TransferEvent t) {
    long debitsPending = accounts.balance(t.debitSlot, DEBITS_PENDING);
    long debitsPosted = accounts.balance(t.debitSlot, DEBITS_POSTED);
    long creditsPending = accounts.balance(t.creditSlot, CREDITS_PENDING);
    long creditsPosted = accounts.balance(t.creditSlot, CREDITS_POSTED);
    long debits = debitsPending + debitsPosted;
    long credits = creditsPending + creditsPosted;
    long amount = t.amount;
    if (t.has(BALANCING_DEBIT)) {
      amount = atMost(amount, accounts.balance(t.debitSlot, CREDITS_POSTED) - debits);
    }
    if (t.has(BALANCING_CREDIT)) {
      amount = atMost(amount, accounts.balance(t.creditSlot, DEBITS_POSTED) - credits);
    }
    t.actualAmount = amount;
    if (checksPayers && !t.mayDecideFor(accounts.owner(t.creditSlot)) && cannotPay(t, debits)) {
      return payersRefusal(t, debitsPending, debitsPosted);
    }
    if (t.has(PENDING) && overflows(amount, debitsPending)) {
      return TransferResult.OVERFLOWS_DEBITS_PENDING;
    }
    if (t.has(PENDING) && overflows(amount, creditsPending)) {
      return TransferResult.OVERFLOWS_CREDITS_PENDING;
    }
    if (overflows(amount, debitsPosted)) {
      return TransferResult.OVERFLOWS_DEBITS_POSTED;
    }
    if (overflows(amount, creditsPosted)) {
      return TransferResult.OVERFLOWS_CREDITS_POSTED;
    }
    if (overflows(amount, debits)) {
      return TransferResult.OVERFLOWS_DEBITS;
    }
    if (overflows(amount, credits)) {
      return TransferResult.OVERFLOWS_CREDITS;
    }
    if (overflows(t.timestamp, t.timeoutSeconds * NANOS_PER_SECOND)) {
      return TransferResult.OVERFLOWS_TIMEOUT;
    }
    return limits(t, debits, credits + amount);
  }

  /** Whether the payer lacks the funds, or the headroom under its net debit cap. */
  private boolean cannotPay(TransferEvent t, long debits) {
    return t.actualAmount < 0
        || lacksFunds(t, debits)
        || state.positions().exceedsCap(t.debitSlot, t.actualAmount);
  }

  private boolean lacksFunds(TransferEvent t, long debits) {
    return (t.debitFlags & AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) != 0
        && t.actualAmount > accounts.balance(t.debitSlot, CREDITS_POSTED) - debits;
  }

  /**
   * The result for a payer that cannot pay: the usual order without the payee's checks. Otherwise
   * an empty account could find the payee's totals by trying amounts.
   */
  private TransferResult payersRefusal(TransferEvent t, long debitsPending, long debitsPosted) {
    if (t.has(PENDING) && overflows(t.actualAmount, debitsPending)) {
      return TransferResult.OVERFLOWS_DEBITS_PENDING;
    }
    if (overflows(t.actualAmount, debitsPosted)) {
      return TransferResult.OVERFLOWS_DEBITS_POSTED;
    }
    if (overflows(t.actualAmount, debitsPending + debitsPosted)) {
      return TransferResult.OVERFLOWS_DEBITS;
    }
    if (overflows(t.timestamp, t.timeoutSeconds * NANOS_PER_SECOND)) {
      return TransferResult.OVERFLOWS_TIMEOUT;
    }
    return lacksFunds(t, debitsPending + debitsPosted)
        ? TransferResult.EXCEEDS_CREDITS
        : TransferResult.EXCEEDS_NET_DEBIT_CAP;
  }

  private TransferResult limits(TransferEvent t, long debits, long creditsAfter) {
    if (lacksFunds(t, debits)) {
      return TransferResult.EXCEEDS_CREDITS;
    }
    if ((t.creditFlags & AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS) != 0
        && creditsAfter > accounts.balance(t.creditSlot, DEBITS_POSTED)) {
      return TransferResult.EXCEEDS_DEBITS;
    }
    return t.has(PENDING) && !mayOpen(accounts.owner(t.debitSlot))
        ? TransferResult.TOO_MANY_PENDING
        : TransferResult.CREATED;
  }

  /**
   * Whether an owner's accounts may be debited by a further pending transfer. If places are shared,
   * a participant can open one only while it has fewer open than there are free places. So a single
   * participant gets half of the places, two get a third each, and a new one always finds some
   * (dynamic thresholds for shared-memory queues, Choudhury and Hahne, 1998). Only the total limit
   * applies to the operator's accounts.
   */
  private boolean mayOpen(int owner) {
    int free = pendingsMax - state.pendings().open();
    return free > 0
        && (!sharesPendings
            || owner == Authority.OPERATORS
            || state.pendings().openOf(owner) < free);
  }

  /** The smaller of an unsigned amount and the available one; 0 if that is negative. */
  private static long atMost(long amount, long available) {
    long most = Math.max(available, 0);
    return Long.compareUnsigned(amount, most) < 0 ? amount : most;
  }

  /** Whether the sum of an unsigned amount and a balance exceeds 2^63-1. */
  static boolean overflows(long amount, long balance) {
    return amount < 0 || amount + balance < 0;
  }

  static boolean isZero(long high, long low) {
    return (high | low) == 0;
  }

  static boolean isIntMax(long high, long low) {
    return (high & low) == -1;
  }
}

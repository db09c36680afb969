package io.tallystick.ledger.format;

import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.GuardedBlocks;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.ParticipantRequest;

/**
 * Format versions of entries and sealed batches (docs/internals/batch-format.md#versions). Each
 * version includes the earlier ones. An entry has the lowest version that its content requires, so
 * that earlier releases can read it, and it is always applied by the rules of that version.
 */
public final class BatchFormat {
  /** Readable by every release. */
  public static final int FIRST = 1;

  /** Adds names, notes and submitting keys of transfers, and account names in all scripts. */
  public static final int ANNOTATED = 2;

  /** Adds the account flag {@code restricted} and bodies of restrictions. */
  public static final int RESTRICTED = 3;

  /** Adds escrows, issued and private ledgers, and accounts opened for another owner. */
  public static final int CONTRACTS = 4;

  /** Adds limited keys and net debit caps; see also {@code BatchFlags.CHECKS_PAYERS}. */
  public static final int LIMITS = 5;

  /** Adds the salt, which every entry from this version on has, and limits to own accounts. */
  public static final int SALTED = 6;

  /** Adds participants whose default net debit cap is 0, and blocks of guarded accounts. */
  public static final int CAPPED = 7;

  /** The newest version that this release reads and writes. */
  public static final int NEWEST = CAPPED;

  private BatchFormat() {}

  /**
   * The lowest version whose rules cover a body's rows. Names and notes are not considered, since
   * they affect no decision.
   *
   * @param kind the body kind's wire number
   * @param records contains {@code rows} request records from {@code offset} on
   */
  public static int ofRows(int kind, int rows, byte[] records, int offset) {
    return switch (kind) {
      case EntryLayout.TRANSFERS -> ofTransfers(rows, records, offset);
      case EntryLayout.ACCOUNTS -> ofAccounts(flagsOf(rows, records, offset));
      case EntryLayout.LEDGERS -> ofLedgers(rows, records, offset);
      case EntryLayout.PARTICIPANTS -> ofParticipants(rows, records, offset);
      case EntryLayout.RESTRICTIONS -> RESTRICTED;
      default -> FIRST;
    };
  }

  /** The flags of all rows together. Accounts and transfers have them at the same offset. */
  private static int flagsOf(int rows, byte[] records, int offset) {
    int flags = 0;
    for (int row = 0; row < rows; row++) {
      flags |= AccountRequest.flags(records, offset + row * AccountRequest.BYTES);
    }
    return flags;
  }

  private static int ofTransfers(int rows, byte[] records, int offset) {
    int flags = flagsOf(rows, records, offset);
    for (int row = 0; (flags & TransferFlags.CLOSING_CREDIT) != 0 && row < rows; row++) {
      if (GuardedBlocks.isBlock(records, offset + row * TransferRequest.BYTES)) {
        return CAPPED;
      }
    }
    return (flags & Escrows.FLAGS) != 0 ? CONTRACTS : FIRST;
  }

  private static int ofAccounts(int flags) {
    if ((flags & AccountFlags.NAMES_OWNER) != 0) {
      return CONTRACTS;
    }
    return (flags & AccountFlags.RESTRICTED) != 0 ? RESTRICTED : FIRST;
  }

  private static int ofLedgers(int rows, byte[] records, int offset) {
    for (int row = 0; row < rows; row++) {
      if (LedgerRequest.hasOptions(records, offset + row * LedgerRequest.BYTES)) {
        return CONTRACTS;
      }
    }
    return FIRST;
  }

  private static int ofParticipants(int rows, byte[] records, int offset) {
    for (int row = 0; row < rows; row++) {
      int flags = ParticipantRequest.flags(records, offset + row * ParticipantRequest.BYTES);
      if ((flags & ParticipantRequest.ZERO_CAP) != 0) {
        return CAPPED;
      }
    }
    return FIRST;
  }

  /** The lowest version whose rules cover a side item of a {@link SideKind}. */
  public static int ofValue(int kind, byte[] value, int offset, int length) {
    return switch (kind) {
      case SideKind.FULFILMENT, SideKind.DECISION -> CONTRACTS;
      case SideKind.LIMITS -> KeyLimit.anyConfined(value, offset, length) ? SALTED : LIMITS;
      case SideKind.CAPS -> LIMITS;
      default -> FIRST;
    };
  }

  /**
   * The version of an entry's sealed batch. Version 2 is only kept if annotations were stored. A
   * later version is always kept, since its rules decided the results.
   *
   * @param annotated whether the batch's side section contains items of version 2
   */
  public static int ofSealed(int entryVersion, boolean annotated) {
    if (entryVersion > ANNOTATED) {
      return entryVersion;
    }
    return annotated ? ANNOTATED : FIRST;
  }
}

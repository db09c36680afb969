package io.tallystick.ledger.state;

import io.tallystick.base.LittleEndian;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.TransferFlags;

/**
 * Open pending transfers. 16 words a slot:
 *
 * <pre>
 * 0 id low    3 debit slot | credit slot  6 node | code | flags  9 user_data_128 high
 * 1 id high   4 expiry (0 = never)        7 user_data_64         10 user_data_32
 * 2 amount    5 record number             8 user_data_128 low    15 next free slot + 1
 * </pre>
 *
 * Word 3: debit account's slot above. Word 6: place in the {@link ExpiryHeap} + 1 above, code from
 * bit 16, flags below. A free slot is zero but for word 15.
 *
 * <p>An escrow has the number of its submitter above in word 10, and the slot of its agent in word
 * 11 or its condition in words 11 to 14.
 */
public final class PendingTable {
  private static final int SHIFT = 4;
  private static final int ID_LOW = 0;
  private static final int ID_HIGH = 1;
  private static final int AMOUNT = 2;
  private static final int ACCOUNTS = 3;
  private static final int EXPIRY = 4;
  private static final int NUMBER = 5;
  private static final int NODE_CODE_FLAGS = 6;
  private static final int USER_DATA_64 = 7;
  private static final int USER_DATA_128_LOW = 8;
  private static final int USER_DATA_128_HIGH = 9;
  private static final int USER_DATA_32 = 10;
  private static final int USED_WORDS = 11;
  private static final int TERMS = 11;
  private static final int CONDITION_WORDS = Escrows.CONDITION_BYTES / Long.BYTES;
  private static final int NEXT_FREE = 15;
  private static final long LOW_HALF = 0xFFFF_FFFFL;
  private static final int SHORT_MASK = 0xFFFF;

  private final PagedLongs words;
  private final PagedLongs scalars;
  private final IdMap map;
  private final ExpiryHeap expiries;
  private final AccountTable accounts;
  private final OwnerCounts byOwner;

  PendingTable(
      PagedLongs words,
      PagedLongs scalars,
      IdMap map,
      PagedLongs heap,
      AccountTable accounts,
      OwnerCounts byOwner) {
    this.words = words;
    this.scalars = scalars;
    this.map = map;
    this.expiries = new ExpiryHeap(heap, scalars, this);
    this.accounts = accounts;
    this.byOwner = byOwner;
  }

  public int open() {
    return (int) scalars.get(Scalars.PENDINGS_OPEN);
  }

  /**
   * Number of open pending transfers that debit an owner's accounts. The debit side counts, because
   * it opens, posts and voids them, whereas the credit side has no control over them.
   */
  public int openOf(int owner) {
    return byOwner.of(owner);
  }

  /** Highest number that were ever open at once; this number takes no further memory. */
  public int places() {
    return (int) (words.length() >>> SHIFT);
  }

  public ExpiryHeap expiries() {
    return expiries;
  }

  /** The slot of an open pending transfer, or {@link IdMap#ABSENT}. */
  public int find(long idHigh, long idLow) {
    return map.find(idHigh, idLow);
  }

  public void add(NewPending pending) {
    int slot = take();
    long at = (long) slot << SHIFT;
    words.set(at + ID_LOW, pending.idLow);
    words.set(at + ID_HIGH, pending.idHigh);
    words.set(at + AMOUNT, pending.amount);
    words.set(at + ACCOUNTS, ((long) pending.debitSlot << Integer.SIZE) | pending.creditSlot);
    words.set(at + EXPIRY, pending.expiry);
    words.set(at + NUMBER, pending.number);
    words.set(at + NODE_CODE_FLAGS, ((long) pending.code << 16) | pending.flags);
    words.set(at + USER_DATA_64, pending.userData64);
    words.set(at + USER_DATA_128_LOW, pending.userData128Low);
    words.set(at + USER_DATA_128_HIGH, pending.userData128High);
    words.set(at + USER_DATA_32, Integer.toUnsignedLong(pending.userData32));
    if ((pending.flags & Escrows.FLAGS) != 0) {
      addTerms(at, pending);
    }
    map.put(pending.idHigh, pending.idLow, slot);
    if (pending.expiry != 0) {
      expiries.add(pending.expiry, pending.number, slot);
    }
    scalars.set(Scalars.PENDINGS_OPEN, open() + 1L);
    byOwner.add(accounts.owner(pending.debitSlot), 1);
  }

  private void addTerms(long at, NewPending escrow) {
    words.set(
        at + USER_DATA_32,
        Integer.toUnsignedLong(escrow.userData32) | ((long) escrow.submitter << Integer.SIZE));
    if ((escrow.flags & TransferFlags.ESCROW) != 0) {
      words.set(at + TERMS, escrow.agentSlot);
      return;
    }
    for (int i = 0; i < CONDITION_WORDS; i++) {
      words.set(
          at + TERMS + i,
          LittleEndian.getLong(escrow.condition, escrow.conditionAt + i * Long.BYTES));
    }
  }

  /** Removes a pending transfer; its slot becomes zero and free. */
  public void remove(int slot) {
    if (expiry(slot) != 0) {
      expiries.remove((int) (word(slot, NODE_CODE_FLAGS) >>> Integer.SIZE) - 1);
    }
    map.remove(idHigh(slot), idLow(slot));
    byOwner.add(accounts.owner(debitSlot(slot)), -1);
    long at = (long) slot << SHIFT;
    int used = (flags(slot) & Escrows.FLAGS) == 0 ? USED_WORDS : TERMS + CONDITION_WORDS;
    for (int i = 0; i < used; i++) {
      words.set(at + i, 0);
    }
    words.set(at + NEXT_FREE, scalars.get(Scalars.PENDING_FREE));
    scalars.set(Scalars.PENDING_FREE, slot + 1L);
    scalars.set(Scalars.PENDINGS_OPEN, open() - 1L);
  }

  /** Recomputes the counts by owner after a restore; free slots have no id. */
  void rebuild() {
    for (int slot = 0; slot < places(); slot++) {
      if ((idHigh(slot) | idLow(slot)) != 0) {
        byOwner.add(accounts.owner(debitSlot(slot)), 1);
      }
    }
  }

  private int take() {
    long free = scalars.get(Scalars.PENDING_FREE);
    if (free == 0) {
      long at = words.length();
      words.extend(at + (1L << SHIFT));
      return (int) (at >>> SHIFT);
    }
    int slot = (int) free - 1;
    long at = ((long) slot << SHIFT) + NEXT_FREE;
    scalars.set(Scalars.PENDING_FREE, words.get(at));
    words.set(at, 0);
    return slot;
  }

  void heapNode(int slot, int node) {
    words.set(
        ((long) slot << SHIFT) + NODE_CODE_FLAGS,
        (word(slot, NODE_CODE_FLAGS) & LOW_HALF) | ((node + 1L) << Integer.SIZE));
  }

  public long idLow(int slot) {
    return word(slot, ID_LOW);
  }

  public long idHigh(int slot) {
    return word(slot, ID_HIGH);
  }

  public long amount(int slot) {
    return word(slot, AMOUNT);
  }

  public int debitSlot(int slot) {
    return (int) (word(slot, ACCOUNTS) >>> Integer.SIZE);
  }

  public int creditSlot(int slot) {
    return (int) word(slot, ACCOUNTS);
  }

  /** Expiry in nanoseconds since 1970; 0 for never. */
  public long expiry(int slot) {
    return word(slot, EXPIRY);
  }

  /** Number of the pending transfer's record. */
  public long number(int slot) {
    return word(slot, NUMBER);
  }

  public int code(int slot) {
    return (int) (word(slot, NODE_CODE_FLAGS) >>> 16) & SHORT_MASK;
  }

  public int flags(int slot) {
    return (int) word(slot, NODE_CODE_FLAGS) & SHORT_MASK;
  }

  public long userData64(int slot) {
    return word(slot, USER_DATA_64);
  }

  public long userData128Low(int slot) {
    return word(slot, USER_DATA_128_LOW);
  }

  public long userData128High(int slot) {
    return word(slot, USER_DATA_128_HIGH);
  }

  public int userData32(int slot) {
    return (int) word(slot, USER_DATA_32);
  }

  /** Number of the participant that submitted an escrow; 0 for none. */
  public int submitter(int slot) {
    return (int) (word(slot, USER_DATA_32) >>> Integer.SIZE);
  }

  /** The slot of the agent's account, for an escrow that has one. */
  public int agentSlot(int slot) {
    return (int) word(slot, TERMS);
  }

  /** Whether a hash lock has this condition. */
  public boolean hasCondition(int slot, byte[] condition) {
    long differs = 0;
    for (int i = 0; i < CONDITION_WORDS; i++) {
      differs |= word(slot, TERMS + i) ^ LittleEndian.getLong(condition, i * Long.BYTES);
    }
    return differs == 0;
  }

  private long word(int slot, int which) {
    return words.get(((long) slot << SHIFT) + which);
  }
}

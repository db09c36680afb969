package io.tallystick.ledger;

import io.tallystick.base.Checks;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.ValueKind;
import java.util.Arrays;
import java.util.List;

/**
 * The output of a batch: one result per event, the stored records in order (expiries first), and
 * the balance entries of accounts that keep history. Reused for every batch; the returned arrays
 * are valid until the next batch begins.
 */
public final class ApplyOutput implements Names {
  /** Maximum number of records in a batch: one per event and expiry. */
  public static final int RECORDS_MAX = 2 * LedgerLimits.EVENTS_MAX;

  /** Maximum number of balance entries in a batch: a record changes two accounts. */
  public static final int BALANCE_ENTRIES_MAX = 2 * RECORDS_MAX;

  /** Number of values per event in {@link #balances()}. */
  public static final int BALANCES_PER_EVENT = 8;

  /** No amount is reported. */
  public static final long NO_AMOUNT = -1;

  /** No balance is reported. */
  public static final long NO_BALANCE = -1;

  private final int[] results = new int[LedgerLimits.EVENTS_MAX];
  private final long[] timestamps = new long[LedgerLimits.EVENTS_MAX];
  private final int[] firstResults = new int[LedgerLimits.EVENTS_MAX];
  private final long[] firstTimestamps = new long[LedgerLimits.EVENTS_MAX];
  private final long[] numbers = new long[LedgerLimits.EVENTS_MAX];
  private final long[] balances = new long[LedgerLimits.EVENTS_MAX * BALANCES_PER_EVENT];
  private final long[] amounts = new long[LedgerLimits.EVENTS_MAX];
  private boolean anyAmount;
  private int eventCount;

  private final byte[] records = new byte[RECORDS_MAX * StoredRecord.BYTES];
  private int recordCount;
  private int expiredCount;
  private long firstNumber;

  private final byte[] balanceEntries = new byte[BALANCE_ENTRIES_MAX * BalanceEntry.BYTES];
  private int balanceEntryCount;
  private long firstBalanceEntry;

  private final int[] nameEnds = new int[RECORDS_MAX];
  private final byte[] nameLengths = new byte[RECORDS_MAX];
  private final byte[] nameBytes = new byte[LedgerLimits.EVENTS_MAX * Id.NAME_CHARS_MAX];
  private int nameEnd;

  private final ValuesBeside beside = new ValuesBeside();
  private boolean membersChanged;

  public ApplyOutput() {
    Arrays.fill(amounts, NO_AMOUNT);
  }

  void begin(long number, long balanceEntry) {
    Arrays.fill(nameLengths, 0, recordCount, (byte) 0);
    if (anyAmount) {
      Arrays.fill(amounts, 0, eventCount, NO_AMOUNT);
      anyAmount = false;
    }
    eventCount = 0;
    recordCount = 0;
    expiredCount = 0;
    balanceEntryCount = 0;
    nameEnd = 0;
    beside.clear();
    membersChanged = false;
    firstNumber = number;
    firstBalanceEntry = balanceEntry;
  }

  /** Number of events with a result. */
  public int eventCount() {
    return eventCount;
  }

  /** Result number of each event. */
  public int[] results() {
    return results;
  }

  /** The timestamp of each event; that of the existing record if the result is {@code exists}. */
  public long[] timestamps() {
    return timestamps;
  }

  /** The number of the first result if the result is {@code id_already_failed}, otherwise 0. */
  public int[] firstResults() {
    return firstResults;
  }

  /** The timestamp of the first refusal if the result is {@code id_already_failed}, otherwise 0. */
  public long[] firstTimestamps() {
    return firstTimestamps;
  }

  /**
   * Amounts moved or held, for posts and balancing transfers that were created or exist; otherwise
   * {@link #NO_AMOUNT}.
   */
  public long[] amounts() {
    return amounts;
  }

  /** Whether any event has such an amount. */
  public boolean anyAmount() {
    return anyAmount;
  }

  /** Sets the amount of an event. */
  void moved(int event, long amount) {
    amounts[event] = amount;
    anyAmount = true;
  }

  /**
   * The number of each event's record, or {@link StoredRecord#NONE}: the digest of refused requests
   * covers those.
   */
  public long[] numbers() {
    return numbers;
  }

  /** Whether an event has no record. */
  public boolean withoutNumber(int event) {
    return numbers[event] == StoredRecord.NONE;
  }

  /**
   * Balances right after each event, for bodies that requested them: the debit account's debits
   * pending, debits posted, credits pending and credits posted, then the credit account's; {@link
   * #NO_BALANCE} if nothing was created.
   */
  public long[] balances() {
    return balances;
  }

  /** Stored records, {@link StoredRecord#BYTES} each, {@link #recordCount()} of them. */
  public byte[] records() {
    return records;
  }

  public int recordCount() {
    return recordCount;
  }

  /** Number of records, at the start, that release expired pending transfers. */
  public int expiredCount() {
    return expiredCount;
  }

  /** Number of the first record. */
  public long firstNumber() {
    return firstNumber;
  }

  /** Balance entries, {@link BalanceEntry#BYTES} each, {@link #balanceEntryCount()} of them. */
  public byte[] balanceEntries() {
    return balanceEntries;
  }

  public int balanceEntryCount() {
    return balanceEntryCount;
  }

  /** Number of the first balance entry. */
  public long firstBalanceEntry() {
    return firstBalanceEntry;
  }

  /** Length of the account's or transfer's name for the record at a position; 0 for none. */
  @Override
  public int length(int position) {
    return nameLengths[position];
  }

  @Override
  public void copy(int position, byte[] into, int offset) {
    int length = nameLengths[position];
    System.arraycopy(nameBytes, nameEnds[position] - length, into, offset, length);
  }

  @Override
  public byte[] value(int position, int kind) {
    return beside.get(position, kind);
  }

  /** Variable-length values by position, without the names of accounts. */
  public List<ValuesBeside.Value> beside() {
    return beside.all();
  }

  /** Whether the batch changed a participant or key. */
  public boolean membersChanged() {
    return membersChanged;
  }

  /** Stores the name of a transfer with its record, the last one, if it has a name. */
  void nameTransfer(Names names, int row) {
    int length = names.length(row);
    if (length > 0) {
      addName(names, row, length);
    }
  }

  /** Stores a transfer's name, note and fulfilment with its record, the last one, if it has any. */
  void annotate(Names names, int row, byte[] fulfilment) {
    nameTransfer(names, row);
    byte[] note = names.value(row, ValueKind.NOTE);
    if (note != null) {
      addBeside(ValueKind.NOTE, note);
    }
    if (fulfilment != null) {
      addBeside(ValueKind.FULFILMENT, fulfilment);
    }
  }

  void noteMembersChanged() {
    membersChanged = true;
  }

  /** Stores a value with the last record; kinds must be ascending. */
  void addBeside(int kind, byte[] value) {
    beside.add(recordCount - 1, kind, value);
  }

  /** Sets the result of the next event; returns the event's index. */
  int answer(int result, long timestamp, long number) {
    int event = eventCount++;
    results[event] = result;
    timestamps[event] = timestamp;
    numbers[event] = number;
    firstResults[event] = 0;
    firstTimestamps[event] = 0;
    return event;
  }

  void firstFailure(int event, int result, long timestamp) {
    firstResults[event] = result;
    firstTimestamps[event] = timestamp;
  }

  /** Changes the results of a chain's events to {@code linked_event_failed}. */
  void failFrom(int firstEvent) {
    for (int event = firstEvent; event < eventCount; event++) {
      results[event] = TransferResult.LINKED_EVENT_FAILED.number();
      numbers[event] = StoredRecord.NONE;
    }
    Arrays.fill(amounts, firstEvent, eventCount, NO_AMOUNT);
    Arrays.fill(
        balances, firstEvent * BALANCES_PER_EVENT, eventCount * BALANCES_PER_EVENT, NO_BALANCE);
  }

  /** Reserves the next record; returns its offset in {@link #records()}. */
  int addRecord() {
    Checks.that(recordCount < RECORDS_MAX, "a batch holds at most 16,380 records");
    return recordCount++ * StoredRecord.BYTES;
  }

  void endOfExpiries() {
    expiredCount = recordCount;
  }

  /** Number of the next record. */
  long nextNumber() {
    return firstNumber + recordCount;
  }

  /** Reserves the next balance entry; returns its offset. */
  int addBalanceEntry() {
    return balanceEntryCount++ * BalanceEntry.BYTES;
  }

  /** Stores the name of the last record; returns its offset in {@link #nameBytes}. */
  int addName(Names names, int row, int length) {
    int position = recordCount - 1;
    int start = nameEnd;
    names.copy(row, nameBytes, start);
    nameEnd += length;
    nameEnds[position] = nameEnd;
    nameLengths[position] = (byte) length;
    return start;
  }

  byte[] nameBytes() {
    return nameBytes;
  }

  /** Removes the records and balance entries of a broken chain. */
  void truncate(int toRecords, int toBalanceEntries) {
    Arrays.fill(nameLengths, toRecords, recordCount, (byte) 0);
    beside.truncate(toRecords);
    recordCount = toRecords;
    balanceEntryCount = toBalanceEntries;
  }
}

package io.tallystick.program.memory;

import io.tallystick.client.Balances;
import io.tallystick.client.EscrowTerms;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.UserData;
import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignBook;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.remote.RemoteRules;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.ValueKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The transfer records of a replica as a server's reads show them, and the searches for them. */
final class TransferIndex {
  private final LedgerReads ledger;
  private final Records records;
  private final String owner;
  private final Map<Id, Account> accounts = new HashMap<>();
  private final Map<String, Account> accountsByName = new HashMap<>();
  private final Map<Integer, String> ledgerCodes = new HashMap<>();

  private final Map<Integer, TimeSeries<Row>> ownByCode = new HashMap<>();
  private final TimeSeries<Row> created = new TimeSeries<>();
  private final Map<PublicId, SettledTransfer> refused = new LinkedHashMap<>();
  private final List<ForeignTransfer> foreignHolds = new ArrayList<>();
  private final ForeignBook foreign = new ForeignBook();

  /**
   * A created transfer or an expiry.
   *
   * @param isOwn whether a program submitted it
   */
  record Row(Settled settled, String submitter, boolean isLinked, boolean isOwn) {}

  /**
   * @param name as the programs' participant sees it
   */
  record Account(
      String name, int slot, TimeSeries<Row> transfers, TimeSeries<Balances> balancesAfter) {}

  TransferIndex(LedgerReads ledger, Records records, String owner) {
    this.ledger = ledger;
    this.records = records;
    this.owner = owner;
  }

  /** Adds the records of the batch that the ledger has just applied. */
  void add(ApplyOutput batch) {
    for (int position = 0; position < batch.expiredCount(); position++) {
      Row expiry = row(decode(batch, position));
      for (Account account : accountsOf(expiry)) {
        // The ledger reports no balances for expiries, but only empty batches release holds here.
        add(account, expiry, Replica.balances(ledger.account(account.slot())));
      }
    }
    for (int event = 0; event < batch.eventCount(); event++) {
      if (batch.withoutNumber(event)) {
        continue;
      }
      long number = batch.numbers()[event];
      int position = (int) (number - batch.firstNumber());
      byte[] record = records.get(number);
      switch (StoredRecord.type(record, 0)) {
        case RecordType.LEDGER_DECLARED ->
            ledgerCodes.put(LedgerRequest.ledger(record, 0), LedgerRequest.code(record, 0));
        case RecordType.ACCOUNT_CREATED -> addAccount(Records.id(record, 0));
        case RecordType.TRANSFER_CREATED -> addCreated(decode(batch, position), batch, event);
        case RecordType.TRANSFER_REFUSED ->
            refused.put(new PublicId(Records.id(record, 0)), decode(batch, position));
        default -> {}
      }
    }
  }

  private void addAccount(Id id) {
    AccountView view = ledger.account(ledger.accountSlot(id.high(), id.low()));
    String name = view.name() == null ? id.toHex() : view.name();
    Account account = new Account(name, view.slot(), new TimeSeries<>(), new TimeSeries<>());
    accounts.put(id, account);
    accountsByName.put(name, account);
  }

  private void addCreated(SettledTransfer stored, ApplyOutput batch, int event) {
    Row row = row(stored);
    Settled settled = row.settled();

    created.add(settled.timestampNs(), row);
    long[] after = batch.balances();
    int at = event * ApplyOutput.BALANCES_PER_EVENT;
    for (Account account : accountsOf(row)) {
      add(account, row, new Balances(after[at], after[at + 1], after[at + 2], after[at + 3]));
      at += ApplyOutput.BALANCES_PER_EVENT / 2;
    }
    if (!row.isOwn()) {
      addForeign(row, RemoteRules.foreign(stored));
      return;
    }
    ownByCode
        .computeIfAbsent(settled.code(), code -> new TimeSeries<>())
        .add(settled.timestampNs(), row);
    if (settled.code() == Codes.QUARANTINE) {
      foreign.addQuarantine(settled);
    }
  }

  private void addForeign(Row row, ForeignTransfer transfer) {
    Phase.Type phase = row.settled().phase().type();
    if (phase == Phase.Type.HOLD) {
      foreignHolds.add(transfer);
    } else if (phase != Phase.Type.VOID) {
      accountsOf(row).stream()
          .map(Account::name)
          .filter(name -> AccountKind.of(name).isPresent())
          .forEach(name -> foreign.add(name, transfer));
    }
  }

  private static void add(Account account, Row row, Balances after) {
    account.transfers().add(row.settled().timestampNs(), row);
    account.balancesAfter().add(row.settled().timestampNs(), after);
  }

  /** The debit account, then the credit account. */
  private List<Account> accountsOf(Row row) {
    Movement moved = row.settled().movement();
    return List.of(accountsByName.get(moved.debit()), accountsByName.get(moved.credit()));
  }

  private SettledTransfer decode(ApplyOutput batch, int position) {
    byte[] record = records.get(batch.firstNumber() + position);
    int type = StoredRecord.type(record, 0);
    int submitter = StoredRecord.submitter(record, 0);
    return new SettledTransfer(
        transfer(record, batch.value(position, ValueKind.NOTE)),
        type == RecordType.PENDING_EXPIRED ? "" : Records.id(record, 0).toHex(),
        RecordType.wireName(type),
        TransferResult.of(StoredRecord.result(record, 0)).wireName(),
        /* pendingState= */ "",
        StoredRecord.timestamp(record, 0),
        /* height= */ 0,
        submitter == 0 ? "" : ledger.members().code(submitter),
        /* key= */ "",
        /* name= */ "",
        /* agentOwner= */ "",
        Optional.empty(),
        /* reversedBy= */ "",
        /* reversedAmount= */ 0);
  }

  private Row row(SettledTransfer stored) {
    return new Row(
        RemoteRules.settled(stored),
        stored.submitter(),
        stored.transfer().isLinked(),
        RemoteRules.isOwn(stored, owner));
  }

  /** A post or void shows the fields of its hold where its request has none. */
  private Transfer transfer(byte[] record, byte[] note) {
    byte[] hold = Records.endsHold(record) ? records.get(StoredRecord.related(record, 0)) : record;
    boolean isRefused = StoredRecord.type(record, 0) == RecordType.TRANSFER_REFUSED;
    UserData own = userData(record);
    UserData inherited = userData(hold);
    return new Transfer(
        TransferId.of(Records.id(record, 0)),
        name(
            TransferRequest.debitAccountIdHigh(hold, 0),
            TransferRequest.debitAccountIdLow(hold, 0)),
        name(
            TransferRequest.creditAccountIdHigh(hold, 0),
            TransferRequest.creditAccountIdLow(hold, 0)),
        isRefused ? TransferRequest.amount(record, 0) : StoredRecord.actualAmount(record, 0),
        ledgerCode(TransferRequest.ledger(hold, 0)),
        TransferRequest.code(hold, 0),
        TransferRequest.flags(record, 0),
        TransferId.of(Records.pendingId(record)),
        TransferRequest.timeout(record, 0),
        new UserData(
            own.data128().equals(Id.ZERO) ? inherited.data128() : own.data128(),
            own.data64() == 0 ? inherited.data64() : own.data64(),
            own.data32() == 0 ? inherited.data32() : own.data32()),
        note == null ? "" : new String(note, StandardCharsets.UTF_8),
        EscrowTerms.NONE);
  }

  /** A refusal may name a ledger that is not declared. */
  private String ledgerCode(int number) {
    String code = ledgerCodes.get(number);
    return code == null ? Integer.toUnsignedString(number) : code;
  }

  private static UserData userData(byte[] record) {
    return new UserData(
        new Id(
            TransferRequest.userData128High(record, 0), TransferRequest.userData128Low(record, 0)),
        TransferRequest.userData64(record, 0),
        TransferRequest.userData32(record, 0));
  }

  private String name(long high, long low) {
    Id id = new Id(high, low);
    return accounts.containsKey(id) ? accounts.get(id).name() : id.toHex();
  }

  Optional<Account> account(String name) {
    return Optional.ofNullable(accountsByName.get(name));
  }

  Stream<Account> accounts() {
    return accountsByName.values().stream();
  }

  Optional<Row> find(PublicId id) {
    long number = records.find(TransferLookup.TRANSFER, id.number().high(), id.number().low());
    return number == TransferLookup.NONE || refused.containsKey(id)
        ? Optional.empty()
        : created.at(StoredRecord.timestamp(records.get(number), 0));
  }

  TimeSeries<Row> created() {
    return created;
  }

  TimeSeries<Row> own(int code) {
    return ownByCode.getOrDefault(code, new TimeSeries<>());
  }

  /** The refusals that have used up their ids, oldest first. */
  Map<PublicId, SettledTransfer> refused() {
    return refused;
  }

  ForeignBook foreign() {
    return foreign;
  }

  /** The open holds on an account that no program submitted, oldest first. */
  List<ForeignTransfer> foreignHolds(String name) {
    return foreignHolds.stream()
        .filter(
            hold -> hold.movement().debit().equals(name) || hold.movement().credit().equals(name))
        .filter(hold -> ledger.isOpen(hold.id().number().high(), hold.id().number().low()))
        .toList();
  }
}

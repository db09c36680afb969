package io.tallystick.program.memory;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ClientEncoding;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.Grants;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.guard.ClaimRequest;
import io.tallystick.ledger.member.Authority;
import io.tallystick.participant.Submitter;
import io.tallystick.program.currency.SwiftCurrency;
import io.tallystick.program.ledger.HoldRoom;
import io.tallystick.program.ledger.Ops;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the client's values into binary rows for a {@link Replica}. Not thread-safe. */
final class MemoryNode {
  /** As the manual creates its ledger, since ISO 4217 has none. */
  private static final int OFFSHORE_YUAN_NUMBER = 20_156;

  private static final int FIRST_KEY = 1;
  private static final int PUBLIC_KEY_BYTES = 32;
  private static final int DIGEST_BYTES = 32;

  /** More than the batches of {@link #register} take. */
  private static final long SET_UP_NS = 1_000_000;

  private final String owner;
  private final ClientEncoding encoding;
  private final Map<String, Id> accountIds = new HashMap<>();
  private Replica replica;
  private int holdsMax = LedgerLimits.PENDINGS_MAX_DEFAULT;

  /** The submitter of a body. */
  enum Sender {
    /** The programs' participant. */
    PROGRAM,
    /** Without a key. It may debit and credit every account, like an operator. */
    OPERATOR
  }

  /**
   * @param owner the programs' participant; empty without signed requests
   * @param beginNs the ledger's time before the first request
   */
  MemoryNode(String owner, long beginNs) {
    this.owner = owner;
    this.encoding = new ClientEncoding(owner, MemoryNode::ledgerNumber);
    this.replica = new Replica(owner);
    if (!owner.isEmpty()) {
      replica.advanceTo(beginNs - SET_UP_NS);
      register();
    }
    replica.advanceTo(beginNs);
  }

  private void register() {
    byte[] participant = new byte[ParticipantRequest.BYTES];
    ParticipantRequest.write(participant, 0, owner, Roles.SUBMIT, 0, 0, 1);
    SideItems name = SideItems.of(ValueKind.DISPLAY_NAME, owner.getBytes(StandardCharsets.UTF_8));
    replica.create(1, to -> to.applyParticipants(participant, 0, 1, name, Authority.NO_KEY));

    byte[] publicKey = new byte[PUBLIC_KEY_BYTES];
    byte[] key = new byte[KeyRequest.BYTES];
    KeyRequest.begin(key, 0, KeyAction.ADD, KeyIds.of(KeyType.ED25519.number(), publicKey), owner);
    KeyRequest.brings(key, 0, KeyType.ED25519, Roles.SUBMIT, 0, 0);
    SideItems value = SideItems.of(ValueKind.PUBLIC_KEY, publicKey);
    replica.create(1, to -> to.applyKeys(key, 0, 1, value, Authority.NO_KEY));
  }

  private int key(Sender sender) {
    return sender == Sender.PROGRAM && !owner.isEmpty() ? FIRST_KEY : Authority.NO_KEY;
  }

  private static int ledgerNumber(String code) {
    if (code.equals(SwiftCurrency.OFFSHORE_YUAN)) {
      return OFFSHORE_YUAN_NUMBER;
    }
    return code.equals(Ops.LEDGER) ? Ops.NUMBER : Currency.getInstance(code).getNumericCode();
  }

  /** The ledger of a currency, or {@link Ops#LEDGER}. Declares it if it is missing. */
  LedgerView ledger(String code) {
    int number = ledgerNumber(code);
    if (replica.reads().ledger(number) == null) {
      int scale =
          number == Ops.NUMBER
              ? 0
              : Currency.getInstance(SwiftCurrency.code(code)).getDefaultFractionDigits();
      byte[] row = new byte[LedgerRequest.BYTES];
      LedgerRequest.write(row, 0, number, code, scale);
      replica.create(1, to -> to.applyLedgers(row, 0, 1));
    }
    return replica.reads().ledger(number);
  }

  /** Opens accounts in one body. Fails unless each is created, or exists as requested. */
  void open(List<NewAccount> accounts, Sender sender) {
    accounts.stream().map(NewAccount::ledger).distinct().forEach(this::ledger);
    int count = accounts.size();
    byte[] rows = new byte[count * AccountRequest.BYTES];
    for (int row = 0; row < count; row++) {
      NewAccount account = accounts.get(row);
      int at = row * AccountRequest.BYTES;
      Id id = accountId(account.id());
      AccountRequest.id(rows, at, id.high(), id.low());
      AccountRequest.ledger(rows, at, ledgerNumber(account.ledger()));
      AccountRequest.code(rows, at, account.code());
      AccountRequest.flags(rows, at, account.flags().stream().mapToInt(AccountFlag::bit).sum());
    }
    SideItems names = new SideItems(accounts.stream().map(NewAccount::id).toList(), List.of());
    int key = key(sender);
    int[] results =
        replica
            .apply(count, holdsMax, to -> to.applyAccounts(rows, 0, count, names, key, false))
            .results();
    for (int row = 0; row < count; row++) {
      String result = AccountResult.of(results[row]).wireName();
      if (!RowResult.of(result).isSettled()) {
        throw TallystickException.of(
            ErrorKind.UNPROCESSABLE,
            "account_refused",
            "the ledger refused the account %s: %s".formatted(accounts.get(row).id(), result));
      }
    }
  }

  Id accountId(String name) {
    return accountIds.computeIfAbsent(name, text -> Id.parse(text, owner));
  }

  /** Encodes transfers as the client does, and decodes them with the server's checks. */
  Body body(List<Transfer> rows, Sender sender) {
    byte[] sent = encoding.body(rows);
    int end = ClientEncoding.HEAD_BYTES + rows.size() * TransferRequest.BYTES;
    byte[] records = Arrays.copyOfRange(sent, ClientEncoding.HEAD_BYTES, end);
    for (int at = 0; at < records.length && sender == Sender.PROGRAM; at += TransferRequest.BYTES) {
      Id id = Records.id(records, at).numberIn(owner);
      TransferRequest.id(records, at, id.high(), id.low());
    }
    return Annotations.read(sent, end, sent.length - end, rows.size())
        .beside(records, Submitter.ofKey(key(sender)));
  }

  /** The ledger's results for a body of transfers. */
  Outcome submit(Body body, Grants grants) {
    SideItems notes = new SideItems(body.names(), body.values());
    int key = body.submitter().key();
    ApplyOutput out =
        replica.apply(
            body.rows(),
            holdsMax,
            to -> to.applyTransfers(body.records(), 0, body.rows(), true, grants, notes, key));
    int rows = body.rows();
    return new Outcome(
        0,
        Arrays.copyOf(out.results(), rows),
        Arrays.copyOf(out.timestamps(), rows),
        Arrays.copyOf(out.firstResults(), rows),
        null,
        Arrays.copyOf(out.amounts(), rows),
        null);
  }

  static List<RowResult> results(Outcome out) {
    List<RowResult> results = new ArrayList<>(out.results().length);
    for (int row = 0; row < out.results().length; row++) {
      int first = out.firstResults()[row];
      results.add(
          new RowResult(
              TransferResult.of(out.results()[row]).wireName(),
              out.timestamps()[row],
              out.amounts()[row],
              first == 0 ? "" : TransferResult.of(first).wireName()));
    }
    return results;
  }

  /** The grant that a guarded account's actor adds to approved rows, after a first claim. */
  Grants grants(String account) {
    Id id = accountId(account);
    if (replica.reads().guard(id.high(), id.low()) == null) {
      byte[] row = new byte[ClaimRequest.BYTES];
      ClaimRequest.write(row, 0, id, new Id(0, 1), 1, new byte[DIGEST_BYTES]);
      replica.create(1, to -> to.applyClaims(row, 0, 1, Authority.NO_KEY));
    }
    long incarnation = replica.reads().guard(id.high(), id.low()).incarnation();
    return row -> incarnation;
  }

  void limitHolds(int open) {
    Checks.that(open > 0, "a ledger has room for at least one hold");
    holdsMax = open;
  }

  HoldRoom holdRoom() {
    return new HoldRoom(replica.reads().openPendings(), holdsMax);
  }

  /** Discards the batches after a time. The clock runs on. */
  void rewind(long toNs) {
    long nowNs = replica.reads().lastTimestamp();
    replica = replica.upTo(toNs);
    replica.advanceTo(nowNs);
  }

  Replica replica() {
    return replica;
  }
}

package io.tallystick.ledger.model;

import static io.tallystick.protocol.TransferFlags.BALANCING_CREDIT;
import static io.tallystick.protocol.TransferFlags.BALANCING_DEBIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_CREDIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_DEBIT;
import static io.tallystick.protocol.TransferFlags.PENDING;
import static io.tallystick.protocol.TransferFlags.POST_PENDING_TRANSFER;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;
import static java.math.BigInteger.ZERO;

import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyLimit;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ledger's rules, implemented with plain collections. Takes batches of 128-byte requests and
 * returns results; its whole history stays on the heap.
 */
public final class NaiveLedger {
  /** The result of a row; {@code firstResult} is only set for {@code id_already_failed}. */
  public record Answer(int result, long timestamp, int firstResult, long firstTimestamp) {}

  private record Past(
      NaiveTransfer request,
      BigInteger amount,
      long timestamp,
      TransferResult result,
      int submitter) {}

  private record Open(Past transfer, BigInteger expiry) {}

  private final LedgerLimits limits;
  private final Map<BigInteger, NaiveAccount> accounts = new LinkedHashMap<>();
  private final Map<BigInteger, Past> transfers = new HashMap<>();
  private final Map<BigInteger, TransferResult> resolved = new HashMap<>();
  private final Map<BigInteger, Open> open = new HashMap<>();
  private final TreeMap<NaiveRules.Due, BigInteger> due = new TreeMap<>();
  private final NaiveChains chains = new NaiveChains();
  private final NaiveGuards guards = new NaiveGuards();
  private final NaiveEscrows escrows = new NaiveEscrows(accounts);
  private final NaiveOpenings openings;
  private final NaiveKeys keys;
  private final List<BigInteger> releasedInBatch = new ArrayList<>();
  private int format;
  private boolean checksPayers;
  private int pendingsMax;
  private boolean sharesPendings;

  public NaiveLedger(LedgerLimits limits) {
    this.limits = limits;
    this.openings = new NaiveOpenings(limits, chains, accounts);
    this.keys = new NaiveKeys(chains, openings);
  }

  /**
   * Begins a batch with a format version, timestamp T and a number of events, and releases expired
   * transfers. The limit on open pending transfers is 0 for the default; participants may share the
   * places.
   */
  public void beginBatch(
      int version, long timestampT, int events, int newPendingsMax, boolean shares) {
    format = version;
    checksPayers = version >= 5 || keys.anyLimitOrCap();
    pendingsMax = newPendingsMax == 0 ? limits.pendingsMax() : newPendingsMax;
    sharesPendings = shares;
    BigInteger released = BigInteger.valueOf(timestampT - events - LedgerLimits.EVENTS_MAX);
    releasedInBatch.clear();
    while (releasedInBatch.size() < LedgerLimits.EVENTS_MAX
        && !due.isEmpty()
        && due.firstKey().expiry().compareTo(released) <= 0) {
      BigInteger id = due.firstEntry().getValue();
      releasedInBatch.add(id);
      chains.record();
      release(id, TransferResult.PENDING_TRANSFER_EXPIRED);
    }
    chains.before(timestampT - events);
  }

  /** Ids of the pending transfers that expired in the batch, in order. */
  public List<BigInteger> released() {
    return List.copyOf(releasedInBatch);
  }

  /** Accounts by id, in order of creation. */
  public Map<BigInteger, NaiveAccount> accounts() {
    return accounts;
  }

  /** Ids of open pending transfers. */
  public List<BigInteger> openPendings() {
    return List.copyOf(open.keySet());
  }

  /** Number of them that debit an owner's accounts. */
  public int openPendings(int owner) {
    return (int)
        open.values().stream()
            .filter(p -> accounts.get(p.transfer().request().debit()).owner == owner)
            .count();
  }

  /** Sums over the accounts of a ledger: debits pending, posted, credits pending, posted. */
  public List<BigInteger> totals(long ledger) {
    BigInteger[] sums = {ZERO, ZERO, ZERO, ZERO};
    for (NaiveAccount a : accounts.values()) {
      if (a.ledger == ledger) {
        sums[0] = sums[0].add(a.debitsPending);
        sums[1] = sums[1].add(a.debitsPosted);
        sums[2] = sums[2].add(a.creditsPending);
        sums[3] = sums[3].add(a.creditsPosted);
      }
    }
    return List.of(sums);
  }

  /** What an owner has paid to others in a ledger, net, plus its open holds in their favour. */
  public BigInteger position(int owner, long ledger) {
    BigInteger position = ZERO;
    for (NaiveAccount a : accounts.values()) {
      if (a.owner == owner && a.ledger == ledger) {
        position = position.add(a.debitsPosted).subtract(a.creditsPosted);
      }
    }
    for (Open hold : open.values()) {
      NaiveAccount dr = accounts.get(hold.transfer().request().debit());
      NaiveAccount cr = accounts.get(hold.transfer().request().credit());
      if (dr.owner == owner && dr.ledger == ledger && cr.owner != owner) {
        position = position.add(hold.transfer().amount());
      }
    }
    return position;
  }

  /** A participant's cap in a ledger; empty if it has none. */
  public Optional<BigInteger> cap(int participant, long ledger) {
    return keys.cap(participant, ledger);
  }

  /** Claims of guarded accounts. */
  public NaiveGuards guards() {
    return guards;
  }

  /**
   * Applies a body of transfers signed by a key, 0 for an operator. Grants are by row, 0 for none.
   */
  public List<Answer> transfers(
      byte[] b, int offset, int count, long[] grants, Names beside, int keyNumber) {
    NaiveKeys.Key key = keys.key(keyNumber).orElse(null);
    if (key == null) {
      return chains.refuseAll(count);
    }
    int submitter = key.participant();
    List<NaiveTransfer> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      rows.add(NaiveTransfer.of(b, offset + i * 128));
    }
    return chains.run(
        count,
        i -> rows.get(i).is(TransferFlags.LINKED),
        i -> transfer(new NaiveEscrows.Row(rows, i, grants[i], beside, submitter), key.limits()),
        i -> {
          NaiveTransfer t = rows.get(i);
          return result -> {
            if (TransferResult.of(result).transientResult()) {
              chains.record();
              Past refused =
                  new Past(t, ZERO, chains.timestamp(), TransferResult.of(result), submitter);
              transfers.put(t.id(), refused);
            }
          };
        });
  }

  /**
   * Applies a body of accounts signed by a key, whose participant may have no room for new ones.
   */
  public List<Answer> accounts(byte[] b, int offset, int count, int keyNumber, boolean full) {
    NaiveKeys.Key key = keys.key(keyNumber).orElse(null);
    if (key == null || !key.limits().isEmpty()) {
      return chains.refuseAll(count);
    }
    return chains.run(
        count,
        i -> (AccountRequest.flags(b, offset + i * 128) & AccountFlags.LINKED) != 0,
        i -> openings.account(format, b, offset + i * 128, key.participant(), full),
        i -> result -> {});
  }

  /** Applies a body of restrictions signed by a key, 0 for an operator. */
  public List<Answer> restrictions(byte[] b, int offset, int count, int keyNumber) {
    NaiveKeys.Key key = keys.key(keyNumber).orElse(null);
    if (key == null || !key.limits().isEmpty()) {
      return chains.refuseAll(count);
    }
    return chains.run(
        count,
        i -> false,
        i -> restriction(b, offset + i * 128, key.participant()),
        i -> result -> {});
  }

  private Answer restriction(byte[] b, int at, int submitter) {
    NaiveAccount account = accounts.get(NaiveTransfer.number(b, at, 16));
    return NaiveOwners.restrict(b, at, account, submitter, chains);
  }

  /** Applies an operator's body of participants; see {@link NaiveKeys}. */
  public List<Answer> participants(byte[] b, int offset, int count, Names beside) {
    return chains.run(
        count,
        i -> false,
        i -> keys.participant(b, offset + i * 128, beside.value(i, SideKind.CAPS), format),
        i -> result -> {});
  }

  /** Applies an operator's body that adds keys. */
  public List<Answer> keys(byte[] b, int offset, int count, Names beside) {
    return chains.run(
        count,
        i -> false,
        i -> keys.add(b, offset + i * 128, beside.value(i, SideKind.LIMITS)),
        i -> result -> {});
  }

  /** Applies a body of claims. */
  public List<Answer> claims(byte[] b, int offset, int count) {
    return chains.run(
        count,
        i -> false,
        i -> guards.claim(b, offset + i * 128, accounts, chains),
        i -> result -> {});
  }

  /** Applies a body of declarations. */
  public List<Answer> ledgers(byte[] b, int offset, int count) {
    return chains.run(
        count, i -> false, i -> openings.ledger(format, b, offset + i * 128), i -> result -> {});
  }

  private Answer own(int result) {
    return chains.own(result);
  }

  private Answer transfer(NaiveEscrows.Row row, List<KeyLimit> keyLimits) {
    NaiveTransfer t = row.transfer();
    TransferResult early = NaiveRules.beforeId(t, format);
    if (early != null) {
      return own(early.number());
    }
    Past e = transfers.get(t.id());
    if (e != null && e.result() != TransferResult.CREATED) {
      return new Answer(
          TransferResult.ID_ALREADY_FAILED.number(),
          chains.timestamp(),
          e.result().number(),
          e.timestamp());
    }
    if (e != null) {
      Past p = t.resolves() ? transfers.get(e.request().pendingId()) : null;
      TransferResult same =
          NaiveRules.compare(
              t,
              e.request(),
              e.amount(),
              p == null ? null : p.request(),
              p == null ? null : p.amount());
      return same == TransferResult.EXISTS
          ? new Answer(same.number(), e.timestamp(), 0, 0)
          : own(same.number());
    }
    if (!isPermitted(row, keyLimits)) {
      return own(TransferResult.TRANSFER_NOT_PERMITTED.number());
    }
    TransferResult result = t.resolves() ? resolve(t, row) : move(t, row);
    return own(result.number());
  }

  private boolean isPermitted(NaiveEscrows.Row row, List<KeyLimit> keyLimits) {
    NaiveTransfer t = row.transfer();
    if (!t.resolves()) {
      NaiveAccount dr = accounts.get(t.debit());
      return NaiveLimits.permit(
          keyLimits, row, null, row.actsFor(dr) ? dr : null, accounts.get(t.credit()));
    }
    NaiveTransfer hold =
        open.containsKey(t.pendingId()) ? transfers.get(t.pendingId()).request() : null;
    return (hold == null || escrows.party(row, hold) != null)
        ? NaiveLimits.permit(keyLimits, row, null, null, null)
        : NaiveLimits.permit(
            keyLimits, row, hold, accounts.get(hold.debit()), accounts.get(hold.credit()));
  }

  private NaiveRules.Payer payer(int submitter, NaiveAccount cr, BigInteger amount) {
    if (!checksPayers || submitter == 0 || cr.owner == submitter) {
      return NaiveRules.Payer.UNCHECKED;
    }
    BigInteger after = position(submitter, cr.ledger).add(amount);
    boolean above =
        amount.signum() > 0
            && cap(submitter, cr.ledger).filter(cap -> after.compareTo(cap) > 0).isPresent();
    return above ? NaiveRules.Payer.ABOVE_CAP : NaiveRules.Payer.WITHIN_CAP;
  }

  private TransferResult move(NaiveTransfer t, NaiveEscrows.Row row) {
    int submitter = row.submitter();
    TransferResult malformed = NaiveRules.fields(t, openings.isDeclared(t.ledger()));
    if (malformed != null) {
      return malformed;
    }
    NaiveAccount dr = accounts.get(t.debit());
    NaiveAccount cr = accounts.get(t.credit());
    boolean guarded = dr != null && dr.is(AccountFlags.GUARDED);
    TransferResult unauthorised = guarded ? guards.judge(t.debit(), row.grant()) : null;
    if (NaiveOwners.trespasses(t, dr, cr, submitter)) {
      return TransferResult.ACCOUNT_NOT_OWNED;
    } else if (unauthorised != null) {
      return unauthorised;
    } else if (dr == null) {
      return TransferResult.DEBIT_ACCOUNT_NOT_FOUND;
    } else if (cr == null) {
      return TransferResult.CREDIT_ACCOUNT_NOT_FOUND;
    } else if (dr.ledger != cr.ledger) {
      return TransferResult.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
    } else if (dr.ledger != t.ledger()) {
      return TransferResult.TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS;
    }
    TransferResult refused = NaiveOwners.accept(dr, cr, submitter);
    if (refused != null) {
      return refused;
    } else if (row.fulfilment() != null) {
      return TransferResult.FULFILMENT_WRONG;
    } else if (t.is(TransferFlags.ESCROW) && !accounts.containsKey(t.pendingId())) {
      return TransferResult.AGENT_ACCOUNT_NOT_FOUND;
    }
    return moveAmount(t, dr, cr, submitter);
  }

  private TransferResult moveAmount(
      NaiveTransfer t, NaiveAccount dr, NaiveAccount cr, int submitter) {
    BigInteger amount = t.amount();
    if (t.is(BALANCING_DEBIT)) {
      amount = amount.min(dr.creditsPosted.subtract(dr.debits()).max(ZERO));
    }
    if (t.is(BALANCING_CREDIT)) {
      amount = amount.min(cr.debitsPosted.subtract(cr.credits()).max(ZERO));
    }
    int free = pendingsMax - open.size();
    boolean shared = sharesPendings && dr.owner != 0;
    boolean full = free <= 0 || (shared && openPendings(dr.owner) >= free);
    TransferResult limit =
        NaiveRules.limit(t, dr, cr, amount, chains.timestamp(), full, payer(submitter, cr, amount));
    boolean block = format >= 7 && submitter == 0 && t.code() == 992;
    if (limit == null && cr.is(AccountFlags.GUARDED) && t.is(CLOSING_CREDIT) && !block) {
      return TransferResult.CREDIT_ACCOUNT_GUARDED;
    }
    if (limit == null) {
      carryOut(new Past(t, amount, chains.timestamp(), TransferResult.CREATED, submitter), dr, cr);
      if (dr.is(AccountFlags.GUARDED)) {
        guards.debited(t.debit(), amount, chains);
      }
    }
    return limit == null ? TransferResult.CREATED : limit;
  }

  private void carryOut(Past past, NaiveAccount dr, NaiveAccount cr) {
    NaiveTransfer t = past.request();
    BigInteger amount = past.amount();
    chains.undo(dr.memory());
    chains.undo(cr.memory());
    transfers.put(t.id(), past);
    chains.record();
    chains.undo(() -> transfers.remove(t.id()));
    if (t.is(PENDING)) {
      dr.debitsPending = dr.debitsPending.add(amount);
      cr.creditsPending = cr.creditsPending.add(amount);
      dr.flags |= t.is(CLOSING_DEBIT) ? AccountFlags.CLOSED : 0;
      cr.flags |= t.is(CLOSING_CREDIT) ? AccountFlags.CLOSED : 0;
      open(t.id(), new Open(past, NaiveRules.expiry(t, chains.timestamp())));
      chains.undo(() -> close(t.id()));
    } else {
      dr.debitsPosted = dr.debitsPosted.add(amount);
      cr.creditsPosted = cr.creditsPosted.add(amount);
    }
  }

  private TransferResult resolve(NaiveTransfer t, NaiveEscrows.Row row) {
    int submitter = row.submitter();
    TransferResult malformed = NaiveRules.resolutionFields(t);
    if (malformed != null) {
      return malformed;
    }
    Past p = transfers.get(t.pendingId());
    if (p == null || p.result() != TransferResult.CREATED) {
      return TransferResult.PENDING_TRANSFER_NOT_FOUND;
    }
    NaiveAccount dr = accounts.get(p.request().debit());
    NaiveAccount cr = accounts.get(p.request().credit());
    TransferResult foreign =
        p.request().isEscrow()
            ? escrows.party(row, p.request())
            : NaiveOwners.resolves(dr, cr, submitter);
    if (foreign != null) {
      return foreign;
    }
    BigInteger amount = NaiveRules.resolvedAmount(t, p.amount());
    TransferResult different = NaiveRules.matches(t, p.request(), p.amount(), amount);
    if (different != null) {
      return different;
    }
    if (resolved.containsKey(t.pendingId())) {
      return resolved.get(t.pendingId());
    }
    BigInteger expiry = open.get(t.pendingId()).expiry();
    if (expiry.signum() != 0 && expiry.compareTo(BigInteger.valueOf(chains.timestamp())) <= 0) {
      return TransferResult.PENDING_TRANSFER_EXPIRED;
    }
    boolean post = t.is(POST_PENDING_TRANSFER);
    TransferResult refused =
        p.request().isEscrow()
            ? escrows.end(row, p.request(), p.submitter())
            : NaiveOwners.end(row, dr, cr);
    if (refused != null) {
      return refused;
    }
    transfers.put(
        t.id(), new Past(t, amount, chains.timestamp(), TransferResult.CREATED, submitter));
    chains.undo(() -> transfers.remove(t.id()));
    chains.record();
    release(
        t.pendingId(),
        t.is(VOID_PENDING_TRANSFER)
            ? TransferResult.PENDING_TRANSFER_ALREADY_VOIDED
            : TransferResult.PENDING_TRANSFER_ALREADY_POSTED);
    if (post) {
      dr.debitsPosted = dr.debitsPosted.add(amount);
      cr.creditsPosted = cr.creditsPosted.add(amount);
    }
    return TransferResult.CREATED;
  }

  private void release(BigInteger pendingId, TransferResult laterAnswer) {
    Open was = open.get(pendingId);
    NaiveTransfer p = was.transfer().request();
    NaiveAccount dr = accounts.get(p.debit());
    NaiveAccount cr = accounts.get(p.credit());
    chains.undo(dr.memory());
    chains.undo(cr.memory());
    dr.debitsPending = dr.debitsPending.subtract(was.transfer().amount());
    cr.creditsPending = cr.creditsPending.subtract(was.transfer().amount());
    dr.flags &= p.is(CLOSING_DEBIT) ? ~AccountFlags.CLOSED : -1;
    cr.flags &= p.is(CLOSING_CREDIT) ? ~AccountFlags.CLOSED : -1;
    close(pendingId);
    resolved.put(pendingId, laterAnswer);
    chains.undo(
        () -> {
          resolved.remove(pendingId);
          open(pendingId, was);
        });
  }

  private void open(BigInteger id, Open pending) {
    open.put(id, pending);
    if (pending.expiry().signum() != 0) {
      due.put(dueKey(pending), id);
    }
  }

  private void close(BigInteger id) {
    due.remove(dueKey(open.remove(id)));
  }

  private static NaiveRules.Due dueKey(Open pending) {
    return new NaiveRules.Due(pending.expiry(), pending.transfer().timestamp());
  }
}

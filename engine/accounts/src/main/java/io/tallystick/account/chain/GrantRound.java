package io.tallystick.account.chain;

import io.tallystick.account.AccountAnswer.Granted;
import io.tallystick.account.AccountCommand.Conclusion;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An attempt to collect the grants for a chain. It results in a body with all grants, or in the
 * reason why there is none. Pure; no actors or clocks.
 *
 * <p>It ends exactly once: {@link #publish} returns the body with all grants, or {@link #abandon}
 * makes sure that there will never be one. Only after the latter may the debited accounts be told
 * that their grants are void.
 */
final class GrantRound {
  private enum Phase {
    COLLECTING,
    PUBLISHED,
    ABANDONED
  }

  private final Body body;
  private final byte[] judged;
  private final byte[] whole;
  private final Map<Id, int[]> rows = new LinkedHashMap<>();
  private final Map<Id, Long> incarnations = new LinkedHashMap<>();
  private final Map<Id, byte[]> waiting = new LinkedHashMap<>();
  private final Map<Id, String> notAsked = new LinkedHashMap<>();
  private final Set<Id> refusing = new HashSet<>();
  private TallystickException refusal;
  private Phase phase = Phase.COLLECTING;

  /** State of a round after all responses. */
  enum Standing {
    /** All accounts have granted. */
    GRANTED,
    /** Requested approvals are missing, and no approver has declined it. */
    WAITS,
    /** A policy refuses the chain, or it is being processed in another round. */
    REFUSED,
    /** A policy requires approvals that have not been requested. */
    NEEDS_APPROVALS
  }

  /**
   * @param guarded the accounts whose actors must grant, all of which the chain debits
   */
  GrantRound(Body chain, Set<Id> guarded) {
    Checks.that(
        chain.values().stream().noneMatch(value -> value.kind() == SideKind.GRANT),
        "grants never come from a client");
    body = chain;
    judged = AgentDecision.asJudged(chain.records(), Annotations.of(chain));
    whole = ChainSubject.digest(chain.records());
    Chain.debits(chain)
        .forEach(
            (account, debits) -> {
              if (guarded.contains(account)) {
                rows.put(account, debits.stream().mapToInt(Integer::intValue).toArray());
              }
            });
    Checks.that(!rows.isEmpty(), "a chain that needs grants debits a guarded account");
  }

  /** The chain as sent by the client. */
  Body body() {
    return body;
  }

  /** The {@link ChainSubject#digest} of the chain. */
  byte[] whole() {
    return whole;
  }

  /** The accounts whose actors must grant. */
  Set<Id> debtors() {
    return rows.keySet();
  }

  /** The request records that debit an account, which its actor gets to see. */
  byte[] shown(Id account) {
    int[] own = rows.get(account);
    byte[] shown = new byte[own.length * Body.RECORD_BYTES];
    for (int i = 0; i < own.length; i++) {
      System.arraycopy(
          judged, own[i] * Body.RECORD_BYTES, shown, i * Body.RECORD_BYTES, Body.RECORD_BYTES);
    }
    return shown;
  }

  /** The index in the chain of the {@code shown}-th row that an account's actor sees. */
  int row(Id account, int shown) {
    int[] own = rows.get(account);
    return shown < 0 || shown >= own.length ? own[0] : own[shown];
  }

  /** Adds a grant. It must be for the rows that were shown; anything else is a defect. */
  void take(Id account, Granted granted) {
    Checks.that(phase == Phase.COLLECTING, "grants are taken while they are collected");
    byte[] shown = shown(account);
    byte[] digest = Sha256.of(shown, 0, shown.length).toBytes();
    Checks.that(Arrays.equals(digest, granted.digest()), "a grant covers the rows that were shown");
    Checks.that(granted.incarnation() != 0, "a grant names its incarnation");
    incarnations.put(account, granted.incarnation());
  }

  /** Approvals are missing at an account; its document lists them. */
  void waits(Id account, byte[] document) {
    waiting.put(account, document);
  }

  /** Adds an account's refusal; returns whether other responses still matter. */
  boolean refuses(Id account, TallystickException why) {
    if (why.is(AccountError.CHAIN_NEEDS_APPROVALS)) {
      notAsked.put(account, why.value());
      return true;
    }
    if (why.kind() != ErrorKind.UNPROCESSABLE && !why.is(AccountError.CHAIN_UNDER_WAY)) {
      return false;
    }
    refusing.add(account);
    refusal = refusal == null || isDecline(why) ? why : refusal;
    return true;
  }

  /** Whether it is collecting grants. */
  boolean collects() {
    return phase == Phase.COLLECTING;
  }

  /** Whether all accounts have responded. */
  boolean complete() {
    return incarnations.size() + waiting.size() + notAsked.size() + refusing.size() == rows.size();
  }

  /** The state that follows from all responses. */
  Standing standing() {
    Checks.that(complete(), "all accounts have responded");
    if (!waiting.isEmpty() && (refusal == null || !isDecline(refusal))) {
      return Standing.WAITS;
    }
    if (refusal != null) {
      return Standing.REFUSED;
    }
    return notAsked.isEmpty() ? Standing.GRANTED : Standing.NEEDS_APPROVALS;
  }

  private static boolean isDecline(TallystickException why) {
    return why.is(AccountError.REQUEST_DECLINED);
  }

  TallystickException refusal() {
    return refusal;
  }

  /** Documents of the accounts at which requested approvals are missing. */
  Map<Id, byte[]> waiting() {
    return waiting;
  }

  /** Number of approvals required where none have been requested, as digits, by account. */
  Map<Id, String> notAsked() {
    return notAsked;
  }

  private boolean isGranted() {
    return incarnations.size() == rows.size();
  }

  /** The chain with all grants. From now on the ledger decides. */
  Body publish() {
    Checks.that(
        phase == Phase.COLLECTING && isGranted(), "a chain is published once, with all grants");
    phase = Phase.PUBLISHED;
    long[] beside = new long[body.rows()];
    rows.forEach(
        (account, own) -> {
          for (int row : own) {
            beside[row] = incarnations.get(account);
          }
        });
    List<Body.Value> values = new ArrayList<>();
    for (int row = 0; row < beside.length; row++) {
      if (beside[row] != 0) {
        byte[] value = new byte[SideKind.GRANT_BYTES];
        LittleEndian.putLong(value, 0, beside[row]);
        values.add(new Body.Value(row, SideKind.GRANT, value));
      }
    }
    return body.with(values);
  }

  /** From now on the chain is never published. */
  void abandon() {
    Checks.that(phase == Phase.COLLECTING, "only what is not published can be abandoned");
    phase = Phase.ABANDONED;
  }

  /** The conclusion for one account's grants. */
  Conclusion conclusion(Id account, Outcome outcome) {
    if (isSettled(outcome)) {
      return Conclusion.SETTLED;
    }
    int stale = TransferResult.AUTHORISATION_STALE.number();
    boolean own = Arrays.stream(rows.get(account)).anyMatch(row -> outcome.results()[row] == stale);
    return own ? Conclusion.STALE : Conclusion.NOTHING;
  }

  /** When each of an account's rows settled. */
  long[] timestamps(Id account, Outcome outcome) {
    return Arrays.stream(rows.get(account)).mapToLong(row -> outcome.timestamps()[row]).toArray();
  }

  /** Whether the whole chain took effect; otherwise no part of it did. */
  static boolean isSettled(Outcome outcome) {
    int created = TransferResult.CREATED.number();
    long rows = Arrays.stream(outcome.results()).filter(result -> result == created).count();
    Checks.that(rows == 0 || rows == outcome.results().length, "a chain settles as a whole");
    return rows != 0;
  }

  /** Whether any row has this result. */
  static boolean holds(Outcome outcome, TransferResult result) {
    return Arrays.stream(outcome.results()).anyMatch(each -> each == result.number());
  }
}

package io.tallystick.program.treasury;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.client.Balances;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.ForeignMoneySpent;
import io.tallystick.program.event.MoneyQuarantined;
import io.tallystick.program.event.QuarantineRequested;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Removes foreign activity from accounts, in one chain that a second person approves. It voids the
 * holds, moves foreign credits to {@code quarantine:C}, and refunds foreign debits from there. No
 * pay-out debits that account. Not thread-safe.
 */
public final class Quarantine {
  /** The {@code code} of quarantine accounts. */
  public static final int ACCOUNT_CODE = 920;

  /** The ledger's limit for a chain that debits a guarded account. */
  private static final int CHAIN_ROWS_MAX = 256;

  /** The debt and the transfer to quarantine. */
  private static final int MONEY_ROWS = 2;

  private static final String PREFIX = SharedAccounts.QUARANTINE_PREFIX;

  /** The credit account of approvals. */
  private static final String APPROVED = PREFIX + Ops.LEDGER;

  private final Ledger ledger;
  private final KeyedIds ids = new KeyedIds(PREFIX);

  /**
   * What the chain does to one account.
   *
   * @param voided number of holds
   * @param moved minor units to quarantine; negative for a refund
   * @param spent the part of {@code moved} that the account lacks
   * @param owedOn the account that supplies {@code spent}; empty if that is 0
   */
  public record Step(
      String account, String ledger, int voided, long moved, long spent, String owedOn) {}

  /**
   * A request and its state.
   *
   * @param isComplete false if more remains to be done once it has settled
   * @param tooFull accounts that keep their foreign money, since they lack the {@link Turnover} to
   *     move it
   */
  public record Result(
      PaymentOutcome outcome, List<Step> steps, boolean isComplete, List<String> tooFull) {}

  public Quarantine(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Requests the removal. Repeated while it waits, it is the same request. */
  public Result request(List<ForeignActivity> found, String who) {
    List<Posting> rows = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    Set<AccountDraft> accounts = new LinkedHashSet<>(List.of(draft(APPROVED, Ops.LEDGER)));
    Set<PublicId> voided = new LinkedHashSet<>();
    Map<String, Balances> planned = new HashMap<>();
    List<String> tooFull = new ArrayList<>();
    boolean isComplete = true;
    for (ForeignActivity activity : found) {
      if (activity.isClosed() && !activity.holdsOfOthers().isEmpty()) {
        // It takes no transfer until an operator's void has opened it.
        isComplete = false;
        continue;
      }
      int room = CHAIN_ROWS_MAX - 1 - MONEY_ROWS - rows.size();
      // A hold between two of the accounts is listed for both.
      List<ForeignTransfer> holds =
          activity.ownHolds().stream().filter(hold -> !voided.contains(hold.id())).toList();
      boolean fits = holds.size() <= room;
      holds = holds.subList(0, Math.max(0, Math.min(room, holds.size())));
      for (ForeignTransfer hold : holds) {
        voided.add(hold.id());
        rows.add(Posting.voiding(unused("void/" + hold.id()), hold));
      }
      if (!fits) {
        isComplete = false;
        steps.add(new Step(activity.account(), activity.ledger(), holds.size(), 0, 0, ""));
        break;
      }
      Step step = step(activity, holds.size());
      boolean moves = activity.count() > 0 && hasRoom(activity.balances(), step);
      if (activity.count() > 0 && !moves) {
        tooFull.add(activity.account());
        step = new Step(activity.account(), activity.ledger(), holds.size(), 0, 0, "");
      }
      if (moves || !holds.isEmpty()) {
        steps.add(step);
      }
      if (moves) {
        AccountDraft quarantine = withRoom(step, planned);
        rows.addAll(moneyRows(activity, step, quarantine.name(), who));
        accounts.add(quarantine);
        if (step.spent() > 0) {
          debtAccount(activity).ifPresent(accounts::add);
        }
      }
    }
    ledger.open(List.copyOf(accounts));
    return new Result(submit(rows, "", who), steps, isComplete, tooFull);
  }

  private static boolean hasRoom(Balances actual, Step step) {
    return step.moved() < 0
        ? -step.moved() <= Turnover.creditRoom(actual)
        : step.moved() <= Turnover.debitRoom(actual) && step.spent() <= Turnover.creditRoom(actual);
  }

  /**
   * The first of {@code quarantine:C}, {@code quarantine:C:2}, … that has room for a step.
   *
   * @param planned their balances after the chain's earlier steps; this step is added
   */
  private AccountDraft withRoom(Step step, Map<String, Balances> planned) {
    long credit = Math.max(0, step.moved());
    long debit = Math.max(0, -step.moved());
    for (int number = 1; ; number++) {
      String name = PREFIX + step.ledger() + (number == 1 ? "" : ":" + number);
      Balances before = planned.computeIfAbsent(name, one -> ledger.balance(one));
      if (credit <= Turnover.creditRoom(before) && debit <= Turnover.debitRoom(before)) {
        planned.put(
            name,
            new Balances(0, before.debitsPosted() + debit, 0, before.creditsPosted() + credit));
        return draft(name, step.ledger());
      }
    }
  }

  /**
   * Requests the voids of holds on other participants' money, which the ledger accepts only from an
   * operator. The approval is the program's, as for any quarantine.
   *
   * @param operator the same ledger with an operator's key
   */
  public Result requestVoids(Ledger operator, List<ForeignActivity> found, String who) {
    Quarantine asOperator = new Quarantine(operator);
    List<Posting> rows = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    boolean isComplete = true;
    for (ForeignActivity activity : found) {
      List<ForeignTransfer> holds = activity.holdsOfOthers();
      int count = Math.min(holds.size(), CHAIN_ROWS_MAX - 1 - rows.size());
      isComplete &= count == holds.size();
      for (ForeignTransfer hold : holds.subList(0, count)) {
        rows.add(Posting.voiding(asOperator.unused("void/" + hold.id()), hold));
      }
      if (count > 0) {
        steps.add(new Step(activity.account(), activity.ledger(), count, 0, 0, ""));
      }
    }
    ledger.open(List.of(draft(APPROVED, Ops.LEDGER)));
    String scope = '@' + found.get(0).owner() + '/';
    return new Result(asOperator.submit(rows, scope, who), steps, isComplete, List.of());
  }

  /**
   * Submits rows behind the debit of {@code control}.
   *
   * @param scope prefix of the program's accounts for the caller; empty for the program itself
   */
  private PaymentOutcome submit(List<Posting> rows, String scope, String who) {
    if (rows.isEmpty()) {
      return PaymentOutcome.DONE_BEFORE;
    }
    List<Posting> chain = new ArrayList<>(List.of(approval(rows, scope, who)));
    chain.addAll(rows);
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    return PaymentOutcome.of(results.get(0)).orElseThrow(() -> refusal(ChainResult.of(results)));
  }

  private Step step(ForeignActivity activity, int voided) {
    String account = activity.account();
    // Amounts on the ledger OPS are no money, and a debit of control would count as an approval.
    long moved = activity.ledger().equals(Ops.LEDGER) ? 0 : activity.amount();
    Optional<String> owedOn =
        AccountKind.NOSTRO.includes(account)
            ? Optional.of("outside:" + activity.ledger())
            : debtAccount(activity).map(AccountDraft::name);
    long spent = 0;
    if (moved > 0 && owedOn.isPresent()) {
      long left = activity.balances().net() - creditLine(account);
      spent = Math.max(0, moved - Math.max(0, left));
    }
    return new Step(
        account, activity.ledger(), voided, moved, spent, spent > 0 ? owedOn.get() : "");
  }

  /** A short limit is credited to a bank's balance at the desk, but is not the bank's money. */
  private long creditLine(String account) {
    if (!AccountKind.DESK_BALANCE.includes(account)) {
      return 0;
    }
    String line = "line" + account.substring(account.indexOf(':'));
    return -ledger.balance(line).net();
  }

  private static Optional<AccountDraft> debtAccount(ForeignActivity activity) {
    String account = activity.account();
    String program =
        switch (AccountKind.of(account).orElseThrow()) {
          case SETTLEMENT, COLLATERAL -> "cards";
          case DESK_BALANCE -> "fx";
          case QUEUE_BALANCE -> "queue";
          default -> null;
        };
    if (program == null) {
      return Optional.empty();
    }
    String member = account.substring(account.indexOf(':') + 1, account.lastIndexOf(':'));
    return Optional.of(SharedAccounts.debt(program, member, activity.ledger()));
  }

  /**
   * The ids count the account's quarantines, so of two requests for the same transfers only one can
   * settle.
   */
  private List<Posting> moneyRows(
      ForeignActivity activity, Step step, String quarantine, String who) {
    String key = step.account() + '/' + activity.quarantines();
    List<Posting> rows = new ArrayList<>();
    if (step.spent() > 0) {
      rows.add(
          new ForeignMoneySpent()
              .posting(
                  unused("debt/" + key),
                  new Movement(step.owedOn(), step.account(), step.spent(), step.ledger())));
    }
    Movement out = new Movement(step.account(), quarantine, Math.abs(step.moved()), step.ledger());
    long upToNs = activity.transfers().get(activity.transfers().size() - 1).timestampNs();
    rows.add(
        new MoneyQuarantined(activity.count(), upToNs, who)
            .posting(unused("move/" + key), step.moved() > 0 ? out : out.back()));
    return rows;
  }

  /** The first row, whose id names the request: other rows make another request. */
  private Posting approval(List<Posting> rows, String scope, String who) {
    String content =
        rows.stream()
            .map(row -> KeyedIds.hex(row.id()) + ' ' + row.movement() + ' ' + row.data().data64())
            .collect(Collectors.joining("\n"));
    return new QuarantineRequested(who)
        .posting(
            unused("control/" + KeyedIds.hex(ids.digest(content))),
            new Movement(scope + Ops.CONTROL, scope + APPROVED, 1, Ops.LEDGER));
  }

  /** The first id of a key that no refusal has used up. */
  private Id unused(String key) {
    IntFunction<Id> attempts = attempt -> ids.of(key + '/' + attempt);
    return attempts.apply(
        Attempts.firstUsable(attempt -> ledger.isRefused(attempts.apply(attempt))));
  }

  private static AccountDraft draft(String name, String ledger) {
    return new AccountDraft(name, ledger, ACCOUNT_CODE, Set.of("history"));
  }

  private static TallystickException refusal(ChainResult cause) {
    if (cause.is(Ops.NO_POLICY)) {
      return ProgramError.APPROVERS_UNKNOWN.error(Ops.POLICY_MISSING);
    }
    return ProgramError.TRANSFER_REFUSED.error(
        "the ledger refused the quarantine: "
            + cause.code()
            + ". Nothing moved; run the command again");
  }
}

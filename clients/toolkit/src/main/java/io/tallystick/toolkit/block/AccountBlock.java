package io.tallystick.toolkit.block;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Account;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ChainResult;
import io.tallystick.client.HistoryQuery;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.client.UserData;
import io.tallystick.protocol.GuardedBlocks;
import io.tallystick.protocol.Id;
import io.tallystick.toolkit.account.TechnicalAccount;
import io.tallystick.toolkit.format.Refusals;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Blocks an account by an operator's hold of 0 that closes it. The hold debits the operator's
 * account {@code block:LEDGER}, so only an operator can void it. The owner can read the hold, so
 * the reason is the note of a linked transfer between two of the operator's accounts.
 *
 * <p>The caller must be an operator. Each step starts from the account's current state, so a
 * repeated call changes nothing.
 */
public final class AccountBlock {
  /** Code of the operator's accounts, and of every transfer except a guarded account's block. */
  private static final int CODE = 990;

  /** Marks a block that replaced a closing hold without a timeout. */
  private static final UserData WAS_CLOSED = new UserData(Id.ZERO, 1, 0);

  private static final int ATTEMPTS_MAX = 5;

  /** Results when the owner has closed or reopened the account since it was read. */
  private static final Set<String> OVERTAKEN =
      Set.of(
          "credit_account_already_closed",
          "pending_transfer_already_voided",
          "pending_transfer_expired");

  /**
   * The state after a call.
   *
   * @param hold id of the block's hold; empty if there is none
   * @param remarks sentences for the operator
   */
  public record Result(boolean isBlocked, String hold, List<String> remarks) {}

  private final LedgerClient client;
  private final String name;
  private final String ledger;
  private final int holdCode;
  private final Supplier<String> newIds;

  /**
   * @param newIds supplies unused transfer ids of up to 50 bytes
   */
  public AccountBlock(LedgerClient client, Account account, Supplier<String> newIds) {
    this.client = client;
    this.name = account.id();
    this.ledger = account.opened().ledger();
    this.holdCode =
        account.opened().flags().contains(AccountFlag.GUARDED) ? GuardedBlocks.CODE : CODE;
    this.newIds = newIds;
  }

  /** Blocks the account; a closing hold of its owner is voided in the same chain. */
  public Result block(String reason) {
    open(blockAccount());
    open(reasonsAccount());
    for (int attempt = 1; ; attempt++) {
      Optional<SettledTransfer> closing = closingHold();
      if (closing.filter(this::isBlock).isPresent()) {
        return new Result(
            true,
            closing.get().transfer().id().text(),
            List.of("It was blocked before: " + reasonOf(closing.get().transfer())));
      }
      boolean wasClosed = closing.filter(old -> old.transfer().timeoutSeconds() == 0).isPresent();
      Transfer hold =
          ofZero(newIds.get(), blockAccount(), name)
              .pending(Duration.ZERO)
              .code(holdCode)
              .flag(TransferFlag.CLOSING_CREDIT)
              .userData(wasClosed ? WAS_CLOSED : UserData.NONE)
              .linked()
              .build();
      Transfer why = ofZero(reasonId(hold), blockAccount(), reasonsAccount()).note(reason).build();
      String refusal =
          refusal(
              closing.isEmpty()
                  ? List.of(hold, why)
                  : List.of(voidOf(closing.get()).linked().build(), hold, why));
      if (refusal.isEmpty()) {
        return new Result(true, hold.id().text(), closing.map(this::replaced).orElse(List.of()));
      }
      if (attempt == ATTEMPTS_MAX || !OVERTAKEN.contains(refusal)) {
        throw refused("not blocked", refusal);
      }
      if (closing.isEmpty() && isClosedForGood()) {
        return new Result(
            true, "", List.of("It was opened with the flag closed, and nothing can reopen it."));
      }
    }
  }

  /**
   * Voids the block's hold, and no other. An account that was closed before the block is closed
   * again in the same chain, by a hold that its owner can void.
   */
  public Result unblock() {
    Optional<SettledTransfer> closing = closingHold();
    if (closing.filter(this::isBlock).isEmpty()) {
      return new Result(
          false,
          "",
          List.of(
              closing.isEmpty()
                  ? "There was no block."
                  : "There was no block. The hold "
                      + closing.get().transfer().id()
                      + " keeps it closed."));
    }
    if (!closing.get().transfer().userData().equals(WAS_CLOSED)) {
      return lift(List.of(voidOf(closing.get()).build()), List.of());
    }
    Transfer hold =
        ofZero(newIds.get(), name, blockAccount())
            .pending(Duration.ZERO)
            .flag(TransferFlag.CLOSING_DEBIT)
            .build();
    return lift(
        List.of(voidOf(closing.get()).linked().build(), hold),
        List.of("It stays closed as before the block, until its owner voids @/" + hold.id() + "."));
  }

  private Result lift(List<Transfer> chain, List<String> remarks) {
    String refusal = refusal(chain);
    if (refusal.equals(RowResult.WAITING)) {
      return new Result(
          true, "", List.of("Closing it again, as before the block, waits for approvals."));
    }
    if (!refusal.isEmpty() && !OVERTAKEN.contains(refusal)) {
      throw refused("still blocked", refusal);
    }
    return new Result(false, "", refusal.isEmpty() ? remarks : List.of());
  }

  private String blockAccount() {
    return "block:" + ledger;
  }

  private String reasonsAccount() {
    return "block-reasons:" + ledger;
  }

  private static String reasonId(Transfer hold) {
    return "block-reason/" + hold.id().text();
  }

  /** A stored block may have its reason as the hold's own note. */
  private String reasonOf(Transfer hold) {
    return client
        .transfer(TransferId.of(reasonId(hold)))
        .map(SettledTransfer::transfer)
        .orElse(hold)
        .note();
  }

  private Transfer.Builder ofZero(String id, String debit, String credit) {
    return Transfer.withId(id).debit(debit).credit(credit).amount(0).ledger(ledger).code(CODE);
  }

  private void open(String id) {
    NewAccount account = TechnicalAccount.of(id, ledger, CODE);
    RowResult opened = client.createAccounts(List.of(account)).get(0);
    if (!opened.isSettled()) {
      throw refused("not blocked, since the account " + id + " was refused", opened.result());
    }
  }

  private boolean isClosed() {
    return client.account(name).orElseThrow().opened().flags().contains(AccountFlag.CLOSED);
  }

  private boolean isClosedForGood() {
    return isClosed() && client.transfersOf(name, HistoryQuery.ALL).findAny().isEmpty();
  }

  /**
   * The hold that keeps the account closed. It is the newest such hold: a closed account accepts no
   * other.
   */
  private Optional<SettledTransfer> closingHold() {
    return isClosed()
        ? client
            .transfersOf(name, HistoryQuery.ALL)
            .filter(row -> row.isCreated() && closes(row.transfer(), name))
            .findFirst()
        : Optional.empty();
  }

  private static boolean closes(Transfer hold, String account) {
    return hold.flags()
        .contains(
            hold.debitAccount().equals(account)
                ? TransferFlag.CLOSING_DEBIT
                : TransferFlag.CLOSING_CREDIT);
  }

  private boolean isBlock(SettledTransfer hold) {
    return hold.transfer().debitAccount().equals(blockAccount());
  }

  private Transfer.Builder voidOf(SettledTransfer hold) {
    return Transfer.withId(newIds.get()).voids(TransferId.of(hold.internalId()));
  }

  private List<String> replaced(SettledTransfer closing) {
    Transfer hold = closing.transfer();
    String other = hold.debitAccount().equals(name) ? hold.creditAccount() : hold.debitAccount();
    return List.of(
        "The block replaces the closing hold "
            + hold.id()
            + ", which was voided."
            + (closes(hold, other) ? " This also reopened " + other + "." : ""));
  }

  /** Submits a chain; returns its refusal, or nothing. */
  private String refusal(List<Transfer> chain) {
    return ChainResult.unsettled(client.submit(chain).rows()).map(ChainResult::code).orElse("");
  }

  private TallystickException refused(String state, String result) {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        result,
        "Account " + name + " is " + state + ": " + result + ". " + Refusals.words(result));
  }
}

package io.tallystick.toolkit.escrow;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Account;
import io.tallystick.client.Balances;
import io.tallystick.client.ChainResult;
import io.tallystick.client.EscrowAgent;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.client.WaitingApproval;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.toolkit.account.TechnicalAccount;
import io.tallystick.toolkit.error.ToolkitError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Posts or voids escrows in one chain. A hold ends at most once, so no choice of ids can pay twice.
 * They are derived from the request so that a repeated command finds its own result, or its request
 * that waits for approvals.
 */
public final class EscrowEnding {
  private static final int NAME_BYTES = 8;
  private static final String AGENT_REQUIRED = TransferResult.AGENT_REQUIRED.wireName();

  private final LedgerClient ledger;
  private final String contra;

  /**
   * @param contra see {@link EscrowAgent}; null for the default
   */
  public EscrowEnding(LedgerClient ledger, String contra) {
    this.ledger = ledger;
    this.contra = contra;
  }

  /** The hold of an escrow, open or not. */
  public record Hold(TransferId id, Transfer terms) {
    public boolean hasAgent() {
      return !terms.escrow().agent().isEmpty();
    }

    /** Starts a post or void. It repeats parties and amount, so that approvers sign them. */
    public Transfer.Builder ending() {
      return Transfer.withId(TransferId.NONE)
          .debit(terms.debitAccount())
          .credit(terms.creditAccount())
          .amount(terms.amount())
          .ledger(terms.ledger())
          .code(terms.code());
    }
  }

  /**
   * The outcome.
   *
   * @param ends the posts or voids with their ids
   * @param result of the decisive row
   * @param cause for a refusal, a clause that names that row; otherwise empty
   */
  public record Ended(
      List<Transfer> ends, String result, String cause, Optional<WaitingApproval> waiting) {
    public boolean isDone() {
      return RowResult.of(result).isSettled();
    }
  }

  /**
   * Reads an escrow.
   *
   * @throws TallystickException {@code escrow_not_found} (NOT_FOUND)
   */
  public Hold find(String id) {
    return ledger
        .transfer(TransferId.named(id))
        .filter(found -> found.isCreated() && found.transfer().escrow().isEscrow())
        .map(found -> new Hold(TransferId.named(found.internalId()), found.transfer()))
        .orElseThrow(
            () ->
                ToolkitError.ESCROW_NOT_FOUND.error(
                    "You are not a party to an escrow "
                        + id
                        + ". Write another participant's id as @CODE/ID: see ./tallystick escrow list."));
  }

  /**
   * Submits the posts or voids: as they are, or after the agent's decision if they require it.
   *
   * @param name null to derive one
   */
  public Ended end(List<Hold> holds, List<Transfer> ends, String name) {
    String base = name == null ? derivedName(ends) : name;
    Optional<Account> agent = ownAgent(holds);
    if (agent.isEmpty()) {
      return submit(base, holds, ends, EscrowEnding::linked);
    }
    if (isVoid(ends.get(0)) && ledger.transfer(TransferId.of(base + ":agent")).isEmpty()) {
      // An agent that is also the payee or an operator requires no decision, and no approvals.
      Ended plain = submit(base, holds, ends, EscrowEnding::linked);
      if (!plain.result().equals(AGENT_REQUIRED)) {
        return plain;
      }
    }
    NewAccount account = agent.get().opened();
    EscrowAgent deciding =
        new EscrowAgent(
            account.id(), contra(account), account.ledger(), holds.get(0).terms().code());
    Balances balances = agent.get().balances();
    // Anybody can fill the credits of an account that is not restricted.
    boolean isFull = balances.creditsPending() + balances.creditsPosted() == Long.MAX_VALUE;
    return submit(
        base,
        holds,
        ends,
        attempt ->
            isFull
                ? deciding.decidesWithoutReturn(attempt.name(), attempt.ends())
                : deciding.decides(attempt.name(), attempt.ends()));
  }

  /** The posts or voids under the ids of one attempt. */
  private record Attempt(String name, List<Transfer> ends) {
    static Attempt of(String base, int number, List<Transfer> ends) {
      String name = number == 1 ? base : base + "." + number;
      List<Transfer> named = new ArrayList<>();
      for (Transfer end : ends) {
        String id = ends.size() == 1 ? name : name + ":" + (named.size() + 1);
        named.add(end.toBuilder(TransferId.of(id)).build());
      }
      return new Attempt(name, named);
    }
  }

  private static List<Transfer> linked(Attempt attempt) {
    List<Transfer> chain = new ArrayList<>(attempt.ends());
    for (int i = 0; i < chain.size() - 1; i++) {
      chain.set(i, chain.get(i).toBuilder().linked().build());
    }
    return chain;
  }

  /** Skips attempts whose ids a refusal has used up, before approvers are asked to sign them. */
  private Ended submit(
      String base,
      List<Hold> holds,
      List<Transfer> ends,
      Function<Attempt, List<Transfer>> chainOf) {
    int number = 1;
    while (chainOf.apply(Attempt.of(base, number, ends)).stream().anyMatch(this::isUsedUp)) {
      number++;
    }
    Attempt attempt = Attempt.of(base, number, ends);
    List<Transfer> chain = chainOf.apply(attempt);
    Submission answer = ledger.submit(chain);
    int decisive = ChainResult.unsettled(answer.rows()).map(ChainResult::row).orElse(0);
    String result = answer.rows().get(decisive).result();
    return new Ended(attempt.ends(), result, cause(chain.get(decisive), holds), answer.waiting());
  }

  private boolean isUsedUp(Transfer row) {
    return ledger.transfer(row.id()).filter(found -> !found.isCreated()).isPresent();
  }

  private static String cause(Transfer row, List<Hold> holds) {
    return holds.stream()
        .filter(hold -> hold.id().equals(row.pendingId()))
        .findFirst()
        .map(hold -> " (escrow " + hold.terms().id() + ")")
        .orElse(
            " (the one minor unit from " + row.debitAccount() + " to " + row.creditAccount() + ")");
  }

  /** The common agent's account; empty if there is none or the caller cannot see it. */
  private Optional<Account> ownAgent(List<Hold> holds) {
    List<String> agents =
        holds.stream().map(hold -> hold.terms().escrow().agent()).distinct().toList();
    return agents.size() == 1 && holds.get(0).hasAgent()
        ? ledger.account(agents.get(0))
        : Optional.empty();
  }

  private String contra(NewAccount agent) {
    if (contra != null) {
      return contra;
    }
    String name = "agent-contra:" + agent.ledger();
    NewAccount account = TechnicalAccount.of(name, agent.ledger(), agent.code());
    if (ledger.account(name).isEmpty()) {
      RowResult opened = ledger.createAccounts(List.of(account)).get(0);
      if (!opened.isSettled()) {
        throw TallystickException.of(
            ErrorKind.UNPROCESSABLE,
            opened.result(),
            "The account "
                + name
                + " cannot be opened: "
                + opened.result()
                + ". Name another account of the agent's owner with --contra.");
      }
    }
    return name;
  }

  private static boolean isVoid(Transfer end) {
    return end.flags().contains(TransferFlag.VOID_PENDING_TRANSFER);
  }

  private static String derivedName(List<Transfer> ends) {
    StringBuilder request = new StringBuilder();
    for (Transfer end : ends) {
      request.append(end.pendingId()).append(' ').append(end.amount()).append(' ');
      request.append(end.userData().data128().toHex()).append('\n');
    }
    byte[] text = request.toString().getBytes(StandardCharsets.UTF_8);
    return (isVoid(ends.get(0)) ? "refund-" : "release-")
        + HexFormat.of().formatHex(Sha256.of(text, 0, text.length).toBytes(), 0, NAME_BYTES);
  }
}

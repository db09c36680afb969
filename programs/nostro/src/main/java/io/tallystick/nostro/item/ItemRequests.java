package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.EvidenceStated;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Requests the approval of decisions on open items. A decision is checked before the ledger sees
 * it, and its ids follow from its content, so a mistyped command uses nothing up.
 */
final class ItemRequests {
  /** A chain that waits for approval has at most so many rows. */
  private static final int ROWS_MAX = 256;

  private final BankLedger bank;
  private final String who;

  ItemRequests(BankLedger bank, String who) {
    this.bank = bank;
    this.who = who;
  }

  String who() {
    return who;
  }

  /**
   * Requests a decision.
   *
   * @param decision adds its rows; called several times
   */
  PaymentOutcome submit(ItemDecided what, Evidence evidence, Consumer<ItemRows> decision) {
    NostroAccount account = bank.account();
    account.open();
    // A repeated command builds an equal chain, so it adds no second request for approval.
    List<Posting> draft = rows("draft", what, evidence, decision).all();
    String content =
        draft.stream()
            .map(row -> row.id() + " " + row.movement())
            .collect(Collectors.joining(" ", what.key(), ""));
    String stem = bank.nostro().name() + '/' + KeyedIds.hex(account.ids().digest(content)) + '/';
    List<Posting> chain =
        Attempts.first(
            attempt ->
                usable(
                    stem + attempt, what, rows(stem + attempt, what, evidence, decision), draft));
    if (chain.size() > ROWS_MAX) {
      throw BankError.TOO_MANY_ITEMS.error(
          "one approval covers at most " + ROWS_MAX + " transfers: name fewer items");
    }
    return Approvals.outcome(
        account.ledger().submit(chain).join(),
        "this (" + what.key() + "): check bank item list, then repeat the command");
  }

  private ItemRows rows(
      String key, ItemDecided what, Evidence evidence, Consumer<ItemRows> decision) {
    ItemRows rows = new ItemRows(bank.register(), key, what.note(), evidence);
    decision.accept(rows);
    return rows;
  }

  /** The chain of one attempt; empty if one of the ids that the next attempt changes is used up. */
  private Optional<List<Posting>> usable(
      String key, ItemDecided what, ItemRows rows, List<Posting> draft) {
    MemberMoney money = bank.account().money();
    List<Posting> chain = new ArrayList<>();
    chain.add(what.posting(money.ids(), key, money.approval()));
    chain.addAll(rows.all());
    Optional<Id> usedUp = new ChainAttempts(money.ledger()).firstUsedUp(chain);
    if (usedUp.filter(id -> draft.stream().anyMatch(row -> row.id().equals(id))).isPresent()) {
      throw BankError.ID_ALREADY_FAILED.error("the ledger refused this before: " + what.key());
    }
    if (usedUp.isPresent() || rows.credits().stream().anyMatch(this::isSuperseded)) {
      return Optional.empty();
    }
    rows.credits().forEach(credit -> chain.addAll(withoutDuplicates(credit, rows)));
    return Optional.of(rows.evidence().on(Ops.chain(chain)));
  }

  private boolean isSuperseded(CreditRequest credit) {
    return bank.account()
        .ledger()
        .find(credit.decision())
        .filter(row -> row.code() == Codes.BANK_SUPERSEDED)
        .isPresent();
  }

  /** Returns the rows that end the manual pay-ins which a credit duplicates. */
  private List<Posting> withoutDuplicates(CreditRequest credit, ItemRows rows) {
    DuplicateCredits duplicates = bank.duplicates();
    duplicates.announce(credit);
    for (ManualPayIn twin : duplicates.manualPayIns(credit.member()::equals, credit.amount())) {
      if (!rows.isSameAs(twin)) {
        rows.show(
            EvidenceStated.DUPLICATE
                + ": %s also gets this amount by the manual pay-in %s. The requester states that these are two payments."
                    .formatted(twin.member(), twin.reference()));
      } else if (twin.isWaiting()) {
        rows.show(
            "It replaces the waiting manual pay-in %s of %s: only one of the two can be booked."
                .formatted(twin.reference(), twin.member()));
      } else {
        throw booked(twin);
      }
    }
    return duplicates.supersede(
        credit.member(),
        credit.amount(),
        one -> one.isPayIn() && rows.isSameAs(new ManualPayIn(one.member(), one.reference(), true)),
        credit.decision());
  }

  private static TallystickException booked(ManualPayIn twin) {
    return ProgramError.POSSIBLE_DUPLICATE.error(
        "%s was credited with this amount by the manual pay-in %s. If that is the same payment, match the item with %s. If it is a further payment, add --further"
            .formatted(twin.member(), twin.reference(), twin.name()));
  }
}

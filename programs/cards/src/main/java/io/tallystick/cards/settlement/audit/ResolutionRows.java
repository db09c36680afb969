package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.event.clearing.CreditResolved;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The chain by which two people reverse an unbacked credit, or keep it. Not thread-safe. */
public final class ResolutionRows {
  private final ForeignTransfer credit;
  private final boolean isHold;
  private final boolean keeps;
  private final Ids ids = new Ids();

  public ResolutionRows(ForeignTransfer credit, boolean isHold, boolean keeps) {
    this.isHold = isHold;
    this.credit = credit;
    this.keeps = keeps;
  }

  /** The account of the member's debt, if the chain requires it. */
  public Optional<AccountDraft> debtAccount() {
    Movement moved = credit.movement();
    return keeps || !Target.isFunds(moved.credit())
        ? Optional.empty()
        : Optional.of(
            SharedAccounts.debt("cards", Accounts.memberOf(moved.credit()), moved.ledger()));
  }

  /**
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public List<Posting> chain(String who, int attempt) {
    String key = (keeps ? "keep/" : "reverse/") + credit.id() + '/';
    Function<String, Id> part = name -> ids.of(key + name, attempt);

    List<Posting> rows = new ArrayList<>();
    rows.add(
        Posting.of(part.apply("control"), Code.CONTROL, Ops.approval(Accounts.MARKED))
            .with(note(Code.CONTROL, Optional.of(who))));
    rows.add(
        Posting.of(CreditResolved.id(credit.id()), Code.RESOLVED, Accounts.none())
            .with(new UserData(credit.id().number(), 0, 0)));
    if (!keeps) {
      reversal(part).forEach(row -> rows.add(row.with(note(row.code(), Optional.empty()))));
    }
    return Ops.chain(rows);
  }

  private String note(int code, Optional<String> who) {
    return new CreditResolved(code, credit.id().toReference(), keeps, who).note();
  }

  /**
   * The balance may change before the approval, so all of the amount becomes a debt, and the
   * account then repays what it can.
   */
  private List<Posting> reversal(Function<String, Id> part) {
    if (isHold) {
      return List.of(
          Posting.of(part.apply("void"), Code.HOLD, credit.movement())
              .with(Phase.voiding(credit.id())));
    }
    Movement back = credit.movement().back();
    if (CardholderAccounts.isIssuer(back.debit())) {
      return List.of(Posting.of(part.apply("back"), Code.CREDIT, back));
    }
    boolean isCard = Target.of(credit.movement()).orElseThrow() == Target.CARD;
    Posting reversal = Posting.of(part.apply("back"), isCard ? Code.CHARGE : Code.CORRECTION, back);
    Optional<String> debt =
        isCard
            ? Optional.of(CardholderAccounts.debt(CardholderAccounts.token(back.debit())))
                .filter(account -> !account.equals(back.debit()))
            : debtAccount().map(AccountDraft::name);
    if (debt.isEmpty()) {
      return List.of(reversal);
    }
    Movement lent = new Movement(debt.get(), back.debit(), back.amount(), back.ledger());
    int code = isCard ? Code.REPAYMENT : Codes.BANK_DEBT;
    return List.of(
        Posting.of(part.apply("lend"), code, lent),
        reversal,
        Posting.of(part.apply("repay"), code, lent.back()).asProbe().upToAvailable());
  }
}

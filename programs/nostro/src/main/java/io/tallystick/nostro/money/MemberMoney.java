package io.tallystick.nostro.money;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.Payers;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Transfers of members' money that settlement banks require. Card clearing and the currency desk
 * each have their own accounts, ids and codes.
 */
public interface MemberMoney {
  /** {@code cards} or {@code fx}: prefix of account names and ids. */
  String program();

  /** The process's one set of projections. */
  BankBooks books();

  /** The ledger that keeps these accounts. */
  Ledger ledger();

  default BankIds ids() {
    return new BankIds(program());
  }

  /** Minor units as messages show them, such as {@code 12.50 EUR}. */
  default String text(long amount, String currency) {
    return MinorUnits.format(amount, ledger().scales(Set.of(currency)).get(currency))
        + ' '
        + currency;
  }

  /** The currencies in which a member has accounts; empty for an unknown member. */
  Collection<String> currencies(String member);

  /** Whether a member has accounts in a currency. */
  default boolean has(String member, String currency) {
    return currencies(member).contains(currency);
  }

  /** The member that owns the nostro accounts and funds them; empty if the network owns them. */
  default Optional<String> ownBank() {
    return Optional.empty();
  }

  /** Identifies who has paid a credit to a nostro account. */
  default Payers payers(Nostro nostro, BankTables tables) {
    return tables.payers(nostro.currency());
  }

  /** The treatment of a debit beyond a member's balance. Each call returns fresh state. */
  default DebtRules debts() {
    return DebtRules.NONE;
  }

  /** The account from which a member is paid out. */
  String account(String member, String currency);

  /** The kind of nostro account from which a pay-out is made. */
  Nostro.Use use(PayOut payOut);

  /** The account that a pay-in through a nostro credits. */
  default String account(String member, Nostro nostro) {
    return account(member, nostro.currency());
  }

  /**
   * Transfers that credit a member with a reported payment.
   *
   * @param reference identifies the pay-in among the member's; a repeat has no effect
   * @param text for the note
   */
  List<Posting> payIn(String member, long amount, Nostro nostro, String reference, String text);

  /** The id of the transfer that credits a pay-in: the one that has settled, or still can. */
  Id payInId(String member, String currency, String reference);

  /** Transfers that debit a member, whose balance must suffice. */
  List<Posting> takeBack(String member, long amount, Nostro nostro, String reference, String text);

  /**
   * Transfers that a move between a member's account and another account of this currency needs
   * beside it, such as the currency desk's own count of the money that has come.
   *
   * @param isIncoming whether the member is credited
   */
  default List<Posting> beside(boolean isIncoming, long amount, Nostro nostro, String reference) {
    return List.of();
  }

  /**
   * The program's own records of a bank's entry that reaches or leaves a member's account.
   *
   * @param key from which their ids derive
   */
  default List<Posting> recordsOf(MemberEntry entry, String key) {
    return List.of();
  }

  /**
   * The program's own records of an order's refund.
   *
   * @param change minor units; negative if the refund is taken back
   * @param key from which their ids derive
   */
  default List<Posting> recordsOfRefund(PaymentOrder order, long change, String key) {
    return List.of();
  }

  /** The debit of {@code control}, which makes a chain wait for approval. */
  Movement approval();

  /**
   * The movement of a record: 0 from the account that identifies the program to {@code control}.
   */
  default Movement none() {
    return Ops.none(approval().credit(), Ops.CONTROL);
  }

  /**
   * An entry by an operator that the bank has yet to report: a pay-in or a draw of collateral.
   *
   * @param kind {@link Typed#PAY_IN} or {@link Typed#DRAW}, as notes name it
   * @param id of its transfer in the ledger
   * @param amount minor units, negative for debits of the nostro account
   * @param valueDate present for {@link Funding}
   */
  record Typed(
      String kind,
      PublicId id,
      String member,
      long amount,
      String reference,
      long timestampNs,
      Optional<LocalDate> valueDate) {
    public static final String PAY_IN = "pay-in";
    public static final String DRAW = "draw";

    /** One that counts at once. */
    public Typed(
        String kind, PublicId id, String member, long amount, String reference, long timestampNs) {
      this(kind, id, member, amount, reference, timestampNs, Optional.empty());
    }
  }

  /** Manual pay-ins through a nostro account within a stretch of time, oldest first. */
  default List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs) {
    return List.of();
  }

  /**
   * Draws of collateral within a stretch of time, oldest first. The ledger moves the money at once,
   * the bank when it is transferred from one nostro account to the other.
   */
  default List<Typed> draws(Nostro nostro, long fromNs, long toNs) {
    return List.of();
  }

  /** Accounts whose total should equal the nostro balance. */
  List<String> accounts(Nostro nostro);
}

package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.card.FileApproval;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the credits of a chain that the chain itself does not back. A credit is recognised by its
 * account; a code counts only together with the rows that the program books beside it. Not
 * thread-safe.
 */
public final class ChainAudit {
  private final Function<Id, PublicId> publicIds;
  private final Ids ids = new Ids();

  /**
   * A credit that requires more than its chain.
   *
   * @param record backs it, if that belongs to a file which was being cleared
   * @param funding names the approved file, if it has the form of a card's funding; {@link Id#ZERO}
   *     for those of earlier releases
   */
  public record Credit(ChainRow row, Optional<RecordProof> record, Optional<Id> funding) {}

  /**
   * @param publicIds see {@link Ledger#publicId}
   */
  public ChainAudit(Function<Id, PublicId> publicIds) {
    this.publicIds = publicIds;
  }

  /** Whether the approvers of {@code control} have seen all of a chain. */
  public static boolean isApproved(List<ChainRow> chain) {
    return chain.stream()
        .filter(ChainRow::isOwn)
        .map(row -> row.transfer().movement())
        .anyMatch(moved -> moved.debit().equals(Ops.CONTROL) && moved.amount() > 0);
  }

  /** In the order of the chain. */
  public List<Credit> credits(List<ChainRow> chain) {
    if (isApproved(chain) || isSettlement(chain)) {
      return List.of();
    }
    List<Credit> credits = new ArrayList<>();
    BankProof bank = new BankProof(chain);
    Optional<RecordProof> record = Optional.empty();
    int recordAt = 0;
    Set<Integer> backedCodes = new HashSet<>();
    for (int at = 0; at < chain.size(); at++) {
      ChainRow row = chain.get(at);
      Optional<RecordProof> begun = RecordProof.at(chain, at, publicIds, ids);
      if (begun.isPresent()) {
        record = begun;
        recordAt = at;
        backedCodes.clear();
      }
      Optional<Target> target = target(row);
      if (target.isEmpty() || (target.get() == Target.FUNDS && bank.backs(at))) {
        continue;
      }
      boolean isOfRecord =
          begun.isPresent()
              || (row.isOwn()
                  && record.isPresent()
                  && record.get().backs(row.transfer(), at - recordAt)
                  && backedCodes.add(row.transfer().code()));
      credits.add(new Credit(row, isOfRecord ? record : Optional.empty(), funding(chain, at)));
    }
    return credits;
  }

  /**
   * Whether a row opens or ends a hold among cards' accounts that no authorisation places. It can
   * use up an account's turnover, so that charges are refused.
   */
  static boolean isOfStrayHold(ChainRow row) {
    Movement moved = row.transfer().movement();
    boolean isOfAuthorisation =
        CardholderAccounts.isCard(moved.debit()) && CardholderAccounts.isIssuer(moved.credit());
    return row.transfer().phase().type() != Phase.Type.SINGLE
        && !isOfAuthorisation
        && !RouteAccounts.isReservation(moved)
        && CardholderAccounts.includes(moved.debit())
        && CardholderAccounts.includes(moved.credit());
  }

  /** Empty unless the row gives a member or a card money, or is a stray hold. */
  private static Optional<Target> target(ChainRow row) {
    Settled transfer = row.transfer();
    Phase.Type type = transfer.phase().type();
    if (type == Phase.Type.HOLD && row.isOwn() && isOfStrayHold(row)) {
      return Target.of(transfer.movement());
    }
    if (transfer.movement().amount() == 0
        || (type != Phase.Type.SINGLE && type != Phase.Type.POST)
        || isRepayment(transfer.movement())) {
      return Optional.empty();
    }
    // On members' accounts, all others' transfers are foreign, and reported as such.
    return Target.of(transfer.movement())
        .filter(target -> row.isOwn() || target == Target.CARD)
        .filter(target -> target != Target.ISSUER || transfer.code() == Code.REPAYMENT);
  }

  private static boolean isRepayment(Movement moved) {
    return moved.credit().equals(CardholderAccounts.debt(moved.debit()))
        || (Accounts.isCovered(moved.debit()) && moved.credit().equals(network(moved)))
        || (Target.isFunds(moved.debit())
            && Target.isDebt(moved.credit())
            && owner(moved.debit()).equals(owner(moved.credit())));
  }

  private static String network(Movement moved) {
    return Accounts.settlement(MemberName.NETWORK, moved.ledger());
  }

  /** The member and currency in the name of an account. */
  private static String owner(String account) {
    return account.substring(account.indexOf(':') + 1);
  }

  /** A window's state, and legs that pay out exactly what they collect. */
  private static boolean isSettlement(List<ChainRow> chain) {
    if (chain.get(0).transfer().code() != Code.WINDOW_STATE) {
      return false;
    }
    Map<String, BigInteger> collected = new HashMap<>();
    for (int at = 1; at < chain.size(); at++) {
      ChainRow row = chain.get(at);
      Movement moved = row.transfer().movement();
      if (isClaim(chain.get(at - 1), row)) {
        continue;
      }
      boolean pays = AccountKind.SETTLEMENT.includes(moved.debit());
      Movement in = pays ? moved : moved.back();
      if (!row.isOwn()
          || !AccountKind.SETTLEMENT.includes(in.debit())
          || !AccountKind.POSITION.includes(in.credit())
          || !(owner(in.debit()).equals(owner(in.credit()))
              || (at + 1 < chain.size() && isClaim(row, chain.get(at + 1))))) {
        return false;
      }
      collected.merge(
          moved.ledger(), BigInteger.valueOf(pays ? in.amount() : -in.amount()), BigInteger::add);
    }
    return collected.values().stream().allMatch(sum -> sum.signum() == 0);
  }

  /**
   * Whether the network pays a member's position, and the next row makes that the member's debt.
   */
  private static boolean isClaim(ChainRow cover, ChainRow claim) {
    Movement paid = cover.transfer().movement();
    if (!claim.isOwn()
        || !paid.debit().equals(network(paid))
        || !AccountKind.POSITION.includes(paid.credit())) {
      return false;
    }
    String member = Accounts.memberOf(paid.credit());
    String currency = paid.ledger();
    return claim
        .transfer()
        .movement()
        .equals(
            new Movement(
                Accounts.debt(member, currency),
                Accounts.covered(member, currency),
                paid.amount(),
                currency));
  }

  private static Optional<Id> funding(List<ChainRow> chain, int at) {
    Settled row = chain.get(at).transfer();
    if (!chain.get(at).isOwn()
        || row.code() != Code.CARD_FUNDING
        || !CardholderAccounts.isIssuer(row.movement().debit())
        || at + 1 == chain.size()) {
      return Optional.empty();
    }
    return Optional.of(FileApproval.namedBy(chain.get(at + 1).transfer()));
  }
}

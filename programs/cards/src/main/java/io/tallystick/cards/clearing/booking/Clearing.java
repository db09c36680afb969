package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.clearing.fee.Interchange;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.Payer;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.table.Transaction;
import io.tallystick.program.ledger.Movement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides on a file's records by the tables in force when the file was accepted. */
public final class Clearing {
  private final TakenFile file;
  private final Tables tables;
  private final Set<String> suspended;
  private final Interchange interchange;

  /** The sender's {@code arn_digits}. */
  private final Optional<String> ownDigits;

  /** The BIN of the latest ARN, cached since a file has few. */
  private String latestBin = "";

  private boolean latestBinIsOwn;

  /** Only a file with disputes is accepted from a member that has left. */
  private final boolean hasSenderLeft;

  /**
   * @param suspended the members that were suspended when the file was accepted
   */
  public Clearing(TakenFile file, Tables tables, Set<String> suspended) {
    this.suspended = suspended;
    this.file = file;
    this.tables = tables;
    this.ownDigits = tables.members().get(file.member()).arnDigits();
    this.hasSenderLeft = file.hasDisputes() && tables.members().get(file.member()).left();
    LocalDate day = file.taken().atZone(ZoneOffset.UTC).toLocalDate();
    this.interchange = new Interchange(tables.interchange(), day);
  }

  /** Decides on a record other than a reversal: returns its transfers, or its rejection. */
  public Judged judge(Presentment record) {
    return judge(record, tables.bins().find(record.card().first()), /* namesCredit= */ false);
  }

  /**
   * The same with the range under which its authorisation was routed.
   *
   * @param namesCredit it names a reserved original credit, so {@link RefundBooking} decides
   *     whether {@link #refuseRefund} applies
   */
  public Judged judge(Presentment record, BinRange card, boolean namesCredit) {
    return judge(record, Optional.of(card), namesCredit);
  }

  private Judged judge(Presentment record, Optional<BinRange> card, boolean namesCredit) {
    Optional<Rejection> refused = refuseSender(record, isOwn(record.arn()));
    if (refused.isPresent()) {
      return refused.get();
    }

    if (card.isEmpty()) {
      return Rejection.of(
          record, Field.CARD, CardError.CARD_UNKNOWN, "no member issues cards in this BIN range");
    }
    String issuer = card.get().member();
    if (issuer.equals(file.member())) {
      return Rejection.of(
          record, Field.CARD, ClearingError.ON_US, "on-us transaction: not cleared");
    }
    if (tables.members().get(issuer).left() && file.hasFirstRules()) {
      return issuerLeft(record);
    }
    if (!record.kind().isDebit() && !namesCredit) {
      Optional<Rejection> stopped = refuseRefund(record, issuer);
      if (stopped.isPresent()) {
        return stopped.get();
      }
    }
    if (!clears(issuer, record.currency()) || !clears(file.member(), record.currency())) {
      return Rejection.of(
          record,
          Field.CURRENCY,
          CardError.CURRENCY_NOT_CLEARED,
          "issuer and acquirer must both clear this currency");
    }
    Transaction transaction = Transaction.of(record, card.get());
    long fee = interchange.fee(transaction, record.amount());
    if (fee == Interchange.NO_RULE) {
      return Rejection.of(
          record,
          Field.KIND,
          ClearingError.FEE_RULE_MISSING,
          "no row of the interchange table applies");
    }
    return chain(record, issuer, transaction, fee);
  }

  /** The rejection of a refund, other than an approved credit, for the state of its members. */
  Optional<Rejection> refuseRefund(Presentment record, String issuer) {
    if (tables.members().get(issuer).left()) {
      return Optional.of(issuerLeft(record));
    }
    return suspended.contains(file.member())
        ? Optional.of(
            Rejection.of(
                record,
                Field.KIND,
                CardError.MEMBER_SUSPENDED,
                "a suspended member sends no refunds"))
        : Optional.empty();
  }

  private static Rejection issuerLeft(Presentment record) {
    return Rejection.of(
        record, Field.CARD, ClearingError.ISSUER_LEFT, "the issuer has left the scheme");
  }

  /**
   * The rejection of an accepted sale or cash withdrawal whose issuer has left, in case it presents
   * no approval.
   */
  public Optional<Rejection> unlessApproved(RecordTransfers sale) {
    if (!isSale(sale.presentment()) || !hasIssuerLeft(sale)) {
      return Optional.empty();
    }
    String why =
        "the issuer has left the scheme: only a presentment of an open hold clears, within its tolerance";
    return Optional.of(
        Rejection.of(sale.presentment(), Field.CARD, ClearingError.ISSUER_LEFT, why));
  }

  /**
   * The suspended acquirer of an accepted sale or cash withdrawal, or else its suspended issuer.
   * Empty if the stricter rule of {@link #unlessApproved} applies.
   */
  public Optional<String> suspendedParty(RecordTransfers sale) {
    if (suspended.isEmpty() || !isSale(sale.presentment()) || hasIssuerLeft(sale)) {
      return Optional.empty();
    }
    return Stream.of(sale.acquirer(), sale.issuer()).filter(suspended::contains).findFirst();
  }

  private static boolean isSale(Presentment record) {
    return !record.reversal() && record.kind().isDebit();
  }

  private boolean hasIssuerLeft(RecordTransfers sale) {
    return tables.members().get(sale.issuer()).left();
  }

  /**
   * Decides on a reversal.
   *
   * @param cleared by ARN, what was cleared under its own and its original ARN
   */
  public Judged judgeReversal(Presentment sent, Map<String, Original> cleared) {
    // The reversal of a refund may repeat all of its fields, including the sale that it names.
    boolean hasArnOfRefund =
        !file.hasFirstRules()
            && ofSender(cleared, sent.arn()).filter(own -> !own.kind().isDebit()).isPresent();
    Presentment record = hasArnOfRefund ? sent.withoutOriginalArn() : sent;
    Optional<Original> original = ofSender(cleared, record.reversedArn());
    // A member with digits of its own may reverse sales from before it was given them.
    Optional<Rejection> refused =
        refuseSender(record, ownDigits.isPresent() || isOwn(record.reversedArn()));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (original.isEmpty()) {
      return Rejection.of(
          record,
          Field.ORIGINAL_ARN,
          ClearingError.ORIGINAL_NOT_FOUND,
          "nothing was cleared under this ARN");
    }
    Original moved = original.get();
    if (!moved.isOf(record)) {
      return Rejection.of(
          record,
          Field.AMOUNT,
          ClearingError.ORIGINAL_DIFFERS,
          "a reversal has the kind, amount and currency of its original");
    }
    return new RecordTransfers(
        record,
        file.member(),
        moved.issuer(),
        Optional.empty(),
        moved.principal().movement().back(),
        moved.interchange().movement().back());
  }

  private Optional<Original> ofSender(Map<String, Original> cleared, String arn) {
    return Optional.ofNullable(cleared.get(arn))
        .filter(one -> one.isKnownTo(file) && one.acquirer().equals(file.member()));
  }

  private RecordTransfers chain(
      Presentment record, String issuer, Transaction transaction, long fee) {
    String currency = record.currency();
    Kind kind = record.kind();
    return new RecordTransfers(
        record,
        file.member(),
        issuer,
        Optional.of(transaction),
        movement(kind.payer(), issuer, record.amount(), currency),
        movement(kind.interchangePayer(), issuer, fee, currency));
  }

  private Movement movement(Payer payer, String issuer, long amount, String currency) {
    Movement fromIssuer =
        new Movement(
            Accounts.position(issuer, currency),
            Accounts.position(file.member(), currency),
            amount,
            currency);
    return payer == Payer.ISSUER ? fromIssuer : fromIssuer.back();
  }

  private boolean clears(String member, String currency) {
    return tables.members().get(member).currencies().contains(currency);
  }

  private Optional<Rejection> refuseSender(Presentment record, boolean isOwnArn) {
    if (hasSenderLeft) {
      return Optional.of(
          Rejection.of(
              record,
              Field.ARN,
              ClearingError.MEMBER_LEFT,
              "a member that has left sends only disputes"));
    }
    if (isOwnArn) {
      return Optional.empty();
    }
    String rule =
        ownDigits.map(own -> "the sender's arn_digits, " + own).orElse("a BIN of the sender");
    return Optional.of(
        Rejection.of(
            record, Field.ARN, ClearingError.ARN_NOT_YOURS, "digits 2 to 7 of an ARN are " + rule));
  }

  private boolean isOwn(String arn) {
    String bin = Arn.bin(arn);
    if (!bin.equals(latestBin)) {
      latestBinIsOwn = tables.arnDigits().allows(file.member(), bin);
      latestBin = bin;
    }
    return latestBinIsOwn;
  }
}

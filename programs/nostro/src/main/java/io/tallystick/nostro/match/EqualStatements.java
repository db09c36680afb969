package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
import java.util.List;
import java.util.Optional;

/**
 * Compares a new statement with the booked ones that have its closing day, balances and amounts. It
 * repeats them, unless the same amounts may have moved again: the balance has come back to its
 * opening balance, or it is another page of the same statement.
 */
final class EqualStatements {
  private final NostroBooks books;
  private final StatementHead head;
  private final List<Report> lines;
  private final List<Statement> equal;
  private final Lazy<StatementChain> chain;

  /** Common to all equal statements. */
  private final String amountsKey;

  private final String ownKey;

  EqualStatements(
      NostroBooks books,
      StatementHead head,
      List<Report> lines,
      List<Statement> near,
      Lazy<StatementChain> chain) {
    this.books = books;
    this.head = head;
    this.lines = lines;
    this.equal =
        near.stream().filter(one -> one.isComplete() && one.head().hasSameEntries(head)).toList();
    this.chain = chain;
    this.amountsKey = books.disputeKey(head);
    this.ownKey = amountsKey + '/' + Long.toHexString(fingerprint(head, lines));
  }

  /** Of everything in which equal statements can differ. It is stored, so it never changes. */
  private static long fingerprint(StatementHead head, List<Report> lines) {
    long number = Hashes.of(Hashes.of(head.name()), head.page());
    return Hashes.of(number, lines.stream().mapToLong(EqualStatements::fingerprint).sum());
  }

  private static long fingerprint(Report line) {
    long references = Hashes.of(line.references().bank(), line.references().uetr());
    long payer = Hashes.of(line.payer().member());
    return Hashes.of(Hashes.of(line.amount(), line.valueDay()), Hashes.of(references, payer));
  }

  boolean isEmpty() {
    return equal.isEmpty();
  }

  /**
   * The amounts identify a statement in every format, but only until an equal one is booked. A
   * dispute keeps the key under which it was opened.
   */
  String disputeKey() {
    boolean amountsSuffice = equal.isEmpty() || books.isDisputed(amountsKey);
    return amountsSuffice && !books.isDisputed(ownKey) ? amountsKey : ownKey;
  }

  /** Whether the statement is in dispute, although a copy of it has been booked since. */
  boolean hasObsoleteDispute() {
    return books.isDisputed(ownKey) && hasOriginal();
  }

  /** Whether the new statement is a copy of a booked one, even if it could continue the chain. */
  boolean hasOriginal() {
    return equal.stream()
        .anyMatch(other -> samePayments(other).filter(all -> isCopyOf(other, all)).isPresent());
  }

  /** Decides about a statement that {@linkplain #hasOriginal has no original}. */
  StatementPlan plan(OtherPages otherPages) {
    if (lines.isEmpty() || equal.stream().anyMatch(one -> one.head().digest() != head.digest())) {
      return StatementPlan.REPEAT;
    }
    int end = chain.get().continuedBy(head);
    if (equal.stream().anyMatch(one -> chain.get().position(one) > end)) {
      return equal.stream().allMatch(one -> otherPages.include(one) || isPageOfOtherPayments(one))
          ? StatementPlan.DOUBTFUL
          : StatementPlan.REPEAT;
    }
    return equal.stream().anyMatch(other -> samePayments(other).isPresent())
        ? StatementPlan.DOUBTFUL
        : new Pairing(lines).plan(line -> Verdict.NEW, List.of(), Optional.empty());
  }

  private boolean isPageOfOtherPayments(Statement other) {
    return head.isOtherPageOf(other.head()) && samePayments(other).isEmpty();
  }

  /** The lines paired with those of an equal statement; empty if a payer or a UETR differs. */
  private Optional<Pairing> samePayments(Statement other) {
    Pairing pairs = new Pairing(lines);
    pairs.withLines(other.lines()).pass(other.lines(), PaymentIndex::amount, BankPayment::admits);
    return Optional.of(pairs).filter(all -> all.paired() == lines.size());
  }

  private boolean isCopyOf(Statement other, Pairing pairs) {
    if (head.isOtherPageOf(other.head()) || pairs.anyPair(BankPayment::differsInValueDate)) {
      return false;
    }
    if (head.opening() == head.closing()) {
      return head.isNumberedLike(other.head())
          || !pairs.anyPair(BankPayment::differsInBankReference);
    }
    return !pairs.anyPair(BankPayment::differsInBankReference)
        && (head.isNumberedLike(other.head())
            || pairs.anyPair(BankPayment::isStatedWithBankReference))
        && !fillsUnclaimedGap();
  }

  /** An equal statement in doubt has the better claim to a gap than one that looks like a copy. */
  private boolean fillsUnclaimedGap() {
    int reached = chain.get().reachedBy(head);
    return reached == chain.get().continuedBy(head) + 1
        && reached < chain.get().links().size()
        && books.openDisputes().stream()
            .map(Dispute::key)
            .noneMatch(key -> key.startsWith(amountsKey + '/') && !key.equals(ownKey));
  }
}

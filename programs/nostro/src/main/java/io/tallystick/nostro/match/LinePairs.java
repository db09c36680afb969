package io.tallystick.nostro.match;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Pairs the lines of two lists one to one, from the strongest evidence to the weakest. */
final class LinePairs {
  /** Bounds a search among lines that agree in a key and contradict each other. */
  private static final int CANDIDATES_MAX = 1_000;

  private final Map<StoredLine, StoredLine> pairs = new LinkedHashMap<>();
  private final BiPredicate<StoredLine, StoredLine> isSame;
  private List<StoredLine> left;
  private List<StoredLine> right;

  private LinePairs(
      List<StoredLine> left, List<StoredLine> right, BiPredicate<StoredLine, StoredLine> isSame) {
    this.left = left;
    this.right = right;
    this.isSame = isSame;
    pass(line -> line.payment().map(one -> Hashes.of(one.key())).orElse(0L));
    pass(line -> line.hasUniqueReference() ? referenceAndPayer(line) : 0);
    pass(line -> line.report().references().uetr());
    // The running balance tells one party's equal lines apart better than a reference that recurs.
    pass(line -> valued(line, Hashes.of(payer(line), line.balance())));
    pass(LinePairs::referenceAndPayer);
    pass(line -> valued(line, payer(line)));
    pass(line -> valued(line, line.hasUniqueReference() ? line.bankReference() : 0));
    // A line without a payer fits any, so it chooses last.
    this.left = this.left.stream().sorted(Comparator.comparing(line -> payer(line) == 0)).toList();
    pass(line -> valued(line, 1));
    pass(LinePairs::payer);
    pass(line -> 1);
  }

  /** Compares the lines of two statements. */
  static LinePairs of(List<StoredLine> left, List<StoredLine> right) {
    return new LinePairs(left, right, LinePairs::areAlike);
  }

  /** Compares lines with those that have booked payments. A batch also fits its single payments. */
  static LinePairs withBooked(List<StoredLine> lines, List<StoredLine> booked) {
    LinePairs whole = new LinePairs(lines, booked, LinePairs::reports);
    whole.pairBatches();
    return whole;
  }

  /** Like {@link #withBooked}, but a named line's value date also overrides another format's. */
  static LinePairs ofNamed(List<StoredLine> lines, List<StoredLine> booked) {
    LinePairs whole =
        new LinePairs(
            lines, booked, (line, other) -> reports(line, other) && !redates(line, other));
    whole.pairBatches();
    return whole;
  }

  private static boolean redates(StoredLine line, StoredLine booked) {
    return line.amount() > 0
        && line.payment().isEmpty()
        && line.report().valueDay() != booked.report().valueDay()
        && Stream.of(line, booked)
            .noneMatch(
                one -> one.statement().isFormer() || one.report().valueDay() == Report.UNDATED);
  }

  /** An absent payer, UETR or list of details contradicts nothing. */
  static boolean areAlike(StoredLine one, StoredLine other) {

    boolean isOneFormat = one.statement().format() == other.statement().format();
    return !one.report().contradicts(other.report())
        && (!isOneFormat || one.report().isReversal() == other.report().isReversal())
        && (one.details().isEmpty()
            || other.details().isEmpty()
            || of(one.split(), other.split()).left.isEmpty());
  }

  private static boolean reports(StoredLine line, StoredLine booked) {
    Optional<BankPayment> payment = booked.payment();
    return (payment.isPresent() && payment.equals(line.payment()))
        || (areAlike(line, booked)
            && !line.differsInValueDate(booked)
            && payment.map(one -> one.admits(line.report())).orElse(true));
  }

  private static long payer(StoredLine line) {
    long own = line.report().payer().identity();
    return own != 0 ? own : line.payment().map(BankPayment::payer).orElse(0L);
  }

  private static long referenceAndPayer(StoredLine line) {
    return valued(line, line.bankReference() == 0 ? 0 : line.bankReference() + payer(line));
  }

  private static long valued(StoredLine line, long key) {
    return key == 0 ? 0 : Hashes.of(key, line.report().valueDay());
  }

  /**
   * @param key 0 for a line that takes no part
   */
  private void pass(ToLongFunction<StoredLine> key) {
    if (left.isEmpty() || right.isEmpty()) {
      return;
    }
    Map<Long, Deque<StoredLine>> index = new HashMap<>();
    for (StoredLine line : right) {
      long own = key.applyAsLong(line);
      if (own != 0) {
        index.computeIfAbsent(Hashes.of(own, line.amount()), any -> new ArrayDeque<>(1)).add(line);
      }
    }
    Set<StoredLine> taken = new HashSet<>();
    for (StoredLine line : left) {
      Deque<StoredLine> equal = index.get(Hashes.of(key.applyAsLong(line), line.amount()));
      if (equal != null) {
        Optional<StoredLine> partner =
            equal.stream().limit(CANDIDATES_MAX).filter(one -> isSame.test(line, one)).findFirst();
        if (partner.isPresent()) {
          equal.remove(partner.get());
          taken.add(partner.get());
          pairs.put(line, partner.get());
        }
      }
    }
    left = left.stream().filter(line -> !pairs.containsKey(line)).toList();
    right = right.stream().filter(line -> !taken.contains(line)).toList();
  }

  private void pairBatches() {
    for (StoredLine batch : batches(left)) {
      LinePairs parts = new LinePairs(batch.split(), right, isSame);
      if (parts.left.isEmpty()) {
        left = left.stream().filter(line -> line != batch).toList();
        right = parts.right;
      }
    }
    for (StoredLine batch : batches(right)) {
      LinePairs parts = new LinePairs(left, batch.split(), isSame);
      if (parts.right.isEmpty()) {
        right = right.stream().filter(line -> line != batch).toList();
        left = parts.left;
      }
    }
  }

  private List<StoredLine> batches(List<StoredLine> lines) {
    return left.isEmpty() || right.isEmpty()
        ? List.of()
        : lines.stream().filter(line -> !line.details().isEmpty()).toList();
  }

  /** The partner of each line of the first list that has one. */
  Map<StoredLine, StoredLine> pairs() {
    return pairs;
  }

  /** What only the first list has, in any order. */
  List<StoredLine> surplus() {
    return left;
  }

  /** What only the second list has. */
  List<StoredLine> lacking() {
    return right;
  }
}

package io.tallystick.nostro.match;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Pairs reports with payments one to one, in passes from the strongest evidence to the weakest, so
 * that a vague report does not take the partner of a precise one.
 */
final class Pairing {
  private final List<Report> reports;
  private final BankPayment[] partners;
  private final Set<BankPayment> taken;
  private final Exclusion exclusion;
  private int unpaired;

  /** Rules out pairs in every pass, by what a report alone does not show. */
  interface Exclusion {
    Exclusion NONE = (at, payment) -> false;

    boolean excludes(int at, BankPayment payment);
  }

  /** A pairing that leaves the payments in {@code taken} alone, and adds its own to them. */
  Pairing(List<Report> reports, Set<BankPayment> taken, Exclusion exclusion) {
    this.reports = reports;
    this.partners = new BankPayment[reports.size()];
    this.taken = taken;
    this.exclusion = exclusion;
    this.unpaired = reports.size();
  }

  /**
   * Pairs what shares a key and fits, first those with the same value date. Returns the positions
   * of the reports that it has paired.
   */
  BitSet pass(
      Collection<BankPayment> candidates,
      Function<Report, LongStream> keys,
      BiPredicate<BankPayment, Report> fits) {
    BitSet paired = new BitSet();
    List<BankPayment> free =
        unpaired == 0 ? List.of() : candidates.stream().filter(one -> !isTaken(one)).toList();
    PaymentIndex index = new PaymentIndex(keys);
    free.forEach(index::add);
    if (!free.isEmpty()) {
      paired.or(sweep(index, fits.and(BankPayment::sharesValueDate)));
      paired.or(sweep(index, fits));
    }
    return paired;
  }

  private BitSet sweep(PaymentIndex index, BiPredicate<BankPayment, Report> fits) {
    BitSet paired = new BitSet();
    for (int at = 0; at < partners.length; at++) {
      if (partners[at] == null) {
        Optional<BankPayment> partner = find(at, index, fits);
        if (partner.isPresent()) {
          pair(at, partner.get());
          paired.set(at);
        }
      }
    }
    return paired;
  }

  private Optional<BankPayment> find(
      int at, PaymentIndex index, BiPredicate<BankPayment, Report> fits) {
    Report report = reports.get(at);
    return index.first(
        report,
        this::isTaken,
        one ->
            one.amount() == report.amount()
                && !exclusion.excludes(at, one)
                && fits.test(one, report));
  }

  /** A batch and its parts are the same money, so only one or the other is paired. */
  boolean isTaken(BankPayment payment) {
    return taken.contains(payment) || payment.parts().stream().anyMatch(taken::contains);
  }

  void pair(int at, BankPayment payment) {
    partners[at] = payment;
    taken.add(payment);
    taken.addAll(payment.parts());
    unpaired--;
  }

  void unpair(int at) {
    taken.remove(partners[at]);
    partners[at].parts().forEach(taken::remove);
    partners[at] = null;
    unpaired++;
  }

  Optional<BankPayment> partner(int at) {
    return Optional.ofNullable(partners[at]);
  }

  /** A repeat of the report's partner, if it has one. */
  Verdict verdict(int at, Verdict otherwise) {
    return partner(at).map(Verdict::repeats).orElse(otherwise);
  }

  Report report(int at) {
    return reports.get(at);
  }

  int size() {
    return partners.length;
  }
}

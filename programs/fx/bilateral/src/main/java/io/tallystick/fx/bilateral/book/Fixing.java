package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Payables and receivables that were booked together, with what has become of them. Times are
 * nanoseconds since 1970.
 *
 * @param legs one for each amount that is not 0; none once it is void
 * @param releases two people's approvals of a risk above the counterparty's limit
 * @param seenNs an agreement by two people overrules the advices that arrived until then
 */
public record Fixing(
    @JsonProperty("terms") FixingEvent.Made terms,
    @JsonProperty("madeNs") long madeNs,
    @JsonProperty("legs") List<Leg> legs,
    @JsonProperty("marks") Set<Mark> marks,
    @JsonProperty("releases") List<PaymentEvent.Released> releases,
    @JsonProperty("changedNs") long changedNs,
    @JsonProperty("seenNs") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long seenNs) {
  /** The names are stored in snapshots. */
  public enum Mark {
    AGREED_BY_OPERATORS,
    /** An order, a write-off or a retirement has taken the id that a void needs. */
    BEGUN,
    VOID
  }

  public Fixing {
    // A snapshot's digest must not depend on the order of a hash set.
    marks = marks.isEmpty() ? Set.of() : EnumSet.copyOf(marks);
  }

  static Fixing of(FixingEvent.Made terms, long atNs) {
    List<Leg> legs =
        terms.amounts().stream()
            .filter(one -> one.minor() != 0)
            .map(one -> Leg.of(one, atNs))
            .toList();
    return new Fixing(terms, atNs, legs, Set.of(), List.of(), atNs, 0);
  }

  public FixingName name() {
    return terms.fixing();
  }

  public LocalDate valueDate() {
    return terms.valueDate();
  }

  public boolean has(Mark mark) {
    return marks.contains(mark);
  }

  public boolean isNet() {
    return terms.basis() == FixingEvent.Basis.NET;
  }

  public boolean isGross() {
    return terms.basis() == FixingEvent.Basis.GROSS;
  }

  public boolean isAgreed() {
    return !isNet() || has(Mark.AGREED_BY_OPERATORS) || isAdvised();
  }

  /** Whether the counterparty has advised all its amounts. */
  boolean isAdvised() {
    return legs.stream().noneMatch(leg -> leg.advice().isEmpty());
  }

  /** Whether any of our money has left for it, so that its receivables are an exposure. */
  public boolean isPaidOut() {
    return legs.stream().anyMatch(leg -> leg.paidOut() > 0 || leg.offset().isSetOff());
  }

  /** Whether it stands, and nothing of it is ordered, paid or written off. */
  public boolean isReplaceable() {
    return !has(Mark.VOID) && !has(Mark.BEGUN) && legs.stream().allMatch(leg -> leg.paidOut() == 0);
  }

  public boolean isOpen() {
    return legs.stream().anyMatch(Leg::isOpen);
  }

  public Stream<Leg> openPayables() {
    return legs.stream().filter(leg -> leg.isPayable() && leg.isOpen());
  }

  public Optional<Leg> leg(String currency) {
    return legs.stream().filter(leg -> leg.currency().equals(currency)).findFirst();
  }

  Fixing with(Leg changed) {
    List<Leg> next =
        legs.stream()
            .map(leg -> leg.currency().equals(changed.currency()) ? changed : leg)
            .toList();
    return new Fixing(
        terms, madeNs, next, marks, releases, Math.max(changedNs, changed.changedNs()), seenNs);
  }

  Fixing marked(Mark mark, long atNs) {
    Set<Mark> next = EnumSet.of(mark);
    next.addAll(marks);
    return new Fixing(
        terms, madeNs, mark == Mark.VOID ? List.of() : legs, next, releases, atNs, seenNs);
  }

  Fixing agreed(long advisedNs, long atNs) {
    Set<Mark> next = marked(Mark.AGREED_BY_OPERATORS, atNs).marks;
    return new Fixing(terms, madeNs, legs, next, releases, atNs, Math.max(seenNs, advisedNs));
  }

  Fixing withoutAgreement() {
    Set<Mark> next = new HashSet<>(marks);
    next.remove(Mark.AGREED_BY_OPERATORS);
    return new Fixing(terms, madeNs, legs, next, releases, changedNs, seenNs);
  }

  Fixing released(PaymentEvent.Released release, long atNs) {
    List<PaymentEvent.Released> next =
        Stream.concat(releases.stream(), Stream.of(release)).toList();
    return new Fixing(terms, madeNs, legs, marks, next, atNs, seenNs);
  }
}

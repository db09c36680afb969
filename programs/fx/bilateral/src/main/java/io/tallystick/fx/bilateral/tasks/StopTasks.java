package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.Funds;
import io.tallystick.fx.bilateral.rules.Payment;
import io.tallystick.fx.bilateral.rules.PaymentProjection.Outcome;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask.Remedy;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One task for each counterparty and nostro account whose payments stop, or will stop before the
 * next settlement day ends.
 */
final class StopTasks {
  /** The waits that these tasks cover, so that no payable has a task of its own for them. */
  static final Set<Wait.Reason> REASONS =
      Set.of(
          Wait.Reason.PAYMENTS_STOPPED,
          Wait.Reason.NOSTRO_SHORT,
          Wait.Reason.RATE_MISSING,
          Wait.Reason.COUNTERPARTY_OVERDUE,
          Wait.Reason.EXPOSURE_LIMIT);

  /** Of the payables in a text, and of the write-offs that a task offers. */
  private static final int SHOWN_MAX = 3;

  /** One approval covers this many. */
  private static final int RELEASED_MAX = 1_000;

  private final BilateralDesk desk;
  private final Outlook outlook;
  private final List<BilateralTask> tasks = new ArrayList<>();

  private StopTasks(BilateralDesk desk, Outlook outlook) {
    this.desk = desk;
    this.outlook = outlook;
  }

  static List<BilateralTask> of(BilateralDesk desk, Outlook outlook) {
    StopTasks all = new StopTasks(desk, outlook);
    desk.settlements().counterparties().forEach(all::ofStop);
    List<Outcome> near = outlook.projection().outcomes().stream().filter(all::isNear).toList();
    by(near.stream().filter(all::exceedsRisk), Payment::counterparty).forEach(all::ofRisk);
    Map<String, List<Outcome>> lacking =
        by(near.stream().filter(one -> one.needed() > 0 || one.lacksFunding()), Payment::currency);
    lacking.forEach(all::ofCash);
    outlook
        .projection()
        .funds()
        .forEach(
            (currency, funds) -> {
              long needed =
                  funds.ahead().isEmpty()
                      ? 0
                      : -funds.available() - funds.announcedBy(funds.ahead().firstKey());
              if (!lacking.containsKey(currency) && needed > 0) {
                all.ofOrdersAhead(funds, needed);
              }
            });
    return all.tasks;
  }

  private static Map<String, List<Outcome>> by(
      Stream<Outcome> outcomes, Function<Payment, String> key) {
    return outcomes.collect(
        Collectors.groupingBy(one -> key.apply(one.payment()), TreeMap::new, Collectors.toList()));
  }

  /** A parked payment has the task of its hold, if it has one. */
  private boolean isNear(Outcome outcome) {
    Payment payment = outcome.payment();
    return payment.times().isNear()
        && (payment.status() != Payment.Status.PARKED || isUnheld(payment));
  }

  private boolean isUnheld(Payment payment) {
    return payment.fixing().filter(one -> hold(one, payment).isEmpty()).isPresent();
  }

  private Optional<Wait> hold(Fixing fixing, Payment payment) {
    return outlook.rules().beforeRequest(fixing, fixing.leg(payment.currency()).orElseThrow());
  }

  /**
   * Under "receive first" every payment waits, so only those count that nothing else holds. A
   * possible rebooking is left to its own task, since a release would end that hold too.
   */
  private boolean exceedsRisk(Outcome outcome) {
    Payment payment = outcome.payment();
    if (outcome.risk().isEmpty() || isUnheld(payment)) {
      return outcome.risk().isPresent();
    }
    return outlook.rules().risk(payment.counterparty()).limit().minor() > 0
        && payment.fixing().stream()
            .allMatch(
                one ->
                    one.openPayables()
                        .allMatch(leg -> outlook.rules().unreturned(one, leg).isEmpty()));
  }

  private void ofStop(CounterpartyBook book) {
    String bank = book.counterparty();
    outlook
        .rules()
        .stop(bank)
        .ifPresent(
            stop -> {
              List<Outcome> held =
                  outlook.projection().outcomes().stream()
                      .filter(
                          one ->
                              one.payment().counterparty().equals(bank)
                                  && one.payment().fixing().isPresent())
                      .toList();
              add(
                  stop,
                  bank,
                  bank,
                  stop.text() + (held.isEmpty() ? "" : ", which holds " + describe(held)),
                  held,
                  List.of(Remedy.of("it may be paid again", "payment", "resume", bank)));
            });
  }

  private void ofRisk(String bank, List<Outcome> stopped) {
    // The last has the whole exposure, but a missing rate or an overdue amount is the better
    // reason.
    Wait wait =
        stopped.stream()
            .flatMap(one -> one.risk().stream())
            .reduce(
                (earlier, later) ->
                    earlier.reason().compareTo(later.reason()) < 0 ? earlier : later)
            .orElseThrow();
    List<Payment> fixed =
        stopped.stream().map(Outcome::payment).filter(one -> one.fixing().isPresent()).toList();
    List<Remedy> remedies =
        new ArrayList<>(wait.reason() == Wait.Reason.RATE_MISSING ? List.of() : releases(fixed));
    if (wait.reason() == Wait.Reason.COUNTERPARTY_OVERDUE) {
      fixed.stream()
          .filter(this::isUnheld)
          .limit(SHOWN_MAX)
          .forEach(
              one ->
                  remedies.add(
                      Remedy.writeOff(
                          name(one) + " is never to be paid", name(one), one.currency())));
    }
    String uncounted =
        fixed.stream()
            .flatMap(one -> outlook.rules().uncountedCredit(one.fixing().orElseThrow()).stream())
            .findFirst()
            .map(remark -> ". " + remark)
            .orElse("");
    add(
        wait,
        bank,
        bank,
        "%s: %s%s".formatted(stopping(stopped), wait.text(), uncounted),
        stopped,
        remedies);
  }

  /** Receipts may still free a later value date, so the earlier ones are offered alone too. */
  private static List<Remedy> releases(List<Payment> fixed) {
    return fixed.stream()
        .map(one -> one.times().valueDate())
        .distinct()
        .sorted()
        .map(
            date ->
                Remedy.of(
                        "we accept the risk of paying first up to the value date " + date,
                        "fixing",
                        "release")
                    .then(
                        fixed.stream()
                            .filter(one -> !one.times().valueDate().isAfter(date))
                            .map(StopTasks::name)
                            .distinct()
                            .limit(RELEASED_MAX)))
        .toList();
  }

  private void ofCash(String currency, List<Outcome> lacking) {
    Funds funds = outlook.projection().funds().get(currency);
    List<Outcome> stopped = lacking.stream().filter(Outcome::lacksFunding).toList();
    long needed = lacking.stream().mapToLong(Outcome::needed).max().orElseThrow();
    if (stopped.isEmpty()) {
      ofOrdersAhead(funds, needed);
      return;
    }
    Wait wait =
        stopped.stream()
            .max(Comparator.comparingLong(Outcome::needed))
            .flatMap(Outcome::cash)
            .orElseThrow();
    add(
        wait,
        "",
        funds == null ? currency : funds.nostro(),
        "%s: %s, before expected receipts. Fund it, or import its latest statement"
            .formatted(stopping(stopped), wait.text()),
        stopped,
        List.of());
  }

  private void ofOrdersAhead(Funds funds, long needed) {
    LocalDate date = funds.ahead().firstKey();
    tasks.add(
        new BilateralTask(
            Wait.Reason.NOSTRO_SHORT.code(),
            "",
            funds.nostro(),
            "the nostro account %s lacks %s for the orders that have left for %s. Fund it by that day"
                .formatted(funds.nostro(), funds.cash().with(needed).text(), date),
            Optional.of(desk.timetable().tables().cutOffs().get(funds.cash().currency()).on(date)),
            List.of()));
  }

  private String stopping(List<Outcome> stopped) {
    Instant first =
        stopped.stream()
            .map(one -> one.payment().times().bookedAt())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return describe(stopped)
        + (first.isAfter(outlook.rules().now())
            ? " will stop at " + first.truncatedTo(ChronoUnit.SECONDS)
            : " cannot leave");
  }

  /** Such as {@code USD 1,750.00 for C/T1-1, C/T2-1}. */
  private static String describe(List<Outcome> some) {
    List<String> names =
        some.stream()
            .map(Outcome::payment)
            .map(
                one ->
                    one.fixing()
                        .map(fixing -> fixing.name().toString())
                        .orElse(
                            "%s's trades of %s"
                                .formatted(one.counterparty(), one.times().valueDate())))
            .distinct()
            .toList();
    return "%s for %s%s"
        .formatted(
            Amount.sumText(some.stream().map(one -> one.payment().amount())),
            String.join(", ", names.subList(0, Math.min(names.size(), SHOWN_MAX))),
            names.size() > SHOWN_MAX ? " and " + (names.size() - SHOWN_MAX) + " more" : "");
  }

  private static FixingName name(Payment fixed) {
    return fixed.fixing().orElseThrow().name();
  }

  private void add(
      Wait wait,
      String counterparty,
      String subject,
      String text,
      List<Outcome> covered,
      List<Remedy> remedies) {
    List<Payment> payments = covered.stream().map(Outcome::payment).toList();
    tasks.add(
        new BilateralTask(
            wait.reason().code(),
            counterparty,
            subject,
            text,
            payments.stream().map(one -> one.times().cutOff()).min(Comparator.naturalOrder()),
            remedies,
            payments.stream()
                .filter(one -> one.fixing().isPresent())
                .map(one -> name(one) + " " + one.currency())
                .toList()));
  }
}

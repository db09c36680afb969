package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.OwedDrops;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.scheme.event.route.IssuerReported;
import io.tallystick.cards.scheme.event.route.OwedDropped;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The links, answers and owed messages of the issuers that decide their own authorisations. */
final class RoutedIssuers {
  private static final Duration PERIOD = Duration.ofMinutes(5);

  /** An acceptor that has missed two reports has stopped, and its links with it. */
  private static final Duration SILENCE_MAX = IssuerReported.EVERY.multipliedBy(5).dividedBy(2);

  /** A message is repeated within a minute, so a younger one requires no operator. */
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  /**
   * A button's command must not change while its dialog is open, although messages keep arriving.
   */
  private static final Duration DROP_STEP = Duration.ofMinutes(10);

  /** The task about messages that were set aside outlasts a long weekend. */
  private static final Duration SET_ASIDE_SHOWN = Duration.ofDays(4);

  private static final int OWED_ROWS = 200;

  private final ClearingDay day;
  private final List<OwedMessages.Owed> owed;
  private final List<OwedMessages.SetAside> setAside;
  private final Map<String, OwedMessages.Backlog> backlogs;
  private final SortedMap<String, Issuer> issuers = new TreeMap<>();

  /** The reports of all acceptors on one issuer. */
  private static final class Issuer {
    final String code;
    final List<IssuerReported> reports = new ArrayList<>();
    final SortedMap<String, Integer> linksByAcceptor = new TreeMap<>();

    Issuer(String code) {
      this.code = code;
    }

    int links() {
      return linksByAcceptor.values().stream().mapToInt(Integer::intValue).sum();
    }

    List<String> unlinkedAcceptors() {
      return linksByAcceptor.keySet().stream()
          .filter(name -> linksByAcceptor.get(name) == 0)
          .toList();
    }

    Cell byAcceptor() {
      return Cell.text(
              linksByAcceptor.entrySet().stream()
                  .map(one -> one.getValue() + " at " + one.getKey())
                  .collect(Collectors.joining(", ")))
          .in(unlinkedAcceptors().isEmpty() ? Tone.PLAIN : Tone.BAD);
    }

    Cell total(ToIntFunction<IssuerReported> count) {
      return Cell.count(reports.stream().mapToLong(count::applyAsInt).sum());
    }

    /** Percentiles cannot be added up, so this is the highest of any report. */
    Cell latency(ToIntFunction<IssuerReported> ms) {
      OptionalInt highest = reports.stream().filter(one -> one.answers() > 0).mapToInt(ms).max();
      return highest.isEmpty() ? Cell.EMPTY : Cell.count(highest.getAsInt());
    }
  }

  RoutedIssuers(ClearingDay day) {
    this.day = day;
    OwedMessages messages = day.kept().owed().read();
    this.owed = messages.all();
    Instant shownFrom = day.clock().now().minus(SET_ASIDE_SHOWN);
    this.setAside =
        messages.setAside().values().stream()
            .filter(one -> Instant.ofEpochSecond(0, one.sinceNs()).isAfter(shownFrom))
            .toList();
    this.backlogs = messages.backlogs();
    for (String member : day.tables().members().keySet()) {
      if (isRouted(member) || backlogs.containsKey(member)) {
        issuers.put(member, new Issuer(member));
      }
    }
    if (!issuers.isEmpty()) {
      readReports();
    }
  }

  private boolean isRouted(String member) {
    return day.tables().bins().routedIssuers().contains(member)
        && !day.tables().members().get(member).left();
  }

  private void readReports() {
    Instant now = day.clock().now();
    long fromNs = TimeUnit.SECONDS.toNanos(now.minus(PERIOD).getEpochSecond());
    for (Settled row :
        day.ledger()
            .find(
                Query.of(Code.MESSAGE).with(IssuerReported.TAG).between(fromNs, Long.MAX_VALUE))) {
      Optional<IssuerReported> report =
          IssuerReported.read(row).filter(one -> issuers.containsKey(one.issuer()));
      if (report.isPresent()) {
        Issuer issuer = issuers.get(report.get().issuer());
        issuer.reports.add(report.get());
        if (row.time().isAfter(now.minus(SILENCE_MAX))) {
          issuer.linksByAcceptor.put(acceptor(report.get()), report.get().links());
        }
      }
    }
  }

  private static String acceptor(IssuerReported report) {
    return report.address().isEmpty()
        ? "acceptor %08x".formatted(report.acceptor())
        : report.address();
  }

  Table<?> table() {
    return new Table<>("issuers", "Routed issuers", List.copyOf(issuers.values()))
        .text("Issuer", one -> Links.member(one.code))
        .number(
            "Links", one -> Cell.count(one.links()).in(one.links() == 0 ? Tone.BAD : Tone.PLAIN))
        .number("Answers", one -> one.total(IssuerReported::answers))
        .number("Declines", one -> one.total(IssuerReported::declines))
        .number("Time-outs", one -> one.total(IssuerReported::timeOuts))
        .number("Median (ms)", one -> one.latency(IssuerReported::medianMs))
        .number("p99 (ms)", one -> one.latency(IssuerReported::p99Ms))
        .number(
            "Owed messages",
            one -> Cell.count(backlogs.containsKey(one.code) ? backlogs.get(one.code).count() : 0))
        .text("Links by acceptor", Issuer::byAcceptor)
        .note("The last five minutes. Latencies are those of the slowest acceptor and minute.");
  }

  Table<?> owed() {
    return new Table<>("owed", "Owed messages", owed.stream().limit(OWED_ROWS).toList())
        .text("Network id", one -> Links.authorisation(one.message().key().networkId()))
        .text("Since", one -> day.clock().at(one.since()))
        .text("Acquirer", one -> Links.member(one.message().key().acquirer()))
        .text(
            "Message",
            one ->
                Cell.text(one.message().text())
                    .over(one.isNumberLost() ? "Its card number is lost" : ""))
        .note(owed.size() > OWED_ROWS ? "The oldest " + OWED_ROWS : "")
        .rowsPerPage(10);
  }

  List<Task> tasks() {
    List<Task> tasks = new ArrayList<>();
    for (Issuer issuer : issuers.values()) {
      if (isRouted(issuer.code) && !day.tables().members().get(issuer.code).hasSwitched()) {
        tasks.add(notSwitched(issuer.code));
      }
      if (issuer.links() == 0 && isRouted(issuer.code)) {
        tasks.add(
            new Task(
                    Tone.BAD,
                    issuer.code + " has no link",
                    "Requests for its routed cards get 91. Check that the acceptors run, and ask the issuer to sign on to each of them.")
                .see("Authorisations", Links.AUTHORISATIONS));
      } else if (isRouted(issuer.code) && !issuer.unlinkedAcceptors().isEmpty()) {
        tasks.add(
            new Task(
                    Tone.WARN,
                    issuer.code
                        + " has no link to "
                        + String.join(", ", issuer.unlinkedAcceptors()),
                    "Requests for its routed cards get 91 there. Ask the issuer to sign on to each acceptor's own address.")
                .see("Authorisations", Links.AUTHORISATIONS));
      }
      OwedMessages.Backlog backlog = backlogs.get(issuer.code);
      OwedLimits.Level level = OwedLimits.DEFAULT.level(issuer.code, backlogs);
      if (backlog != null
          && (level != OwedLimits.Level.NONE
              || backlog.oldest().plus(OVERDUE).isBefore(day.clock().now()))) {
        tasks.add(overdue(issuer.code, backlog, level));
      }
    }
    setAside.stream()
        .collect(
            Collectors.groupingBy(OwedMessages.SetAside::issuer, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(own -> tasks.add(undelivered(own)));
    return tasks;
  }

  private static Task notSwitched(String issuer) {
    return new Task(
            Tone.BAD,
            issuer + " has not switched to forwarded messages",
            "Requests for its routed cards get 91. Once the issuer confirms that its host takes forwarded messages, import the table members again, even unchanged. That switches every issuer.")
        .command("To switch them", List.of("cards", "table", "import", "DIR"));
  }

  private static Task undelivered(List<OwedMessages.SetAside> oldestFirst) {
    OwedMessages.SetAside latest = oldestFirst.get(oldestFirst.size() - 1);
    return new Task(
            Tone.WARN,
            latest.issuer()
                + " has not accepted the messages of "
                + Cell.counted(oldestFirst.size(), "authorisation"),
            "The latest, %s, got %s. Ask the issuer to apply its messages.csv files, and to check its host."
                .formatted(latest.networkId(), latest.cause().reason()))
        .command(
            "To see its messages",
            List.of("cards", "authorisation", "show", Long.toString(latest.networkId())));
  }

  private Task overdue(String issuer, OwedMessages.Backlog backlog, OwedLimits.Level level) {
    String effect =
        switch (level) {
          case NONE -> "Acceptors repeat each message until the issuer acknowledges it.";
          case LARGEST_ACQUIRER ->
              "The limit is near, so new requests and advices of "
                  + backlog.largestAcquirer()
                  + " get 91.";
          case ALL_ACQUIRERS ->
              "The limit is reached, so all new requests and advices for its cards get 91.";
          case REVERSALS -> "The limit is exceeded, so even reversals for its cards get 91.";
        };
    Task task =
        new Task(
                level == OwedLimits.Level.NONE ? Tone.WARN : Tone.BAD,
                issuer + " is owed " + Cell.counted(backlog.count(), "message"),
                "The oldest is from " + day.clock().text(backlog.oldest()) + ". " + effect)
            .see("Authorisations", Links.AUTHORISATIONS)
            .command("To list them", List.of("cards", "owed-message", "list", issuer));
    if (!new OwedDrops(day.ledger()).waiting(issuer).isEmpty()) {
      return task.awaitsApproval("A drop");
    }
    long seconds = day.clock().now().getEpochSecond();
    Instant rounded = Instant.ofEpochSecond(seconds - seconds % DROP_STEP.toSeconds());
    Instant until = rounded.isAfter(backlog.oldest()) ? rounded : backlog.oldest();
    Action drop =
        new Action(
            "Drop the messages",
            new OwedDropped(issuer, until, 0, ClearingActions.ANYONE).effect(),
            List.of("cards", "owed-message", "drop", issuer, "--until", until.toString()));
    return task.step(
        "If the issuer will never acknowledge them",
        drop.concerns("owed to " + issuer).previewed().drastic());
  }
}

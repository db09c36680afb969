package io.tallystick.cards.simulation;

import io.tallystick.cards.authorisation.link.SimulatedAcceptor;
import io.tallystick.cards.authorisation.link.SimulatedAcceptor.Connection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * A bank's host, with a link to every acceptor. While faults last, it reads messages late or never,
 * answers late, twice, wrongly or never, and drops its links.
 */
final class IssuerHost {
  private static final int RECONNECT_MS = 1_000;
  private static final int LATE_MS = 12_000;

  final String member;
  final IssuerBook book = new IssuerBook();

  private final String bin;
  private final RoutedTraffic traffic;
  private final Random random;
  private final Map<SimulatedAcceptor, Connection> links = new LinkedHashMap<>();

  /**
   * Approvals that it gave after their reversals, with the links that took them. Only such an
   * answer shows the switch that another reversal is due, so the host repeats it if that link
   * fails.
   */
  private final Map<Message, Optional<Connection>> overtaken = new LinkedHashMap<>();

  private boolean ignoresOwed;
  private long absentUntilMs;
  private int approvals;

  IssuerHost(String member, String bin, RoutedTraffic traffic) {
    this.member = member;
    this.bin = bin;
    this.traffic = traffic;
    this.random = traffic.random;
  }

  /** Joins a new network. The work that was under way on the last one is lost. */
  void start() {
    links.clear();
    overtaken.clear();
    ignoresOwed = false;
    absentUntilMs = 0;
    connect();
  }

  /** Leaves advices and reversals unread until the next {@link #start}. */
  void ignoreOwed() {
    ignoresOwed = true;
  }

  /** Closes all links, and opens none for a time or until the next {@link #start}. */
  void disconnect(int durationMs) {
    links.values().forEach(Connection::close);
    absentUntilMs = traffic.network().nowMs() + durationMs;
  }

  private void connect() {
    if (traffic.fault(2)) {
      disconnect(random.nextInt(6_000));
    } else if (traffic.fault(5)) {
      anyLink().ifPresent(Connection::close);
    }
    links.values().removeIf(link -> !link.isOpen());
    if (traffic.network().nowMs() >= absentUntilMs) {
      traffic.network().acceptors().forEach(one -> links.computeIfAbsent(one, this::signOn));
    }
    overtaken.replaceAll(
        (answer, link) -> link.filter(Connection::isOpen).or(() -> write(answer, anyLink())));
    traffic.network().schedule(RECONNECT_MS, this::connect);
  }

  private Connection signOn(SimulatedAcceptor acceptor) {
    Message signOn = new Message(0x800, Map.of(7, "0101000000", 11, "1", 32, bin, 70, "001"));
    return acceptor.connect(
        traffic.codec.frame(signOn),
        frame -> receive(traffic.defect.toIssuer(traffic.codec.parse(frame)), acceptor));
  }

  private void receive(Message message, SimulatedAcceptor from) {
    if (ignoresOwed && !message.is(0x100)) {
      return;
    }
    traffic.log(message, from + " sends " + member);
    if (traffic.fault(6)) {
      traffic.see("another issuer answers");
      IssuerHost other = traffic.otherThan(this);
      traffic
          .network()
          .schedule(1, () -> other.send(message.response("00").with(38, "OTHERS"), from));
    } else if (!message.is(0x100) && traffic.fault(8)) {
      traffic.network().schedule(delayMs(), () -> send(message.response("96"), from));
    } else if (!traffic.fault(6)) {
      traffic.network().schedule(delayMs(), () -> process(message, from));
    }
  }

  private void process(Message message, SimulatedAcceptor from) {
    Optional<Message> earlier = book.answerTo(message);
    Message answer =
        earlier.orElseGet(() -> message.is(0x100) ? decide(message) : message.response("00"));
    if (earlier.isEmpty()) {
      book.enter(message, answer);
      traffic.log(answer, member + " books");
      if (message.is(0x100) && answer.isApproval() && book.hasReversalOf(message)) {
        traffic.see("approval after its reversal");
        overtaken.put(answer, write(answer, anyLink()));
        return;
      }
    }
    if (!traffic.fault(6)) {
      traffic.network().schedule(delayMs(), () -> send(answer, from));
    }
    if (traffic.fault(20)) {
      Message second = message.is(0x100) && traffic.fault(40) ? garbled(answer) : answer;
      traffic.network().schedule(random.nextInt(LATE_MS), () -> send(second, from));
    }
  }

  private Message decide(Message request) {
    if (book.hasReversalOf(request) && (traffic.endsAbruptly() || random.nextInt(3) == 0)) {
      return request.response("12");
    }
    if (random.nextInt(10) == 0) {
      return request.response(random.nextBoolean() ? "51" : "N7");
    }
    approvals++;
    Message approval =
        request
            .response(random.nextInt(8) == 0 ? "08" : "00")
            .with(38, "%s%05d".formatted(member, approvals))
            .with(55, "9104%08d".formatted(approvals));
    if (request.get(48).equals("PA") ? random.nextBoolean() : traffic.fault(3)) {
      return approval.with(39, "10").with(4, request.amount(4) / 2);
    }
    return traffic.fault(6) ? garbled(approval) : approval;
  }

  private Message garbled(Message answer) {
    traffic.see("wrong answer");
    return random.nextBoolean() ? answer.with(4, 3 * answer.amount(4)) : answer.with(49, "392");
  }

  /** Mostly on the link of the request. */
  private void send(Message answer, SimulatedAcceptor to) {
    write(
        answer,
        Optional.ofNullable(traffic.fault(8) ? null : links.get(to))
            .filter(Connection::isOpen)
            .or(this::anyLink));
  }

  private Optional<Connection> write(Message answer, Optional<Connection> link) {
    if (link.isPresent()) {
      traffic.log(answer, member + " sends " + link.get());
      link.get().write(traffic.codec.frame(traffic.defect.fromIssuer(answer)));
    }
    return link;
  }

  private Optional<Connection> anyLink() {
    List<Connection> open = links.values().stream().filter(Connection::isOpen).toList();
    return open.isEmpty() ? Optional.empty() : Optional.of(open.get(random.nextInt(open.size())));
  }

  private int delayMs() {
    return random.nextInt(traffic.fault(12) ? LATE_MS : 50);
  }

  /** Ends {@link #ignoreOwed}. */
  void acknowledgeAgain() {
    ignoresOwed = false;
  }
}

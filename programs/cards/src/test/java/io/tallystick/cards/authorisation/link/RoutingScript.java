package io.tallystick.cards.authorisation.link;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.ForwardingCardNumbers;
import io.tallystick.cards.authorisation.routed.log.InMemoryCardNumbers;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.FormerMembers;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Two acceptors on one thread. A and C acquire, and the ranges of B and C are routed. An issuer may
 * be owed 4 messages. It plays scripts of these lines; {@code @2} selects the second acceptor:
 *
 * <pre>
 * NAME TYPE AMOUNT [DE=VALUE] [-DE] [id=NAME] [of=NAME] [-> CODE]   an acquirer sends
 * NAME gets CODE [DE=VALUE] [-38]
 * issuer TYPE [DE=VALUE] [of=N] [id=N] [newid] [-> CODE]      the issuers' next message; N counts from 1
 * answer N CODE [DE=VALUE] [-38] [by=C]
 * approved NAME AMOUNT [...]                                  a whole 0100
 * reserved AMOUNT | owed COUNT | numbers COUNT | alarm CODE | quiet
 * wait SECONDS | pass DURATION | kill | restart | unlink | stall | resume | lose | table NAME ROWS
 * stray (restart with another folder) | unmount | mount | ready BOOLEAN | failed ISSUER:CAUSE:COUNT...
 * deaf (a further link of B that never answers) | swallowed COUNT | stall-reads | resume-reads
 * block | unblock (the folder) | aside COUNT (of authorisations) | searches COUNT | lookups COUNT
 * unswitched MEMBERS (as 0.8 stored them) | switch (imports the members) | time-out SECONDS (restarts)
 * stall-searches | resume-searches | overloads {CAUSE=COUNT}
 * </pre>
 */
final class RoutingScript implements AcceptorEvents {
  /** The example of docs/cards/routing.md. */
  private static final String TOKEN_OF_B = "tok:41111111:3acce036e24fa90a0b060b5655621b33:1111";

  private static final Duration TICK = Duration.ofMillis(500);

  final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final Ledger limited = new LimitedLedger(ledger);
  private final Ledger counted =
      new ForwardingLedger(limited) {
        @Override
        public List<Settled> latest(Query query, int limit) {
          searches++;
          return super.latest(query, limit);
        }

        @Override
        public List<Optional<Settled>> findAllStored(List<PublicId> ids) {
          lookups++;
          return super.findAllStored(ids);
        }
      };
  private int searches;
  private int lookups;
  private Instant now;
  private final InstantSource clock = () -> now;
  private final InMemoryCardNumbers numbers = new InMemoryCardNumbers(clock);
  private final List<Node> nodes = new ArrayList<>();
  private final ScriptedMembers members = new ScriptedMembers();
  private final List<String> alarms = new ArrayList<>();
  private Duration timeOut = Duration.ofSeconds(3);
  private int swallowed;
  private boolean isMounted = true;
  private CompletableFuture<Void> unblocked = completedFuture(null);

  private CardNumberStore folder(CardNumberStore content, int identity) {
    return new ForwardingCardNumbers(content) {
      @Override
      public CompletableFuture<Void> store(String token, byte[] digits) {
        // A write that was blocked fails in the end, as on a stale file handle.
        return unblocked.isDone()
            ? super.store(token, digits)
            : unblocked.thenCompose(
                any -> CompletableFuture.failedFuture(new IOException("stale")));
      }

      @Override
      public Optional<Id> identity() {
        if (!isMounted) {
          throw new UncheckedIOException(new IOException("unmounted"));
        }
        return Optional.of(new Id(1, identity));
      }
    };
  }

  private record Timer(Instant due, Runnable task) {}

  private final class Node implements RoutingCalls, Timers {
    final List<Timer> timers = new ArrayList<>();
    final Map<String, EmbeddedChannel> links = new TreeMap<>();
    final CardDirectory directory = CardDirectory.read(limited, clock, RoutingScript.this);
    final Routing routing;
    final Deadlines deadlines;
    CompletableFuture<Void> stall = completedFuture(null);
    CompletableFuture<Void> reads = completedFuture(null);
    CompletableFuture<Void> scans = completedFuture(null);
    boolean isDead;

    Node(int number, CardNumberStore folder) {
      AcceptorEvents events = RoutingScript.this;
      routing =
          new Routing(
              this,
              directory,
              this,
              clock,
              events,
              new RouterSettings(
                  folder,
                  Acceptor.DEADLINE,
                  new OwedLimits(4, 2),
                  number,
                  Clearer.KEYS.with("B", new byte[32]),
                  "",
                  timeOut));
      deadlines =
          new Deadlines(
              new Authoriser(this, directory, clock, events),
              this,
              Acceptor.DEADLINE,
              1_000 * number,
              events::failure);
      Map.of("A", "541333", "B", "411111", "C", "520000")
          .forEach(
              (member, bin) -> {
                links.put(
                    member,
                    new EmbeddedChannel(
                        new FrameDecoder(),
                        new Link(
                            directory,
                            deadlines,
                            routing.router(),
                            new LinkLimits(),
                            new RequestLimit(() -> 0),
                            Clearer.KEYS,
                            clock,
                            events)));
                write(
                    member,
                    Management.request(Management.SIGN_ON, 1, now).set(Elements.ACQUIRER, bin));
                links.get(member).releaseOutbound();
              });
    }

    void write(String member, MessageDraft message) {
      links.get(member).writeInbound(Unpooled.wrappedBuffer(message.frame()));
    }

    @Override
    public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
      return stall.thenCompose(resumed -> limited.submit(chain));
    }

    @Override
    public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
      int before = searches;
      return stall
          .thenCombine(reads, (resumed, read) -> query.apply(counted))
          .thenCompose(
              found ->
                  searches > before ? scans.thenApply(ended -> found) : completedFuture(found));
    }

    @Override
    public Runnable after(Duration delay, Runnable task) {
      Timer timer = new Timer(now.plus(delay), task);
      timers.add(timer);
      return () -> timers.remove(timer);
    }

    void run() {
      directory.refresh();
      for (Timer timer : List.copyOf(timers)) {
        if (!timer.due().isAfter(now) && timers.remove(timer)) {
          timer.task().run();
        }
      }
      routing.poll(
          task -> {
            CompletableFuture<Void> unused = unblocked.thenRun(task);
          });
    }
  }

  RoutingScript() {
    Clearer.load(ledger);
    Clearer.load(
        ledger,
        Map.of(
            TableName.LINKS,
            "A,,\nB,,,issuer\nC,,,both",
            TableName.BINS,
            "541333,541333,A,,AT\n411111,411111,B,,AT,yes\n520000,529999,C,,DE,yes"));
    now = Instant.ofEpochSecond(0, ledger.newestNs());
    nodes.addAll(List.of(start(1), start(2)));
  }

  private Node start(int number) {
    return start(number, folder(numbers, 1));
  }

  private Node start(int number, CardNumberStore folder) {
    Node node = new Node(number, folder);
    node.links.values().forEach(link -> link.pipeline().addFirst(members.new Wire()));
    return node;
  }

  void play(String script) {
    for (String line : (script.strip() + "; quiet").split("\\s*[\n;]\\s*", -1)) {
      try {
        step(nodes.get(line.contains(" @2") ? 1 : 0), line.replace(" @2", ""));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(line + ": " + e.getMessage() + alarms, e);
      }
    }
  }

  private void step(Node node, String line) {
    String[] sides = line.split(" -> ", -1);
    List<String> words = List.of(sides[0].split(" ", -1));
    String subject = words.get(Math.min(1, words.size() - 1));
    switch (words.get(0)) {
      case "issuer" -> members.expectForwarded(words);
      case "answer" -> members.answer(words, node::write);
      case "approved" -> {
        step(node, subject + " 0100 " + String.join(" ", words.subList(2, words.size())));
        step(node, "issuer 0100 -> 00");
        step(node, subject + " gets 00");
      }
      case "reserved" ->
          assertThat(
                  ledger.cardholderBalances(List.of("iss:B:EUR")).get("iss:B:EUR").creditsPending())
              .hasToString(subject);
      case "owed" ->
          assertThat(OwedMessages.of(ledger).catchUp().all().size()).hasToString(subject);
      case "aside" ->
          assertThat(OwedMessages.of(ledger).catchUp().setAside().values())
              .hasSize(Integer.parseInt(subject))
              .allMatch(one -> one.cause().issuerToken().equals(TOKEN_OF_B));
      case "numbers" -> assertThat(numbers.size()).hasToString(subject);
      case "alarm" -> assertThat(alarms.remove(0)).isEqualTo(subject);
      case "quiet" -> {
        members.expectNothing();
        assertThat(alarms).isEmpty();
      }
      case "ready" -> assertThat(node.routing.router().isFolderAvailable()).hasToString(subject);
      case "searches" -> assertThat(searches).hasToString(subject);
      case "lookups" -> assertThat(lookups).hasToString(subject);
      case "overloads" -> assertThat(node.deadlines.newOverloads()).hasToString(subject);
      case "swallowed" -> assertThat(swallowed).hasToString(subject);
      case "failed" ->
          assertThat(node.routing.router().issuers().newFailures())
              .map(one -> one.issuer() + ':' + one.cause() + ':' + one.count())
              .isEqualTo(words.subList(1, words.size()));
      default -> act(node, words, subject);
    }
    runNodes();
    if (sides.length > 1) {
      step(
          node,
          (words.get(0).equals("issuer")
                  ? "answer " + members.lastForwarded()
                  : words.get(0) + " gets")
              + ' '
              + sides[1]);
    }
  }

  private void act(Node node, List<String> words, String subject) {
    switch (words.get(0)) {
      case "stray" ->
          nodes.set(nodes.indexOf(node), start(4, folder(new InMemoryCardNumbers(clock), 2)));
      case "block" -> unblocked = new CompletableFuture<>();
      case "unblock" -> unblocked.complete(null);
      case "unmount" -> isMounted = false;
      case "mount" -> isMounted = true;
      case "deaf" -> node.routing.router().issuers().signOn("B", message -> ++swallowed > 0);
      case "wait" -> IntStream.range(0, 2 * Integer.parseInt(subject)).forEach(tick -> pass(TICK));
      case "pass" -> pass(Duration.parse(subject));
      case "unswitched" -> FormerMembers.store(ledger, subject);
      case "switch" -> Clearer.load(ledger, Map.of(TableName.MEMBERS, TableSamples.MEMBERS));
      case "time-out" -> {
        timeOut = Duration.ofSeconds(Long.parseLong(subject));
        nodes.set(nodes.indexOf(node), start(5));
      }
      case "kill" -> node.isDead = true;
      case "restart" -> nodes.set(nodes.indexOf(node), start(3));
      case "unlink" -> node.links.get("B").finishAndReleaseAll();
      case "stall" -> node.stall = new CompletableFuture<>();
      case "stall-reads" -> node.reads = new CompletableFuture<>();
      case "resume" -> node.stall.complete(null);
      case "resume-reads" -> node.reads.complete(null);
      case "stall-searches" -> node.scans = new CompletableFuture<>();
      case "resume-searches" -> node.scans.complete(null);
      case "lose" -> numbers.erase(Instant.MAX, Set.of());
      case "table" ->
          Clearer.load(ledger, Map.of(TableName.valueOf(subject), words.get(2).replace('/', '\n')));
      default -> {
        if (subject.equals("gets")) {
          members.expectResponse(words);
        } else {
          node.write("A", members.request(words));
        }
      }
    }
  }

  private void pass(Duration time) {
    ledger.pass(time);
    now = now.plus(time);
    runNodes();
  }

  private void runNodes() {
    nodes.stream().filter(node -> !node.isDead).forEach(Node::run);
  }

  @Override
  public void alarm(String code, String text) {
    alarms.add(code);
  }

  @Override
  public void failure(String text) {
    if (!text.contains("stale")) {
      alarms.add(text.contains("is full") ? "full" : text);
    }
  }
}

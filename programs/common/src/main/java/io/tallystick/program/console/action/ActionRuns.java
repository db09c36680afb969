package io.tallystick.program.console.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.cli.KeyNames;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.remote.RemoteLedger;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The commands that operators have started from a server's pages. Thread-safe. */
public final class ActionRuns implements AutoCloseable {
  /** Each holds a thread, and a copy of the program's state. */
  private static final int RUNNING_MAX = 4;

  /** The results of older runs are dropped. */
  private static final int KEPT_MAX = 64;

  private static final Duration POLL = Duration.ofSeconds(5);
  private static final Duration SILENCE_MAX = POLL.multipliedBy(4);
  private static final Duration RETRY_FOR = Duration.ofSeconds(30);
  private static final int KEY_DIGITS = 8;
  private static final int OUTPUT_CHARS_MAX = 20_000;

  private final ProgramCommands commands;
  private final ClientOptions ledger;
  private final Consumer<Ended> listener;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(new DaemonThreads("console-action"));

  private final Object oneStartAtATime = new Object();

  /** By their secret names, oldest first. */
  private final Map<String, Run> runs = new LinkedHashMap<>();

  /**
   * A command that has returned.
   *
   * @param who as in the notes of its transfers
   * @param isWaiting whether it has left a request for a second person
   * @param hasChanged whether it has booked anything
   */
  public record Ended(
      String who,
      List<String> words,
      int exitCode,
      boolean isWaiting,
      boolean hasChanged,
      String output) {}

  private record Poll(Optional<TabSigner.Request> request, Optional<Result> result) {}

  private record Result(int exitCode, boolean isWaiting, boolean hasChanged, String output) {
    static Result of(Ended ended) {
      String all = ended.output;
      String shown =
          all.length() > OUTPUT_CHARS_MAX ? all.substring(0, OUTPUT_CHARS_MAX) + '…' : all;
      return new Result(ended.exitCode, ended.isWaiting, ended.hasChanged, shown);
    }
  }

  /** Reads the actions that a page offers now. */
  public interface Offers {
    List<Action> read() throws InterruptedException;
  }

  private static final class Run {
    final Action action;
    final TabSigner tab;
    volatile Optional<Ended> ended = Optional.empty();

    Run(Action action, TabSigner tab) {
      this.action = action;
      this.tab = tab;
    }
  }

  /**
   * Runs nothing yet.
   *
   * @param ledger the server's connection, whose credentials a command gets only to open accounts
   * @param listener is called before the tab learns of a command's end
   */
  public ActionRuns(ProgramCommands commands, ClientOptions ledger, Consumer<Ended> listener) {
    this.commands = commands;
    this.ledger = ledger;
    this.listener = listener;
  }

  /**
   * Starts an action, and returns the secret name of its run.
   *
   * @param key id of the operator's key; empty without signed requests
   * @param request has {@code action}, its id, and the {@code values} of its fields; with {@code
   *     again}, a declined step is requested again
   * @throws TallystickException {@code task_busy}, {@code task_changed} (CONFLICT)
   */
  public String start(Optional<String> key, JsonNode request, Offers offers)
      throws InterruptedException {
    synchronized (oneStartAtATime) {
      // Taken before the page is read: a second operator meets either a run or its bookings.
      List<Action> running = running();
      String id = request.path("action").asText();
      requireFree(running, one -> one.id().equals(id));
      Action action =
          offers.read().stream()
              .filter(one -> one.id().equals(id))
              .findFirst()
              .orElseThrow(
                  () ->
                      ProgramError.TASK_CHANGED.error(
                          "This step has been done meanwhile, or its figures have changed. Check the page again."));
      requireFree(running, action::conflictsWith);
      List<String> words = action.words(texts(request.path("values")));
      if (request.path("again").asBoolean()) {
        words.add("--again");
      }
      Run run = new Run(action, new TabSigner(key, SILENCE_MAX));
      String name = keep(run);
      threads.execute(() -> finish(run, execute(run.tab, key, words)));
      return name;
    }
  }

  private synchronized List<Action> running() {
    return runs.values().stream()
        .filter(one -> one.ended.isEmpty())
        .map(one -> one.action)
        .toList();
  }

  private static void requireFree(List<Action> running, Predicate<Action> isInTheWay) {
    if (running.stream().anyMatch(isInTheWay)) {
      throw ProgramError.TASK_BUSY.error(
          "A step of this task is already under way, here or in another tab. Check the page again shortly.");
    }
    if (running.size() >= RUNNING_MAX) {
      throw ProgramError.TASK_BUSY.error(
          RUNNING_MAX + " other steps are under way. Try again shortly.");
    }
  }

  private synchronized String keep(Run run) {
    if (runs.size() >= KEPT_MAX) {
      runs.values().stream()
          .filter(one -> one.ended.isPresent())
          .findFirst()
          .ifPresent(runs.values()::remove);
    }
    String name = UUID.randomUUID().toString();
    runs.put(name, run);
    return name;
  }

  private Ended execute(TabSigner tab, Optional<String> key, List<String> words) {
    StringWriter written = new StringWriter();
    PrintWriter output = new PrintWriter(written, true);
    List<String> arguments = new ArrayList<>(words.subList(1, words.size()));
    String who =
        key.map(id -> KeyNames.of(ledger, id).orElse("key " + id.substring(0, KEY_DIGITS)))
            .orElse("console");
    arguments.add("--by=" + who);
    try (LedgerClient client =
        LedgerClient.connect(ledger.signedThrough(tab).retryFor(RETRY_FOR))) {
      ActionLedger relayed =
          new ActionLedger(
              new RemoteLedger(
                  client,
                  commands.isOurs(),
                  line -> output.println("warning: " + line),
                  commands.snapshots()),
              this::open);
      int exitCode = commands.runner().run(relayed, output, arguments.toArray(String[]::new));
      return new Ended(
          who, words, exitCode, relayed.isWaiting(), relayed.hasChanged(), written.toString());
    } catch (RuntimeException e) {
      // The run must end in any case, or its task would stay reserved.
      return new Ended(who, words, 1, false, false, written + "internal_error: " + e);
    }
  }

  private void open(List<AccountDraft> accounts) {
    try (LedgerClient own = LedgerClient.connect(ledger.retryFor(RETRY_FOR))) {
      new RemoteLedger(own, commands.isOurs()).open(accounts);
    }
  }

  private void finish(Run run, Ended ended) {
    try {
      listener.accept(ended);
    } finally {
      run.ended = Optional.of(ended);
      run.tab.end();
    }
  }

  /**
   * Takes a tab's message, and waits a few seconds for the next {@code request} or the {@code
   * result}. The response is empty if there is neither yet.
   *
   * @param message has the {@code number} of the last request that the tab has seen, and perhaps
   *     its signature in {@code headers}, or a reason to {@code stop}
   */
  public ObjectNode poll(String name, JsonNode message) throws InterruptedException {
    Run run = find(name);
    int number = message.path("number").asInt();
    if (message.has("stop")) {
      run.tab.stop(message.path("stop").asText());
    } else if (message.has("headers")) {
      run.tab.signed(number, texts(message.path("headers")));
    }
    Optional<TabSigner.Request> next = run.tab.next(number, POLL);
    return ProgramJson.tree(new Poll(next, run.ended.map(Result::of)));
  }

  private synchronized Run find(String name) {
    return Optional.ofNullable(runs.get(name))
        .orElseThrow(
            () ->
                ProgramError.ACTION_UNKNOWN.error(
                    "The server no longer knows this step. It may have restarted."));
  }

  private static Map<String, String> texts(JsonNode object) {
    Map<String, String> texts = new HashMap<>();
    object.properties().forEach(field -> texts.put(field.getKey(), field.getValue().asText()));
    return texts;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}

package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.fx.app.cli.FxCommandLine;
import io.tallystick.fx.app.cli.PagesOfDesk;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.OfferedStep;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.cli.QueueCommandLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The operator's machine. It runs the programs' commands, servers and pages, and kills some. */
final class Office {
  static final String PASSWORD = "secret";

  /** Longer than the pause of any task of a server. */
  private static final Duration ROUND = Duration.ofSeconds(6);

  private static final Pattern TRACE =
      Pattern.compile(
          "(?m)^(\\s+at |\\s+\\.\\.\\. |Caused by: |[a-z]+\\.[\\w.$]+(Exception|Killed)).*\\n");
  private static final Pattern DEFECT = Pattern.compile("internal_error|invariant|java\\.lang\\.");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final World world;
  private final Dice dice;
  private final Ledger ledger;
  private final Map<Program, Server> servers = new EnumMap<>(Program.class);
  private final Map<Program, List<ConsolePage>> pages = new EnumMap<>(Program.class);
  private final List<Runnable> observers = new ArrayList<>();

  /** How a command has ended. */
  record Result(int exitCode, String output, boolean wasKilled) {
    /** Whether it was an import that takes effect only if it is repeated after its approval. */
    boolean asksForRepeat() {
      return output.contains("run this command again");
    }
  }

  /** The tasks of a page, and their buttons. */
  record Page(JsonNode tasks, List<OfferedStep> steps) {}

  /**
   * Keeps the tasks of {@code serve}, so that they can be called after the command has returned.
   */
  private final class Server implements Scheduler {
    final Connection connection = new Connection(ledger);
    final StringWriter output = new StringWriter();
    final List<Runnable> tasks = new ArrayList<>();

    @Override
    public void every(Duration pause, Runnable task) {
      tasks.add(task);
    }

    /** The machine only kills its servers. */
    @Override
    public void onStop(Runnable work) {}

    @Override
    public int await() {
      tasks.forEach(Runnable::run);
      return 0;
    }

    @Override
    public void close() {}
  }

  /**
   * @param ledger the world's ledger, or one with a deliberate defect
   */
  Office(World world, Ledger ledger) {
    this.world = world;
    this.dice = world.newDice("machine");
    this.ledger = ledger;
  }

  /** Adds work that follows every command and every round of a server. */
  void observe(Runnable observer) {
    observers.add(observer);
  }

  /** Runs a command line without quotes. */
  Result run(String format, Object... arguments) {
    return run(List.of(format.formatted(arguments).split(" ")));
  }

  Result run(List<String> words) {
    world.ledger.pass(Duration.ofSeconds(1));
    world.log("$ %s", String.join(" ", words));
    Connection connection = new Connection(ledger);
    if (dice.fault(words.contains("pay-out") ? 30 : 10)) {
      connection.doom(dice.random);
    }
    StringWriter output = new StringWriter();
    int exitCode = execute(words, context("clerk", connection, output, ServerTasks::new));
    return new Result(exitCode, ended(connection, output), connection.isDead());
  }

  /** The output of a command that only reads. */
  JsonNode query(String line) {
    StringWriter output = new StringWriter();
    execute(
        List.of((line + " --json").split(" ")), context("clerk", ledger, output, ServerTasks::new));
    try {
      return JSON.readTree(output.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(line + ": " + output, e);
    }
  }

  /** One round of all tasks of a server, after a restart if it was killed. */
  void serve(Program program) {
    world.ledger.pass(ROUND);
    Server server = servers.computeIfAbsent(program, any -> new Server());
    server.connection.spare();
    if (dice.fault(6)) {
      server.connection.doom(dice.random);
    }
    if (server.tasks.isEmpty()) {
      execute(
          List.of(program.word(), "serve"),
          context("server", server.connection, server.output, (threads, report) -> server));
    } else {
      world.as(program, () -> round(server));
    }
    if (server.output.getBuffer().length() > 0 || server.connection.isDead()) {
      world.log("%s serve", program.word());
    }
    if (server.connection.isDead()) {
      servers.remove(program);
      pages.remove(program);
    }
    ended(server.connection, server.output);
  }

  /** False if the server was killed in its last round. */
  boolean isServing(Program program) {
    return servers.containsKey(program);
  }

  /**
   * The tasks have threads of their own in production, so any order can occur. Only the lease's two
   * keep their place at the start: they stand for all renewals since the last round.
   */
  private boolean round(Server server) {
    dice.shuffle(server.tasks.subList(2, server.tasks.size()));
    try {
      server.tasks.forEach(Runnable::run);
      return true;
    } catch (Connection.Killed killed) {
      return false;
    }
  }

  private String ended(Connection connection, StringWriter written) {
    String output = written.toString();
    written.getBuffer().setLength(0);
    String brief = TRACE.matcher(output).replaceAll("");
    boolean isDefect = !connection.isDead() && DEFECT.matcher(brief).find();
    String shown = isDefect ? output : brief;
    world.quote(connection.isDead() ? shown.replaceAll(".*Killed.*\\n", "") + "(killed)" : shown);
    Check.WINDS_UP.that(!isDefect, "a program has failed with an internal error");
    observers.forEach(Runnable::run);
    return shown;
  }

  Page page(Program program, String link) {
    Address address = Address.parse(link);
    return world.as(
        program,
        () -> {
          PageContent content =
              pages.computeIfAbsent(program, this::openPages).stream()
                  .filter(page -> page.name().equals(address.page()))
                  .findFirst()
                  .orElseThrow()
                  .read()
                  .apply(address);
          JsonNode tasks = content.toJson(address, List.of()).path("tasks");
          return new Page(tasks, OfferedStep.of(content, tasks));
        });
  }

  private List<ConsolePage> openPages(Program program) {
    Path folder = world.path(program, "");
    return program == Program.CARDS
        ? new CardsPages(ledger, new CardBank(), folder, world.clock).all()
        : PagesOfDesk.open(ledger, folder, world.clock);
  }

  private ProgramContext context(
      String user, Ledger seen, StringWriter output, Scheduler.Factory schedulers) {
    Map<String, String> environment =
        Map.of("USER", user, "TALLYSTICK_CARDS_PASSWORD", PASSWORD, "TALLYSTICK_TRACE", "1");
    PrintWriter out = new PrintWriter(output, true);
    return new ProgramContext(
        new Invocation(out, out, environment, world.folder, world.clock),
        options -> seen,
        schedulers,
        () -> Duration.ofMillis(world.clock.millis()).toNanos());
  }

  private int execute(List<String> words, ProgramContext context) {
    Program program = Program.named(words.get(0));
    CommandRunner commands =
        switch (program) {
          case CARDS -> CardsCommandLine.create(context);
          case FX -> FxCommandLine.create(context);
          case QUEUE -> QueueCommandLine.create(context);
        };
    try {
      return world.as(program, () -> commands.executeInsideServer(words.subList(1, words.size())));
    } catch (Connection.Killed killed) {
      return InternalErrors.EXIT_CODE;
    }
  }
}

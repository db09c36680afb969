package io.tallystick.rehearsal.bilateral;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.cli.FolderOfDesk;
import io.tallystick.fx.app.cli.FxCommandLine;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.pay.BilateralBank;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.round.BilateralRound;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.options.InternalErrors;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.rehearsal.Connection;
import io.tallystick.rehearsal.Dice;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Runs the processes of one desk, and kills some. A server and a terminal each keep their desk open
 * until they die, since opening one for every step would take most of a seed's time.
 */
final class Machine {
  private static final Pattern DEFECT = Pattern.compile("internal_error|invariant|java\\.lang\\.");

  /** The desk's folder. */
  final Path folder;

  private final World world;
  private final Dice dice;
  private final String name;
  private final Ledger ledger;
  private final InstantSource clock;

  /** It keeps the tables, which never change, for all processes. */
  private final DeskBank.Opening opening;

  private final Map<Requester, Life> lives = new EnumMap<>(Requester.class);

  /** One process between its start and its death. */
  final class Life {
    final Ledger ledger;
    final BilateralDesk desk;
    final DeskRules rules;
    final BilateralBank bank;
    final PayableOrders payables;

    final MemberMoney money;

    private final Connection connection;
    private final BilateralRound round;

    private Life(Connection connection, Requester requester) throws IOException {
      this.connection = connection;
      ledger = new RequestingLedger(connection, requester);

      rules = opening.rules(ledger);
      desk = Desks.own(opening.desk(ledger));
      payables = new PayableOrders(desk);
      bank = payables.bank();
      money = bank.money(ledger);
      round =
          new BilateralRound(
              payables,
              new BilateralRound.Folders(folder.resolve("bank"), folder.resolve("messages")),
              new Log(),
              "server");
    }
  }

  /** A step of a process, with its result for the transcript. */
  interface Work {
    Object run(Life life) throws IOException;
  }

  enum End {
    DONE,
    REFUSED,
    KILLED
  }

  /** The ledger may have a deliberate defect. */
  Machine(World world, String name, Ledger ledger) {
    this.world = world;
    this.dice = world.newDice("machine " + name);
    this.name = name;
    this.ledger = ledger;
    this.folder = world.folder.resolve(name).resolve("data/fx");
    this.clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());
    this.opening = FolderOfDesk.opening(folder, clock);
  }

  InstantSource clock() {
    return clock;
  }

  /** Runs a step that may be killed at any of its writes, and at those of a restart before it. */
  End run(Requester requester, String what, Work work) {
    Connection connection =
        lives.containsKey(requester) ? lives.get(requester).connection : new Connection(ledger);
    if (dice.fault(10)) {
      connection.doom(dice.random);
    }
    try {
      Object result = work.run(life(requester, connection));
      if (!what.isEmpty()) {
        world.log("%s $ %s: %s", name, what, result);
      }
      return End.DONE;
    } catch (Connection.Killed killed) {
      world.log("%s $ %s (killed)", name, what);
      lives.remove(requester);
      return End.KILLED;
    } catch (TallystickException e) {
      world.log("%s $ %s: %s: %s", name, what, e.code(), e.getMessage());
      if (e.kind() == ErrorKind.INTERNAL || what.isEmpty()) {
        throw e;
      }
      return End.REFUSED;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      connection.spare();
    }
  }

  private Life life(Requester requester, Connection connection) throws IOException {
    if (!lives.containsKey(requester)) {
      lives.put(requester, new Life(connection, requester));
    }
    lives.get(requester).desk.catchUp();
    return lives.get(requester);
  }

  /** The server, for reading. */
  Life server() {
    return World.io(() -> life(Requester.SERVER, new Connection(ledger)));
  }

  /** One round of the server. Returns false if it was killed. */
  boolean serve() {
    if (dice.fault(2)) {
      restart();
    }
    End end =
        run(
            Requester.SERVER,
            "",
            life -> {
              for (Attempts.Work part : life.round.parts()) {
                part.run();
              }
              return "";
            });
    if (end == End.DONE && dice.chance(8)) {
      server().desk.save();
    }
    return end == End.DONE;
  }

  /** Ends all processes. The next ones find the last snapshot, or none. */
  void restart() {
    lives.clear();
    boolean isLost = dice.chance(30) && folder.resolve("desk.snapshot").toFile().delete();
    world.log("%s restarts%s", name, isLost ? " without its snapshot" : "");
  }

  /** Runs a command line without quotes, in a process of its own. Returns the exit code. */
  int command(String line) {
    Connection connection = new Connection(ledger);
    if (dice.fault(8) && !line.matches("(table|bank) import.*")) {
      connection.doom(dice.random);
    }
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    ProgramContext context =
        new ProgramContext(
            new Invocation(out, out, Map.of("USER", "clerk"), world.folder.resolve(name), clock),
            options -> connection);
    int exitCode;
    try {
      exitCode = FxCommandLine.create(context).executeInsideServer(List.of(line.split(" ")));
    } catch (Connection.Killed killed) {
      exitCode = InternalErrors.EXIT_CODE;
    }
    String output = connection.isDead() ? "(killed)" : written.toString().strip();
    world.log("%s $ fx %s: %s", name, line, output);
    Check.WINDS_UP.that(
        !DEFECT.matcher(output).find() && (connection.isDead() || exitCode != 2),
        "%s has failed: %s",
        line,
        output);
    return exitCode;
  }

  /** Runs an operator's command: sometimes by its line, and else by the call that it makes. */
  void perform(String line, Work call) {
    if (dice.chance(1)) {
      command(line.startsWith("payment stop") ? line : line + " --again");
    } else {
      run(Requester.PERSON_AGAIN, line, call);
    }
  }

  private final class Log implements BilateralRound.Log {
    @Override
    public void booked(BilateralEvent event) {
      // The auditor logs every event.
    }

    @Override
    public void written(Path file) {
      // Its receiver logs each message.
    }

    @Override
    public void ordered(PayOut payOut, Path file) {
      // The bank logs each order.
    }

    @Override
    public void awaitsApproval(PayOut payOut) {
      world.log("%s requests %s", name, payOut.key());
    }

    @Override
    public void refused(PayOut payOut, TallystickException reason) {
      world.log("%s holds %s: %s", name, payOut.key(), reason.code());
      Check.WINDS_UP.that(
          Wait.isCode(reason.code()),
          "%s is refused: %s: %s",
          payOut.key(),
          reason.code(),
          reason.getMessage());
    }

    @Override
    public void notWritten(PayOut payOut, String cause) {
      throw new AssertionError(payOut.key() + " is not written: " + cause);
    }
  }
}

package io.tallystick.cards.cli;

import static java.time.temporal.ChronoUnit.SECONDS;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.window.StateChange;
import io.tallystick.cards.window.WindowClosing;
import io.tallystick.cards.window.WindowDesk;
import io.tallystick.cards.window.WindowDesk.Progress;
import io.tallystick.cards.window.WindowDesk.Step;
import io.tallystick.cards.window.WindowReads;
import io.tallystick.cards.window.WindowState;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code window}. */
final class WindowCommands {
  private WindowCommands() {}

  @Command(
      description = "Close the open window and net it in every currency.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class Close extends LedgerCommand {
    Close(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      ForeignView.warnings(ledger, Program.CARDS).forEach(this::warn);
      int window = new WindowClosing(ledger).close(who());
      WindowView view = new WindowView(window, new WindowReads(ledger));
      if (connection.isJson()) {
        print(view.toJson());
      } else {
        view.print(context.out());
      }
      return DONE;
    }
  }

  @Command(
      description = "Show a window's states and nets.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "K", description = "The window's number.")
    int window;

    Show(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      WindowReads reads = new WindowReads(ledger);
      if (reads.mark(window).isEmpty()) {
        throw notClosed(window);
      }
      WindowView view = new WindowView(window, reads);
      if (connection.isJson()) {
        print(view.toJson());
      } else {
        view.print(context.out());
      }
      return DONE;
    }
  }

  @Command(
      description = "List the latest windows with their states.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --limit 5"})
  static final class ListAll extends LedgerCommand {
    @Option(
        names = "--limit",
        paramLabel = "N",
        defaultValue = "20",
        description = "Maximum number of windows (default: ${DEFAULT-VALUE}).")
    int limit;

    ListAll(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      print(list(ledger, limit));
      return DONE;
    }
  }

  /** The latest windows with their states. */
  static Listing list(Ledger ledger, int limit) {
    WindowReads reads = new WindowReads(ledger);
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    TextTable table = new TextTable("window", "currency", "state", "why", "to settle", "closed");
    reads
        .statesFrom(Math.max(1, reads.latestClosed() - limit + 1))
        .forEach(
            (window, states) -> {
              WindowView view = new WindowView(window, states, reads);
              all.add(view.toJson());
              String closed =
                  reads.mark(window).orElseThrow().time().truncatedTo(SECONDS).toString();
              states.forEach(
                  (currency, change) ->
                      table.row(
                          Integer.toString(window),
                          currency,
                          change.state().name(),
                          view.why(currency),
                          view.toSettle(currency),
                          closed));
            });
    return new Listing(all, table);
  }

  /** A step in one currency of a window, or in all currencies where it is possible. */
  private abstract static class Change extends LedgerCommand {
    @Parameters(index = "0", paramLabel = "K", description = "The window's number.")
    int window;

    @Option(
        names = "--currency",
        paramLabel = "CODE",
        description = "Only this currency (default: all currencies in which it is possible).")
    String only;

    @Mixin final RequestOptions waiting = new RequestOptions();

    Change(ProgramContext context) {
      super(context);
    }

    abstract Step step(WindowDesk desk, String currency);

    /** Whether the step is possible from a state. */
    abstract boolean follows(WindowDesk desk, StateChange state);

    /** Whether a step did not have the requested effect. */
    boolean isRefused(Step step) {
      return false;
    }

    @Override
    protected final int run(Ledger ledger) {
      WindowReads reads = new WindowReads(ledger);
      SortedMap<String, StateChange> states = reads.states(window);
      if (states.isEmpty()) {
        throw notClosed(window);
      }
      CardBank bank = new CardBank();
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger), bank.tables(ledger));
      bank.collectDebts(ledger);
      WindowDesk desk = new WindowDesk(ledger);
      boolean refused = false;
      boolean isWaiting = false;
      for (String currency : currencies(desk, states)) {
        Step step = step(desk, currency);
        refused |= isRefused(step);
        isWaiting |= step.progress() == Progress.WAITING;
        if (!connection.isJson()) {
          tell(currency, step);
        }
      }
      bank.collectDebts(ledger);
      if (connection.isJson()) {
        print(new WindowView(window, reads).toJson());
      }
      return refused ? REFUSED : waiting.exitCode(isWaiting);
    }

    private Collection<String> currencies(WindowDesk desk, SortedMap<String, StateChange> states) {
      if (only != null) {
        return List.of(currency(only));
      }
      List<String> possible =
          states.keySet().stream().filter(one -> follows(desk, states.get(one))).toList();
      // If there is none, report the first refusal.
      return possible.isEmpty() ? states.keySet() : possible;
    }

    private void tell(String currency, Step step) {
      if (step.progress() == Progress.WAITING) {
        print("window " + window + ' ' + currency + " waits for a second person: " + APPROVALS);
        return;
      }
      print(text(step));
      step.shortfalls().forEach(one -> print(WindowView.line(one, currency)));
    }
  }

  /** The state after a step, as text. */
  static String text(Step step) {
    StateChange state = step.state();
    return "window "
        + state.window()
        + ' '
        + state.currency()
        + ' '
        + state.state()
        + (step.changed() ? "" : " (as before)")
        + ": "
        + (step.changed()
            ? TerminalText.of(state.reason())
            : WindowView.reason(state, step.shortfalls()));
  }

  @Command(
      description = "Settle a window, or hold it where a member is short (exit code 1).",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1"})
  static final class Settle extends Change {
    Settle(ProgramContext context) {
      super(context);
    }

    @Override
    Step step(WindowDesk desk, String currency) {
      return desk.settle(window, currency, who());
    }

    @Override
    boolean follows(WindowDesk desk, StateChange state) {
      return true;
    }

    @Override
    boolean isRefused(Step step) {
      return step.state().state() == WindowState.HELD;
    }
  }

  @Command(
      description = "Request a draw on a short member's collateral. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1 --currency EUR --member B"})
  static final class Draw extends Change {
    @Option(
        names = "--member",
        required = true,
        paramLabel = "M",
        description = "The member that is short.")
    String member;

    Draw(ProgramContext context) {
      super(context);
    }

    @Override
    Step step(WindowDesk desk, String currency) {
      return desk.draw(window, currency, member.toUpperCase(Locale.ROOT), who());
    }

    @Override
    boolean follows(WindowDesk desk, StateChange state) {
      return state.state() == WindowState.HELD
          && desk.shortfalls(state).stream()
              .anyMatch(one -> one.member().equalsIgnoreCase(member) && one.draw() > 0);
    }
  }

  @Command(
      description =
          "Request network cover for shortfalls. A second person approves it; then settle.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1 --currency EUR"})
  static final class Cover extends Change {
    Cover(ProgramContext context) {
      super(context);
    }

    @Override
    Step step(WindowDesk desk, String currency) {
      return desk.cover(window, currency, who());
    }

    @Override
    boolean follows(WindowDesk desk, StateChange state) {
      return state.state() == WindowState.HELD;
    }
  }

  @Command(
      description =
          "Request that a window's nets are carried into the next one. A second person approves"
              + " it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1 --currency EUR"})
  static final class Carry extends Change {
    Carry(ProgramContext context) {
      super(context);
    }

    @Override
    Step step(WindowDesk desk, String currency) {
      return desk.carry(window, currency, who());
    }

    @Override
    boolean follows(WindowDesk desk, StateChange state) {
      return !state.state().isLast();
    }
  }

  private static TallystickException notClosed(int window) {
    return TallystickException.of(
        ErrorKind.NOT_FOUND, "window_not_closed", "window " + window + " was not closed yet");
  }
}

package io.tallystick.cards.app.cli;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowDesk;
import io.tallystick.cards.settlement.closing.WindowDesk.Progress;
import io.tallystick.cards.settlement.closing.WindowDesk.Step;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.time.Instant;
import java.util.ArrayList;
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
    @Override
    protected int run(Ledger ledger) {
      ForeignView.warnings(ledger, Program.CARDS).forEach(this::warn);
      int window = new WindowClosing(ledger).close(who());
      WindowView view = WindowView.of(window, new WindowReads(ledger));
      printJson(view);
      view.print(this::print, this::print);
      return DONE;
    }
  }

  @Command(
      description = "Show a window's states and nets.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "K", description = "The window's number.")
    int window;

    @Override
    protected int run(Ledger ledger) {
      WindowReads reads = new WindowReads(ledger);
      if (reads.mark(window).isEmpty()) {
        throw notClosed(window);
      }
      WindowView view = WindowView.of(window, reads);
      printJson(view);
      view.print(this::print, this::print);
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

    @Override
    protected int run(Ledger ledger) {
      WindowReads reads = new WindowReads(ledger);
      List<WindowView> views = new ArrayList<>();
      reads
          .statesFrom(Math.max(1, reads.latestClosed() - limit + 1))
          .forEach((window, states) -> views.add(WindowView.of(window, states, reads)));
      TextTable table = new TextTable("window", "currency", "state", "why", "to settle", "closed");
      for (WindowView view : views) {
        Instant closed = reads.mark(view.window()).orElseThrow().time().truncatedTo(SECONDS);
        for (WindowView.Part part : view.parts()) {
          table.row(
              view.window(), part.currency(), part.state(), part.why(), part.toSettle(), closed);
        }
      }
      printJson(views);
      print(table);
      return DONE;
    }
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
        tell(currency, step);
      }
      bank.collectDebts(ledger);
      if (isJson()) {
        printJson(WindowView.of(window, reads));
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
        print("window " + window + ' ' + currency + ' ' + WAITS);
        return;
      }
      print(text(step));
      step.shortfalls().forEach(one -> print(WindowView.line(one, currency)));
    }
  }

  /** The state after a step, as text. */
  static String text(Step step) {
    StateChange state = step.state();
    return step.changed()
        ? WindowView.title(state) + ": " + TerminalText.of(state.reason())
        : WindowView.title(state) + " (as before): " + WindowView.reason(state, step.shortfalls());
  }

  @Command(
      description = "Settle a window, or hold it where a member is short (exit code 1).",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1"})
  static final class Settle extends Change {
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
    return CardError.WINDOW_NOT_CLOSED.error("window " + window + " was not closed yet");
  }
}

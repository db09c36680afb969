import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.fx.app.cli.FxCommandLine;
import io.tallystick.program.cli.ProgramContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;

/**
 * Runs each line of its input, such as {@code cards window close}, and prints the exit code. It is
 * compiled against the version that prepares a history, so it uses only what all versions have.
 */
final class Commands {
  private static final int BODIES_IN_FLIGHT = 4;

  private Commands() {}

  public static void main(String[] arguments) throws IOException {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.substring(line.indexOf(' ') + 1).split(" ");
      System.out.println(execute(line.startsWith("fx "), words));
    }
  }

  private static int execute(boolean isDesk, String[] words) {
    if (isDesk) {
      return FxCommandLine.create(context(true), context(true)).execute(words);
    }
    return CardsCommandLine.create(context(false)).execute(words);
  }

  private static ProgramContext context(boolean isDesk) {
    PrintWriter log = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    return new ProgramContext(
        log,
        log,
        at ->
            at.ledger(
                BODIES_IN_FLIGHT,
                isDesk
                    ? io.tallystick.fx.trades.ledger.Code::isOurs
                    : io.tallystick.cards.scheme.ledger.Code::isOurs),
        Clock.systemUTC(),
        System.getenv());
  }
}

import io.tallystick.cards.app.cli.CardsMain;
import io.tallystick.fx.app.cli.FxMain;
import io.tallystick.options.Invocation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;

/**
 * Runs each line of its input, such as {@code cards window close}, and prints the exit code. It is
 * compiled against the version that prepares a history, so it uses only what 0.8 has too.
 */
final class Commands {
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
    PrintWriter log = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    Invocation invocation =
        new Invocation(log, log, System.getenv(), Path.of(""), Clock.systemUTC());
    return isDesk ? FxMain.run(invocation, words) : CardsMain.run(invocation, words);
  }
}

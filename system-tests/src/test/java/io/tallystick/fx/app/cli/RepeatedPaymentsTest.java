package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.queue.cli.QueueMain;
import io.tallystick.system.Launcher;
import io.tallystick.system.StoredCommands;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats a release's pay-ins and pay-outs on its data folder. With any other id, a pay-out would
 * pay again; with a changed order, the bank might. The script {@code record.sh} beside the archive
 * describes its contents.
 */
@Tag("programs")
class RepeatedPaymentsTest {
  private static final Path ARCHIVE =
      Launcher.ROOT.resolve("system-tests/src/test/resources/repeated-payments/b8628f67.zip");
  private static final String PROMPT = "$ ";

  /** The state of an order in JSON, which the release does not print. */
  private static final String ADDED_FIELD = ",\\R  \"state\" : \"ordered\"";

  /** The release does not call the file of a pay-out without a nostro account an advice. */
  private static final String ADVICE = "payment advice: (.*)\\Rno bank accepts an advice .*";

  @TempDir Path folder;

  @Test
  void nothingIsBookedAgainAndTheSameFilesAreWritten() throws Exception {
    Path release = unpack(folder.resolve("release"));
    Path work = folder.resolve("work");
    String expected = Files.readString(release.resolve("repeated.txt"));
    StringBuilder transcript = new StringBuilder();
    try (TestNode node = TestNode.in(release.resolve("node")).embed()) {
      String before = transfers(node);
      for (String line : expected.lines().filter(one -> one.startsWith(PROMPT)).toList()) {
        transcript.append(line).append('\n');
        transcript.append(run(node, StoredCommands.current(line.substring(PROMPT.length())), work));
      }
      assertThat(transfers(node)).isEqualTo(before);
    }
    assertThat(
            transcript
                .toString()
                .replaceAll(ADDED_FIELD, "")
                .replaceAll(ADVICE, "payment file for the settlement bank: $1"))
        .isEqualToNormalizingNewlines(expected);
    Map<String, String> files = files(release.resolve("work"));
    assertThat(String.join("", files.values())).contains("<TxId>", "<UETR>", "<BkToCstmrStmt>");
    Map<String, String> written = files(work);
    // Members also get the tables of their fees.
    written.keySet().removeIf(name -> name.matches(".*\\.(bins|interchange)\\.csv"));
    assertThat(written.keySet()).isEqualTo(files.keySet());
    assertSoftly(
        softly ->
            files.forEach(
                (name, text) ->
                    softly
                        .assertThat(written.get(name))
                        .as(name)
                        .isEqualTo(withFeeColumns(forCbpr(text)))));
  }

  /** A statement has five further last columns, which are empty for a correction. */
  private static String withFeeColumns(String file) {
    return file.contains(",rrn,text")
        ? file.replace(",rrn,text", ",rrn,text,product,file,accepted,rule,base")
            .replaceAll("(?m)^0x.*", "$0,,,,,")
        : file;
  }

  /**
   * The differences that CBPR+ requires of an order through a nostro account: a business service,
   * and references in SWIFT's character set. Its message id and UETR stay.
   */
  private static String forCbpr(String file) {
    return file.contains("<AppHdr")
        ? file.replace("</MsgDefIdr>", "</MsgDefIdr>\n    <BizSvc>swift.cbprplus.04</BizSvc>")
            .replace(">out_2<", ">out.2<")
        : file;
  }

  /** The whole history, which fits one page. */
  private static String transfers(TestNode node) throws Exception {
    String page = node.get("/v1/transfers?limit=1000").body();
    assertThat(page).contains("pay-out A/out-1 by anna");
    return page;
  }

  private static String run(TestNode node, String command, Path work) {
    String folder = command.contains("queue pay-out") ? " --folder WORK/queue" : "";
    String[] arguments =
        Stream.of((command + folder + " --url " + node.url()).split(" ", -1))
            .skip(1)
            .map(word -> word.replace("WORK", work.toString()))
            .toArray(String[]::new);
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    Map<String, String> environment = Map.of("USER", "anna");
    ProgramContext cards =
        new ProgramContext(
            out, out, at -> at.ledger(1, Code::isOurs), Clock.systemUTC(), environment);
    Invocation invocation = new Invocation(out, out, environment, Path.of(""), Clock.systemUTC());
    int exitCode =
        switch (command.substring(0, command.indexOf(' '))) {
          case "cards" -> CardsCommandLine.create(cards).execute(arguments);
          case "queue" -> QueueMain.run(invocation, arguments);
          default -> FxMain.run(invocation, arguments);
        };
    assertThat(exitCode).as("%s%n%s", command, written).isZero();
    return written.toString().replace(work.toString(), "WORK");
  }

  /** The files for banks and members, by relative path. */
  private static Map<String, String> files(Path work) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(work)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(work.resolve("pages"))
            && !file.endsWith("desk.snapshot")
            && !file.getParent().endsWith(".tallystick-booked")) {
          files.put(work.relativize(file).toString(), Files.readString(file));
        }
      }
    }
    return files;
  }

  private static Path unpack(Path target) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = target.resolve(entry.getName());
        Files.createDirectories(entry.isDirectory() ? path : path.getParent());
        if (!entry.isDirectory()) {
          Files.copy(zip, path);
        }
      }
    }
    return target;
  }
}

package io.tallystick.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Generators whose requests all take one given time. */
final class MergeOptionsTest {
  private static final String OF_0_6 =
      """
      {"version":1,"command":"gatling Steady","parameters":{"rows":"1"},"runs":3,
       "figures":{"p50_ms":{"lowest":1.0,"median":1.0,"highest":1.0}}}
      """;

  @TempDir Path folder;
  private final StringWriter output = new StringWriter();

  @Command(name = "generate")
  private final class Generator implements Callable<Integer> {
    @Mixin ComparisonOptions comparison = new ComparisonOptions();
    @Mixin MergeOptions merge = new MergeOptions();

    @Option(names = "--requests")
    int requests = 100;

    @Option(names = "--micros")
    int micros = 1_000;

    @Option(names = "--failed")
    long failed;

    @Option(names = "--from")
    long fromMs;

    @Option(names = "--rows")
    String rows = "1";

    @Option(names = "--build")
    String build = "a";

    @Override
    public Integer call() throws Exception {
      PrintWriter out = new PrintWriter(output, true);
      if (merge.isGiven()) {
        return merge.run(comparison, out);
      }
      Kind kind = new Kind("gatling Steady", Map.of("rows", rows));
      comparison.check(kind);
      return comparison.runRecorded(kind, out, this::measure);
    }

    private int measure(Recording run) {
      Histogram times = new Histogram(3);
      times.recordValueWithCount(micros, requests);
      run.sum(Metric.rate("per_s", false), requests)
          .latencies("all", times)
          .percentile(Metric.time("p50_ms", 0.1), "all", 50)
          .percentile(Metric.time("p99_ms", 0.1), "all", 99)
          .highest(new Metric("pause_ms", true, false, 1), micros / 1_000.0)
          .mean(new Metric("failed_percent", true, false, 0), failed * 100.0 / requests, requests)
          .failures(failed == 0 ? Map.of() : Map.of("no answer", failed))
          .server(Map.of("build", build))
          .during(fromMs, fromMs + 10_000);
      return 0;
    }
  }

  private int run(String line) {
    output.getBuffer().setLength(0);
    return new CommandLine(new Generator())
        .setErr(new PrintWriter(output, true))
        .execute(
            Stream.of(line.split(" ", -1))
                .map(word -> word.endsWith(".json") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
  }

  @Test
  void percentilesAreThoseOfAllRequestsTogether() {
    run("--requests 900 --micros 1000 --save a.json");
    run("--requests 100 --micros 8000 --failed 20 --save b.json");

    assertThat(run("--merge a.json b.json")).isZero();
    assertThat(output.toString())
        .contains(
            "per_s 1,000, p50_ms 1, p99_ms 8, pause_ms 8, failed_percent 2; failed: no answer 20")
        .doesNotContain("warning");
  }

  @Test
  void aMergedRunIsSavedComparedAndMergedAgain() {
    run("--save a.json");
    run("--save b.json");
    run("--micros 2000 --save slow.json");

    assertThat(run("--merge a.json b.json --save ab.json")).isZero();
    assertThat(run("--merge b.json a.json --baseline ab.json")).isZero();
    assertThat(run("--merge a.json slow.json --baseline ab.json")).isEqualTo(1);
    assertThat(run("--merge ab.json slow.json")).isZero();
    assertThat(output.toString()).contains("from 3 generators", "per_s 300,");
    assertThat(run("--baseline ab.json")).isEqualTo(2);
    assertThat(output.toString()).contains("generators none instead of 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.json                   | at least two generators
          a.json a.json            | contain the same run
          a.json none.json         | there is no such file
          a.json old.json          | Run each generator again with --save
          a.json rows.json         | rows 2 instead of 1
          a.json once.json         | 1 runs instead of 3
          a.json damaged.json      | is damaged
          a.json cut.json          | it is cut off
          a.json search.json       | the same --rate instead
          a.json b.json --repeat 2 | --repeat cannot be combined
          """)
  void filesThatDoNotMergeAreRefused(String files, String reason) throws IOException {
    run("--save a.json");
    run("--save b.json");
    run("--rows 2 --save rows.json");
    run("--repeat 1 --save once.json");
    Files.writeString(folder.resolve("old.json"), OF_0_6);
    Files.writeString(
        folder.resolve("damaged.json"),
        Files.readString(folder.resolve("b.json")).replace("HISTF", "HISSS"));

    String whole = Files.readString(folder.resolve("b.json"));
    Files.writeString(folder.resolve("cut.json"), whole.substring(0, whole.length() / 2));
    Files.writeString(
        folder.resolve("search.json"), whole.replace("\"rows\"", "\"find-capacity\""));
    assertThat(run("--merge " + files)).isEqualTo(2);
    assertThat(output.toString()).contains(reason);
  }

  @Test
  void generatorsThatRanApartOrOnOtherServersAreMergedWithAWarning() {
    run("--save a.json");
    run("--from 7000 --build b --save b.json");

    assertThat(run("--merge a.json b.json")).isZero();
    assertThat(output.toString()).contains("together for 30 %", "build b instead of a");
  }

  @Test
  void aBaselineOfAnotherServerIsComparedWithAWarning() {
    run("--save a.json");

    assertThat(run("--build b --baseline a.json")).isZero();
    assertThat(output.toString()).contains("the baseline had another server: build a instead of b");
  }

  @Test
  void aDoublingFailsUnlessTheBaselineIsTooCoarseToTell() throws IOException {
    run("--save a.json");
    Files.writeString(folder.resolve("old.json"), OF_0_6);

    assertThat(run("--micros 2000 --baseline a.json")).isEqualTo(1);
    assertThat(run("--micros 2000 --baseline old.json")).isZero();
    assertThat(output.toString())
        .contains("cannot tell whether it is worse: p50_ms is 2", "Save a new baseline");
    assertThat(run("--micros 2100 --baseline old.json")).isEqualTo(1);
  }
}

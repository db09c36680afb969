package io.tallystick.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A measuring command whose runs return given figures. */
final class ComparisonOptionsTest {
  private static final Metric P99 = Metric.time("p99_ms", 1);
  private static final Metric SET_RATE = Metric.rate("transfers_per_s", false);
  private static final Metric REACHED_RATE = Metric.rate("transfers_per_s", true);

  @TempDir Path folder;

  private final StringWriter output = new StringWriter();
  private final Deque<Double> results = new ArrayDeque<>();
  private Metric metric = P99;
  private Map<Metric, Double> constantFigures = Map.of();
  private int codeOfRuns;
  private Measure command;

  @Command(name = "measure")
  private final class Measure implements Callable<Integer> {
    @Mixin ComparisonOptions comparison = new ComparisonOptions();

    @Option(names = "--rate")
    int rate = 200;

    @Override
    public Integer call() throws Exception {
      Kind kind = new Kind("measure", Map.of("rate", Integer.toString(rate)));
      comparison.check(kind);
      return comparison.run(
          kind,
          new PrintWriter(output, true),
          figures -> {
            double value = results.removeFirst();
            if (!Double.isNaN(value)) {
              figures.put(metric, value);
            }
            figures.putAll(constantFigures);
            return codeOfRuns;
          });
    }
  }

  private int measure(String values, String... options) {
    results.clear();
    Arrays.stream(values.split(" ")).map(Double::valueOf).forEach(results::add);
    command = new Measure();
    CommandLine line = new CommandLine(command);
    line.setErr(new PrintWriter(output, true));
    return line.execute(options);
  }

  private String file() {
    return folder.resolve("run.json").toString();
  }

  @ParameterizedTest
  @CsvSource({
    "100 101 102, 109 110 111, 0, within ten percent",
    "100 101 102, 115 116 117, 1, worse and apart",
    "100 101 130, 115 116 117, 0, the baseline has been as slow",
    "100 101 102, 101 116 117, 0, a run was as quick as the baseline",
    "100 101 102, 50 51 52, 0, better",
    "4 4 4, 5 5 5, 0, a millisecond is the smallest difference"
  })
  void fails(String before, String now, int code, String why) {
    assertThat(measure(before, "--save", file())).isZero();
    assertThat(measure(now, "--baseline", file())).as(why + output).isEqualTo(code);
    assertThat(output.toString()).contains(code == 1 ? "too much" : "not worse than the baseline");
  }

  @Test
  void aRateFailsWhereTheServerSetsItAndNotWhereTheLoadDoes() {
    metric = REACHED_RATE;
    assertThat(measure("100 100 100", "--save", file())).isZero();
    assertThat(measure("80 80 80", "--baseline", file())).isEqualTo(1);
    assertThat(measure("80 80 80", "--baseline", file(), "--worse", "25")).isZero();
    assertThat(output.toString()).doesNotContain("not judged");
    metric = SET_RATE;
    assertThat(measure("80 80 80", "--baseline", file())).isZero();
    assertThat(output.toString()).contains("+20.0 %  not judged");
  }

  @Test
  void theObjectionsNameTheFiguresThatGotWorse() {
    assertThat(measure("100 101 102", "--save", file())).isZero();
    assertThat(measure("200 201 202", "--baseline", file())).isEqualTo(1);
    assertThat(command.comparison.objections())
        .containsExactly("p99_ms is 201, the baseline's 101");
  }

  @Test
  void onlySeveralRunsThatAreSavedOrComparedHaveASpreadToJudge() {
    measure("1 2 3", "--save", file());
    assertThat(command.comparison.judgesSpread()).isTrue();
    measure("1", "--baseline", file(), "--repeat", "1");
    assertThat(command.comparison.judgesSpread()).isFalse();
    measure("1 2", "--repeat", "2");
    assertThat(command.comparison.judgesSpread()).isFalse();
  }

  @Test
  void aBaselineOfOtherParametersIsRefusedBeforeTheStart() {
    assertThat(measure("1 2 3", "--save", file())).isZero();
    assertThat(measure("1 2 3", "--baseline", file(), "--rate", "300")).isEqualTo(2);
    assertThat(output.toString()).contains("cannot be compared: rate 300 instead of 200");
    assertThat(results).hasSize(3);
  }

  @Test
  void anotherFileIsNoBaseline() throws Exception {
    Files.writeString(folder.resolve("run.json"), "{}");
    assertThat(measure("1", "--baseline", file())).isEqualTo(2);
    assertThat(measure("1", "--baseline", folder.resolve("none.json").toString())).isEqualTo(2);
    assertThat(results).hasSize(1);
  }

  @Test
  void runsWithoutFiguresAreNeitherSavedNorCompared() {
    assertThat(measure("NaN NaN NaN", "--save", file())).isEqualTo(1);
    assertThat(folder.resolve("run.json")).doesNotExist();
    assertThat(measure("1 2 3", "--save", file())).isZero();
    assertThat(measure("NaN NaN NaN", "--baseline", file())).isEqualTo(1);
    metric = SET_RATE;
    assertThat(measure("1 2 3", "--baseline", file())).isEqualTo(1);
    assertThat(output.toString())
        .contains("measured nothing", "lack the baseline's figures: p99_ms")
        .doesNotContain("not worse");
  }

  @Test
  void aFigureMayBeAddedButNoneMayBeMissing() {
    assertThat(measure("1 2 3", "--save", file())).isZero();
    constantFigures = Map.of(Metric.time("balance: p99_ms", 1), 5.0);
    assertThat(measure("1 2 3", "--baseline", file(), "--save", file())).isZero();
    constantFigures = Map.of();
    assertThat(measure("1 2 3", "--baseline", file(), "--save", file())).isEqualTo(1);
    assertThat(measure("1 2 3", "--baseline", file())).isEqualTo(1);
    assertThat(command.comparison.objections())
        .containsExactly("the runs lack the baseline's figures: balance: p99_ms");
  }

  @Test
  void aBaselineWithoutFiguresIsRefusedBeforeTheStart() throws Exception {
    Files.writeString(
        folder.resolve("run.json"),
        """
        {"version":1,"command":"measure","parameters":{"rate":"200"},"runs":3,"figures":{}}
        """);
    assertThat(measure("1 2 3", "--baseline", file())).isEqualTo(2);
    assertThat(output.toString()).contains("has no figures");
    assertThat(results).hasSize(3);
  }

  @Test
  void aWorseRunNeverReplacesItsBaseline() {
    String samePlace = folder.resolve(".").resolve("run.json").toString();
    assertThat(measure("100 101 102", "--save", file())).isZero();
    assertThat(measure("200 201 202", "--baseline", file(), "--save", samePlace)).isEqualTo(1);
    assertThat(measure("200 201 202", "--baseline", file(), "--save", file())).isEqualTo(1);
    assertThat(measure("50 51 52", "--baseline", file(), "--save", file())).isZero();
    assertThat(measure("100 101 102", "--baseline", file())).isEqualTo(1);
  }

  @Test
  void aFailedRunIsNeitherRepeatedNorSaved() {
    codeOfRuns = 3;
    assertThat(measure("1 2 3", "--save", file())).isEqualTo(3);
    assertThat(results).hasSize(2);
    assertThat(folder.resolve("run.json")).doesNotExist();
  }

  @Test
  void oneRunIsMeasuredOnceAndComparedWithNothing() {
    assertThat(measure("7")).isZero();
    assertThat(output.toString()).isEmpty();
  }
}

package io.tallystick.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.options.Invocation;
import io.tallystick.queue.cli.QueueMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SolverCommandsTest {
  private static final String CIRCLE =
      """
      [{"scenario":"circle","balances":{"A":0,"B":4},"payments":[
        {"id":"P1","payer":"A","payee":"B","amount":10},
        {"id":"P2","payer":"A","payee":"B","amount":3},
        {"id":"P3","payer":"B","payee":"A","amount":6}]}]\
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir Path folder;
  private String file;

  @BeforeEach
  void writeFile() throws IOException {
    file = Files.writeString(folder.resolve("circle.json"), CIRCLE).toString();
  }

  @Test
  void solveAnswersInJson() throws IOException {
    assertThat(run("solve", file, "--mode", "exact", "--order", "free", "--json")).isZero();
    JsonNode answer = new ObjectMapper().readTree(out.toString());
    JsonNode scenario = answer.get("scenarios").get(0);
    assertThat(scenario.get("settled")).hasToString("[\"P2\",\"P3\"]");
    assertThat(scenario.get("balances")).hasToString("{\"A\":3,\"B\":1}");
    assertThat(scenario.get("value").asLong()).isEqualTo(9);
    assertThat(scenario.get("bound").asLong()).isEqualTo(12);
    assertThat(scenario.get("optimal").asBoolean()).isTrue();
    assertThat(answer.get("totals").get("count").asInt()).isEqualTo(2);
  }

  @Test
  void solveAnswersInWords() {
    assertThat(run("solve", file, "--mode", "bilateral")).isZero();
    assertThat(out.toString()).contains("settled: P2, P3; waiting: P1").contains("25.000 %");
  }

  @Test
  void idsAndRefusalsCannotSteerATerminal() throws IOException {
    String steering = "\\u001b[31m";
    Files.writeString(Path.of(file), CIRCLE.replace("P2", steering));
    assertThat(run("solve", file, "--mode", "bilateral")).isZero();
    assertThat(out.toString()).contains("settled: ?[31m, P3; waiting: P1");
    Files.writeString(Path.of(file), CIRCLE.replace("10", '"' + steering + '"'));
    assertThat(run("solve", file, "--mode", "bilateral")).isOne();
    assertThat(err.toString()).contains("amount \"?[31m\"");
  }

  @Test
  void generatedQueueIsSolvedAndDrawn() throws IOException {
    assertThat(run("generate", "--payments", "400", "--banks", "12", "--seed", "3")).isZero();
    Path queue = Files.writeString(folder.resolve("queue.json"), out.toString());
    assertThat(run("solve", queue.toString(), "--mode", "multilateral")).isZero();
    Path chart = folder.resolve("delay.svg");
    assertThat(run("chart", queue.toString(), "--out", chart.toString())).isZero();
    assertThat(chart).content().startsWith("<svg").contains("<polyline").endsWith("</svg>\n");
  }

  @Test
  void wrongUseIsTwoAndARefusalOne() {
    assertThat(run("solve", file)).isEqualTo(2);
    assertThat(run("solve", folder.resolve("none").toString(), "--mode", "fifo")).isEqualTo(2);
    assertThat(run("chart", file, "--scenario", "2", "--json")).isEqualTo(1);
    assertThat(err.toString()).contains("--mode").contains("\"error\" : \"scenario_not_found\"");
  }

  private int run(String... arguments) {
    return QueueMain.run(
        new Invocation(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Map.of(),
            folder,
            Clock.systemUTC()),
        arguments);
  }
}

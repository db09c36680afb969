package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.load.FakeServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
final class MergedRunsTest {
  private static final String LOAD =
      " --scenario json-single --connections 1 --warm-up 0 --seconds 3 --accounts 20 --repeat 1";

  @TempDir Path folder;

  private record Ended(int code, String out, String err) {
    JsonNode figures() throws Exception {
      assertThat(code).as(err).isZero();
      return new ObjectMapper().readTree(out);
    }
  }

  private Ended run(String arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] words = (arguments.replace("@", folder + "/") + " --json").split(" ");
    int code = new DriverCommand().execute(new PrintWriter(out), new PrintWriter(err), words);
    return new Ended(code, out.toString(), err.toString());
  }

  @Test
  void percentilesAreThoseOfAllRequestsAndAnOldFileIsOnlyABaseline() throws Exception {
    try (FakeServer fast = new FakeServer(0, 1);
        FakeServer slow = new FakeServer(0, 400)) {
      var other =
          CompletableFuture.supplyAsync(
              () -> run("--url " + slow.url() + LOAD + " --save @b.json"));
      JsonNode many = run("--url " + fast.url() + LOAD + " --save @a.json").figures();
      JsonNode few = other.get().figures();
      assertThat(many.path("seed")).isNotEqualTo(few.path("seed"));

      JsonNode all = run("--merge @a.json @b.json --save @all.json --report @all.html").figures();
      assertThat(all.path("latency_samples").asLong())
          .isEqualTo(many.path("latency_samples").asLong() + few.path("latency_samples").asLong());
      assertThat(all.path("transfers_per_s").asDouble())
          .isCloseTo(
              many.path("transfers_per_s").asDouble() + few.path("transfers_per_s").asDouble(),
              within(0.01));
      assertThat(all.path("p50_ms").asDouble()).as("the mean is above 200").isLessThan(200);
      assertThat(all.path("max_ms").asDouble()).isGreaterThanOrEqualTo(400);
      assertThat(folder.resolve("all.html")).content().contains("generators 2", "Latency");
      assertThat(run("--merge @a.json @b.json --baseline @all.json").err()).contains("not worse");
      assertThat(run("--merge @a.json @b.json --seconds 5").code()).isEqualTo(2);

      ObjectMapper mapper = new ObjectMapper();
      ObjectNode old = (ObjectNode) mapper.readTree(folder.resolve("b.json").toFile());
      old.retain("version", "command", "parameters", "runs", "figures");
      mapper.writeValue(folder.resolve("old.json").toFile(), old);
      Ended refused = run("--merge @a.json @old.json");
      assertThat(refused.code()).isEqualTo(2);
      assertThat(refused.err()).contains("has no histograms", "--save");
      assertThat(run("--url " + fast.url() + LOAD + " --baseline @old.json").err())
          .contains("not worse than the baseline");
    }
  }
}

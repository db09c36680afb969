package io.tallystick.load.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.charts.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Whether a run passed, and which CPUs were saturated. A saturated CPU fails no run, but its
 * figures then describe the machine.
 *
 * @param problems why the run failed; empty if it passed
 * @param saturatedCpus each names a machine and its utilisation
 */
public record RunVerdict(List<String> problems, List<String> saturatedCpus) {
  /** A resource is saturated from this utilisation on. */
  public static final double SATURATED = 0.9;

  public static final RunVerdict PASSED = new RunVerdict(List.of(), List.of());

  public RunVerdict {
    problems = List.copyOf(problems);
    saturatedCpus = List.copyOf(saturatedCpus);
  }

  /**
   * @param ownCpu utilisation of the generator's machine, 0 to 1; negative if it is unknown
   * @param stages from {@link Stages#json}
   */
  public static RunVerdict of(List<String> problems, double ownCpu, JsonNode stages) {
    List<String> cpus = new ArrayList<>();
    if (ownCpu >= SATURATED) {
      cpus.add(cpu("the generator's machine", ownCpu));
    }
    for (var node : stages.path(Stages.SATURATED_NODES).properties()) {
      cpus.add(cpu(node.getKey(), node.getValue().asDouble()));
    }
    return new RunVerdict(problems, cpus);
  }

  private static String cpu(String machine, double used) {
    return String.format(Locale.ROOT, "%s (%.0f %%)", machine, 100 * Math.min(1, used));
  }

  /** Reads what {@link #json} wrote. */
  public static RunVerdict fromJson(JsonNode json) {
    return new RunVerdict(texts(json.path("problems")), texts(json.path("saturated_cpus")));
  }

  private static List<String> texts(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).map(JsonNode::asText).toList();
  }

  /** The same with further problems, such as those of a comparison with a baseline. */
  public RunVerdict and(List<String> more) {
    return new RunVerdict(Stream.concat(problems.stream(), more.stream()).toList(), saturatedCpus);
  }

  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("passed", problems.isEmpty());
    problems.forEach(json.putArray("problems")::add);
    saturatedCpus.forEach(json.putArray("saturated_cpus")::add);
    return json;
  }

  /** Such as {@code verdict: passed. The CPU was saturated on the generator's machine (97 %)}. */
  public String line() {
    return "verdict: "
        + (problems.isEmpty() ? "passed" : "FAILED: " + String.join("; ", problems))
        + (saturatedCpus.isEmpty()
            ? ""
            : ". The CPU was saturated on " + String.join(" and ", saturatedCpus));
  }

  public String html() {
    String colour = problems.isEmpty() ? "" : " style=\"color: #e0453a\"";
    return "<p" + colour + "><strong>V" + Html.text(line().substring(1)) + "</strong></p>\n";
  }
}

package io.tallystick.campaign.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.campaign.operator.Evidence.Fence;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.campaign.operator.Evidence.Loss;
import io.tallystick.client.Json;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Types the recovery guide's commands, records the loss that their options name, and changes
 * settings as their output says. For a release without {@code --new-epoch}, it types that release's
 * commands.
 */
final class Operator {
  /** The report of {@code --json}, among the lines of the log. */
  private static final Pattern REPORT = Pattern.compile("(?ms)^\\{.*?^}");

  /** An option that a refusal suggests. */
  private static final Pattern REMEDY =
      Pattern.compile("(?:with|add|one:) (--ignore|--keep-source) ([\\w/-]+(?:\\.[\\w/-]+)*)");

  /** Wrong usage, and an internal error. */
  private static final Set<Integer> EXIT_CODES_OF_DEFECTS = Set.of(2, 12);

  /** A recovery that was applied, and a copy of the settings that it wrote. */
  record Recovery(History history, Path settings) {}

  private final Site site;
  private final Observations seen;
  private final GroupPlan plan;
  private final Consumer<String> say;
  private final boolean namesEpochs;
  private Machine.Output last;

  Operator(Site site, GroupPlan plan, Consumer<String> say) throws IOException {
    this.site = site;
    this.seen = site.seen;
    this.plan = plan;
    this.say = say;
    this.namesEpochs =
        site.machines().get(0).run(List.of("recover", "--help")).text().contains("--new-epoch");
  }

  /** The guide's row for one lost or refused folder. */
  void repair(Machine machine) throws IOException {
    if (type(machine, List.of("recover", "--apply"), Set.of()).isPresent()) {
      return;
    }
    if (report().path("applied").asBoolean()) {
      seen.contains(machine.disk(), Set.of());
    }
    for (JsonNode setting : report().path("settings")) {
      machine.configure(setting.asText() + "\n");
    }
  }

  /** The remedy for a node that was started with an archive which cannot continue. */
  void replaceArchive(Machine machine) throws IOException {
    say.accept("node " + machine.node + ": gets a new archive");
    machine.configure(newArchive(machine));
  }

  /**
   * Begins an epoch with {@code recover}, and gives up the nodes whose folders are no sources.
   *
   * @param folders the other machines whose data folders are sources
   * @param archives those whose archives are
   */
  Optional<Recovery> recover(
      Machine machine, List<Machine> folders, List<Machine> archives, List<String> more)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("recover", "--apply"));
    Set<String> sources =
        new HashSet<>(Set.of(machine.disk(), machine.archive(), machine.keyspace()));
    for (Machine other : folders) {
      words.addAll(List.of("--other-data", other.data().toString()));
      sources.add(other.disk());
    }
    if (namesEpochs && !archives.isEmpty()) {
      words.addAll(List.of("--archive", machine.archive()));
      for (Machine other : archives) {
        words.addAll(List.of("--archive", other.archive()));
        sources.add(other.archive());
      }
    }
    words.addAll(newEpoch(machine, folders));
    words.addAll(more);
    Optional<Recovery> done = type(machine, words, sources);
    if (done.isPresent()) {
      folders.forEach(
          other ->
              seen.add(new Fence(other.disk(), done.get().history, seen.nowMs(), seen.nowMs())));
    }
    return done;
  }

  /** Adds the option that the last command's refusal suggests. Returns false if none is new. */
  boolean addRemedy(List<String> options) {
    Matcher option = REMEDY.matcher(report().path("obstacles").toString());
    return option.find()
        && !options.contains(option.group(1))
        && options.addAll(List.of(option.group(1), option.group(2)));
  }

  /** Continues the machine's folder, or fills an empty one from Cassandra. */
  Optional<Recovery> rebuild(Machine machine) throws IOException {
    String from = machine.hasFolder() ? "--from-survivor" : "--from-cassandra";
    List<String> words = new ArrayList<>(List.of("rebuild", from));
    words.addAll(newEpoch(machine, List.of()));
    return type(machine, words, Set.of(machine.disk(), machine.keyspace()));
  }

  Optional<Recovery> restore(Machine machine) throws IOException {
    List<String> words = new ArrayList<>(List.of("restore", "--archive", machine.archive()));
    words.addAll(newEpoch(machine, List.of()));
    return type(machine, words, Set.of(machine.archive()));
  }

  private List<String> newEpoch(Machine machine, List<Machine> folders) {
    String silent =
        site.others(machine).stream()
            .filter(other -> !folders.contains(other))
            .map(other -> Integer.toString(other.node))
            .collect(Collectors.joining(","));
    if (!namesEpochs) {
      return List.of();
    }
    return silent.isEmpty() ? List.of("--new-epoch") : List.of("--new-epoch", "--give-up", silent);
  }

  /** Runs a command with the node's options. Returns the recovery if it began an epoch. */
  private Optional<Recovery> type(Machine machine, List<String> words, Set<String> sources)
      throws IOException {
    Set<String> known = inSources(machine, words, sources);
    Loss named = Loss.namedBy(words, machine.hasFolder());
    String command = words.get(0);
    List<String> all = new ArrayList<>(words);
    all.addAll(namesEpochs || command.equals("recover") ? machine.place() : List.of());
    run(machine, words, all, machine.data());
    // Up to 0.8, rebuild and restore print a report of their own.
    JsonNode epoch =
        report().has("action") ? report().at("/kept/epoch") : report().findPath("epoch");
    if (last.exitCode() != 0 || !epoch.isNumber()) {
      return Optional.empty();
    }
    History history = seen.begin(epoch.asLong(), named, known);
    say.accept("  began " + history);
    machine.recovered(history);
    seen.contains(machine.disk(), Set.of());
    String keyspace = machine.keyspace();
    Path settings = adoptSettings(machine, history, command);
    if (keyspace.equals(machine.keyspace())) {
      site.continues(history, keyspace);
    }
    return Optional.of(new Recovery(history, settings));
  }

  /** A node that answers counts as a source: it cannot be given up. */
  private Set<String> inSources(Machine machine, List<String> words, Set<String> sources) {
    Set<String> names = new HashSet<>(sources);
    site.others(machine).stream()
        .filter(other -> other.history().isPresent() && site.connects(machine, other))
        .forEach(other -> names.add(other.disk()));
    if (Collections.indexOfSubList(words, List.of("--ignore", "cassandra")) >= 0) {
      names.remove(machine.keyspace());
    }
    if (Collections.indexOfSubList(words, List.of("--ignore", "archive")) >= 0) {
      site.machines().forEach(any -> names.remove(any.archive()));
    }
    return names.stream().flatMap(name -> seen.contents(name).stream()).collect(Collectors.toSet());
  }

  /** Returns a folder with the {@code group.conf} for the other nodes. It outlives the disk. */
  private Path adoptSettings(Machine machine, History history, String command) throws IOException {
    Path copy = plan.file("settings-" + history.number());
    Path written = machine.data().resolve("epoch-" + history.epoch());
    if (Files.exists(written.resolve("node.conf"))) {
      Programs.run("cp", "-Rp", written.toString(), copy.toString());
      machine.use(copy.resolve("node.conf"));
      return copy;
    }
    // Up to 0.8, rebuild and restore choose no settings; restore requires empty keyspaces and a new
    // archive.
    String keyspaces =
        "tallystick.cassandra { keyspace = restored_%1$s, entity-keyspace = restored_%1$s_entities }\n"
            .formatted(history.number());
    Path group = Files.createDirectories(copy).resolve("group.conf");
    Files.writeString(group, command.equals("restore") ? keyspaces : "");
    if (command.equals("restore")) {
      machine.configure(Machine.include(group) + newArchive(machine));
    }
    return copy;
  }

  private String newArchive(Machine machine) throws IOException {
    Path folder = Files.createTempDirectory(plan.folder().root(), "archive-" + machine.node + "-");
    return "tallystick.archive.folder = \"" + folder + "\"\n";
  }

  /**
   * Prepares another node for a new epoch, as the recovery's output says.
   *
   * @param repairs whether it runs {@code recover --apply}; otherwise its folder is emptied
   */
  void follow(Machine machine, Recovery recovery, boolean repairs) throws IOException {
    machine.kill();
    String archive = namesEpochs ? "" : newArchive(machine);
    machine.configure(Machine.include(recovery.settings.resolve("group.conf")) + archive);
    if (repairs) {
      repair(machine);
    } else {
      say.accept("node " + machine.node + ": its folder is emptied");
      machine.loseDisk();
    }
  }

  /** Recovers an early state into a scratch folder, and pays there. Returns false if refused. */
  boolean drill(Machine machine) throws IOException {
    Path scratch = plan.file("drill");
    FileTree.remove(scratch);
    String mode = namesEpochs ? "--drill" : "--without-cassandra";
    // Batch 5 is after the accounts, and before the end of every archive that has payments.
    List<String> words = List.of("recover", "--apply", mode, "--until", "5");
    run(machine, words, words, scratch);
    if (last.exitCode() != 0) {
      return false;
    }
    // A drill's folder must be harmless even with the options of the live node.
    List<String> options = new ArrayList<>(namesEpochs ? machine.place() : List.of(mode));
    Path written = scratch.resolve("epoch-" + report().at("/kept/epoch").asLong() + "/node.conf");
    options.addAll(List.of("--config", (namesEpochs ? machine.config() : written).toString()));
    try (NodeProcess drill = machine.start(scratch, 0, plan.file("drill.log"), options)) {
      boolean isPaid =
          Payer.pay(Payer.connect(drill.requireReady().url()).api(), Evidence.DRILL_PAYMENT, 1);
      Required.that(
          isPaid, CampaignError.DRILL_REFUSES, "the drill's node did not settle a payment");
    }
    return true;
  }

  private void run(Machine machine, List<String> shown, List<String> words, Path data)
      throws IOException {
    List<String> all = new ArrayList<>(words);
    all.addAll(
        List.of("--json", "--data", data.toString(), "--config", machine.config().toString()));
    say.accept("node " + machine.node + ": " + String.join(" ", shown));
    last = site.run(machine, all);
    JsonNode report = report();
    String outcome =
        report.has("error")
            ? Json.text(report, "error")
            : Json.text(report, "action") + " " + report.path("obstacles");
    say.accept("  exit code " + last.exitCode() + ": " + outcome);
    Required.that(
        !EXIT_CODES_OF_DEFECTS.contains(last.exitCode()),
        CampaignError.COMMAND_FAILED,
        last.text());
  }

  private JsonNode report() {
    Matcher json = REPORT.matcher(last.text());
    return json.find()
        ? Json.parseOrNull(json.group().getBytes(StandardCharsets.UTF_8))
        : MissingNode.getInstance();
  }
}

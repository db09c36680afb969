package io.tallystick.recovery;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.error.ConfigError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the settings that recoveries chose, from the files {@code epoch-N/start.conf} in the data
 * folder, so that a node starts with the options that it had before.
 *
 * <ul>
 *   <li>A chosen value replaces only the values that the node had at the recovery. So the operator
 *       can still move the archive, or include the settings of another node's later recovery.
 *   <li>The files apply oldest first, since an epoch keeps what it does not change.
 *   <li>The archive applies only to the recovered node, so other nodes can use a copy of the
 *       folder.
 * </ul>
 */
public final class EpochSettings {
  static final String FILE = "start.conf";

  private static final Pattern FOLDER = Pattern.compile("epoch-([0-9]{1,18})");
  private static final String ORIGIN = "log.origin";
  private static final String KEYS = "log.keys";
  private static final String ARCHIVE = "archive.folder";
  private static final List<String> OF_GROUP =
      List.of("cassandra.keyspace", "cassandra.entity-keyspace", ORIGIN);
  private static final List<String> OF_NODE = List.of(ARCHIVE, "archive.copy");

  private final NodeFolder data;
  private final NodeOptions.Place place;
  private final Optional<Path> config;

  /**
   * @param place a single node's if the command names none
   * @param config the operator's file
   */
  public EpochSettings(Path data, NodeOptions.Place place, Optional<Path> config) {
    this.data = new NodeFolder(data);
    this.place = place;
    this.config = config;
  }

  public static EpochSettings of(NodeOptions node) {
    return new EpochSettings(node.data(), node.place(), node.config());
  }

  /**
   * The files that apply, oldest first. A folder without a history is about to copy the newest
   * epoch, so all apply to it.
   */
  public List<Path> files() {
    NavigableMap<Long, Path> all = all(data);
    if (all.isEmpty()) {
      return List.of();
    }
    long current =
        FolderSource.unlessDamaged(() -> GroupIdentity.read(FileAccess.standard(), data.identity()))
            .map(GroupIdentity::epoch)
            .orElse(Long.MAX_VALUE);
    Config own = NodeConfiguration.unchecked(config);
    return all
        .headMap(Math.min(current, SetAside.unfinishedEpoch(data) - 1), true)
        .values()
        .stream()
        .filter(file -> !own.hasPath(includedMark(file.getParent())))
        .toList();
  }

  /** Set by an epoch's {@code node.conf}. An operator who uses that file may override any of it. */
  static String includedMark(Path folder) {
    return "included-epochs." + folder.getFileName();
  }

  private static NavigableMap<Long, Path> all(NodeFolder data) {
    NavigableMap<Long, Path> files = new TreeMap<>();
    if (!Files.isDirectory(data.root())) {
      return files;
    }
    try {
      for (Path folder : FileAccess.standard().list(data.root())) {
        Matcher name = FOLDER.matcher(folder.getFileName().toString());
        // Not exists(): a folder that this user cannot read must be reported.
        if (name.matches() && !Files.notExists(folder.resolve(FILE))) {
          files.put(Long.parseLong(name.group(1)), folder.resolve(FILE));
        }
      }
    } catch (IOException e) {
      throw StorageFailure.reading(data.root(), e);
    }
    return files;
  }

  /**
   * Deletes the files of interrupted attempts at the current recovery, which may have chosen
   * differently.
   */
  void deleteUnfinished() {
    all(data).tailMap(SetAside.unfinishedEpoch(data)).values().forEach(DataFolders::remove);
  }

  /**
   * The command line's settings with the chosen ones, by path below {@code tallystick}.
   *
   * @throws TallystickException INVALID, {@code configuration_unreadable}
   */
  public Map<String, String> over(Map<String, String> given) {
    Map<String, String> settings = new HashMap<>(given);
    for (Path file : files()) {
      try {
        apply(file, settings);
      } catch (ConfigException problem) {
        throw ConfigError.CONFIGURATION_UNREADABLE.error(
            "The settings in " + file + " cannot be applied: " + problem.getMessage(), problem);
      }
    }
    return settings;
  }

  private void apply(Path file, Map<String, String> settings) {
    Config own = NodeConfiguration.unchecked(config);
    Config epoch =
        ConfigFactory.parseFile(file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false))
            .resolve();
    for (String name : names(isNode(epoch.getInt("node")))) {
      String present = settings.getOrDefault(name, own.getString("tallystick." + name));
      if (epoch.hasPath("tallystick." + name)
          && epoch.getStringList("replaces." + name).stream()
              .anyMatch(former -> isSame(name, former, present))) {
        settings.put(name, epoch.getString("tallystick." + name));
        if (name.equals(ORIGIN)) {
          replaceKeys(file, epoch.getStringList("tallystick." + KEYS), settings);
        }
      }
    }
  }

  private static void replaceKeys(Path file, List<String> keys, Map<String, String> settings) {
    settings.keySet().removeIf(name -> name.startsWith(KEYS));
    for (int i = 0; i < keys.size(); i++) {
      settings.put(KEYS + '.' + i, file.resolveSibling(keys.get(i)).toString());
    }
  }

  private static List<String> names(boolean isRecoveredNode) {
    return isRecoveredNode ? Stream.concat(OF_GROUP.stream(), OF_NODE.stream()).toList() : OF_GROUP;
  }

  private boolean isNode(int recovered) {
    return place.isAlone()
        ? FolderSource.node(data).orElse(recovered) == recovered
        : place.node() == recovered;
  }

  private static boolean isSame(String name, String one, String other) {
    return name.equals(ARCHIVE) ? absolute(one).equals(absolute(other)) : one.equals(other);
  }

  private static Path absolute(String folder) {
    return Path.of(folder).toAbsolutePath().normalize();
  }

  /**
   * The lines that say where a new epoch's settings apply: to this node, started with or without
   * the given settings.
   */
  List<String> conditions(Map<String, String> given) {
    Config own = NodeConfiguration.unchecked(config);
    List<Map<String, String>> starts = List.of(Map.of(), given, over(Map.of()), over(given));
    List<String> lines = new ArrayList<>(List.of("node = " + place.node()));
    for (String name : names(true)) {
      lines.add(
          starts.stream()
              .map(start -> start.getOrDefault(name, own.getString("tallystick." + name)))
              .distinct()
              .map(ConfigUtil::quoteString)
              .collect(Collectors.joining(", ", "replaces." + name + " = [", "]")));
    }
    return lines;
  }
}

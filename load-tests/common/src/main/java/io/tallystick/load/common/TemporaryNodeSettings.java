package io.tallystick.load.common;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The values of {@code --config} and {@code --node-java-options}, with which the driver and Gatling
 * start temporary nodes.
 *
 * @param config null if none was given
 */
public record TemporaryNodeSettings(Path config, List<String> javaOptions) {
  /**
   * @param javaOptions separated by spaces; null if none were given
   */
  public static TemporaryNodeSettings of(Path config, String javaOptions) {
    boolean isEmpty = javaOptions == null || javaOptions.isBlank();
    return new TemporaryNodeSettings(
        config, isEmpty ? List.of() : List.of(javaOptions.strip().split("\\s+")));
  }

  /** Why no node can start with these settings. */
  public Optional<String> problem() {
    if (config != null && !(Files.isRegularFile(config) && Files.isReadable(config))) {
      return Optional.of("--config must name a readable settings file, not " + config);
    }
    return javaOptions.stream()
        .filter(word -> !word.startsWith("-"))
        .findFirst()
        .map(word -> "--node-java-options takes JVM options without spaces in them, not " + word);
  }
}

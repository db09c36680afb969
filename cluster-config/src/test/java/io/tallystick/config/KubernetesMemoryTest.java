package io.tallystick.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Java must reach its own limits before the kernel reaches the pod's: Java reports which memory ran
 * out, and the kernel kills without a message. docs/operate/kubernetes.md has the rule.
 */
final class KubernetesMemoryTest {
  /** For classes, compiled code, threads and native libraries. */
  private static final long FIXED_BYTES = 512L << 20;

  /** The collector's tables grow with the heap. */
  private static final int HEAP_DIVISOR = 8;

  @Test
  void everyLimitLeavesRoomBesideHeapAndDirectMemory() throws IOException {
    List<Config> containers = new ArrayList<>();
    try (Stream<Path> files =
        Files.find(
            Path.of(""), 2, (file, kind) -> file.toString().matches("kubernetes.*\\.yaml"))) {
      for (Path file : files.toList()) {
        new Yaml(new SafeConstructor(new LoaderOptions()))
            .loadAll(Files.readString(file))
            .forEach(document -> collect(document, containers));
      }
    }

    assertThat(containers)
        .map(container -> container.getString("name"))
        .contains("node", "gateway", "verify", "acceptor", "cards", "fx");
    assertThat(containers)
        .allSatisfy(
            container -> {
              long heap = size(container, "-Xmx");
              long direct = size(container, "-XX:MaxDirectMemorySize=");
              assertThat(container.getBytes("resources.limits.memory"))
                  .as(container.getString("name"))
                  .isGreaterThanOrEqualTo(heap + direct + FIXED_BYTES + heap / HEAP_DIVISOR);
            });
  }

  /** Adds the containers of our image, at any depth. */
  @SuppressWarnings("unchecked")
  private static void collect(Object value, List<Config> containers) {
    if (value instanceof List<?> list) {
      list.forEach(element -> collect(element, containers));
    } else if (value instanceof Map<?, ?> map && "tallystick".equals(map.get("image"))) {
      containers.add(ConfigFactory.parseMap((Map<String, Object>) map));
    } else if (value instanceof Map<?, ?> map) {
      map.values().forEach(field -> collect(field, containers));
    }
  }

  private static long size(Config container, String option) {
    String options =
        container.getConfigList("env").stream()
            .filter(variable -> variable.getString("name").matches("(TALLYSTICK_)?JAVA_OPT.*"))
            .map(variable -> variable.getString("value"))
            .collect(Collectors.joining(" "));
    Matcher found = Pattern.compile(option + "(\\S+)").matcher(options);
    assertThat(found.find()).as("%s sets %s", container.getString("name"), option).isTrue();
    return ConfigFactory.parseMap(Map.of("size", found.group(1))).getBytes("size");
  }
}

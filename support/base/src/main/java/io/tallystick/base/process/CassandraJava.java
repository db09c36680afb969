package io.tallystick.base.process;

import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the Java of the child Cassandra, which may differ from that of the node.
 *
 * <p>Cassandra 5.0 is released for Java 17. It also runs on 21, the second choice. It installs a
 * security manager at every start, which Java 24 and later refuse (JEP 486).
 */
public final class CassandraJava {

  /** Names the Java home to use; the search is then skipped. */
  static final String HOME_VARIABLE = "JAVA17_HOME";

  private static final int PREFERRED = 17;
  private static final int FALLBACK = 21;

  private static final String REMEDY =
      "Install Java 17 or 21 beside it (on Debian: apt install openjdk-17-jre-headless), or set "
          + HOME_VARIABLE
          + " to the folder of one";

  private final JavaHome running;
  private final Optional<Path> named;
  private final Supplier<List<JavaHome>> installed;

  CassandraJava(
      JavaHome running, Map<String, String> environment, Supplier<List<JavaHome>> installed) {
    this.running = running;
    this.named =
        Optional.ofNullable(environment.get(HOME_VARIABLE))
            .filter(value -> !value.isBlank())
            .map(Path::of);
    this.installed = installed;
  }

  public static CassandraJava onThisMachine() {
    Map<String, String> environment = System.getenv();
    Path userHome = Path.of(System.getProperty("user.home"));
    return new CassandraJava(
        JavaHome.running(),
        environment,
        () -> InstalledJavas.find(Path.of("/"), userHome, environment));
  }

  /**
   * @throws TallystickException UNAVAILABLE {@code java_17_missing}, with the remedy
   */
  public JavaHome require() {
    return find()
        .orElseThrow(
            () ->
                CommonError.JAVA_17_MISSING.error(
                    problem()
                        + ". Alternatively use --cassandra HOST:PORT, or --without-cassandra to"
                        + " run without the journal."));
  }

  /** The line with which a demonstration goes on without the journal; empty if it can have one. */
  public Optional<String> noticeIfMissing() {
    return find().isPresent()
        ? Optional.empty()
        : Optional.of("Running without the journal. " + problem() + ".");
  }

  private Optional<JavaHome> find() {
    if (running.release() == PREFERRED) {
      return Optional.of(running);
    }
    Stream<JavaHome> candidates =
        named.isPresent()
            ? JavaHome.at(named.get()).stream()
            : Stream.concat(Stream.of(running), installed.get().stream());
    return candidates
        .filter(home -> home.release() == PREFERRED || home.release() == FALLBACK)
        .min(Comparator.comparingInt(JavaHome::release));
  }

  private String problem() {
    String found =
        named
            .map(CassandraJava::describe)
            .orElse("this is Java " + running.release() + ", and neither was found");
    return "Cassandra requires Java 17 or 21; " + found + ". " + REMEDY;
  }

  private static String describe(Path named) {
    String content = JavaHome.at(named).map(home -> "Java " + home.release()).orElse("no Java");
    return HOME_VARIABLE + "=" + named + " contains " + content;
  }
}

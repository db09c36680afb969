package io.tallystick.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version and commit of this build. */
public final class BuildVersion {
  /**
   * In the jars of the command line and the programs: in this module, every commit would rebuild
   * all others.
   */
  private static final String COMMIT_FILE = "/io/tallystick/commit.properties";

  private static final String COMMIT = readCommit();

  private BuildVersion() {}

  /** Such as {@code b8628f6}; empty for a build without a repository. */
  public static String commit() {
    return COMMIT;
  }

  private static String readCommit() {
    try (InputStream file = BuildVersion.class.getResourceAsStream(COMMIT_FILE)) {
      Properties properties = new Properties();
      if (file != null) {
        properties.load(file);
      }
      return properties.getProperty("git.commit.id.abbrev", "");
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  /** Such as {@code 0.5.0}; {@code development} if the classes are not in a jar, as in tests. */
  public static String text() {
    String version = BuildVersion.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}

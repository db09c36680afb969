package io.tallystick.base;

/** The version of this build, taken from the manifest of its jars. */
public final class BuildVersion {
  private BuildVersion() {}

  /** Such as {@code 0.1.0}; {@code development} if the classes are not in a jar, as in tests. */
  public static String text() {
    String version = BuildVersion.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}

package io.tallystick.recovery.options;

/** A command that stands for {@code recover}, and always asks for a new epoch. */
public enum Shorthand {
  /** {@code restore}. */
  FROM_ARCHIVE,
  /** {@code rebuild --from-cassandra} and {@code cluster rebuild}. */
  FROM_JOURNAL,
  /** {@code rebuild --from-survivor}. */
  FROM_SURVIVOR
}

package io.tallystick.options.lease;

import java.util.Locale;

/** A program of which one server at a time is active. */
public enum LeasedProgram {
  CARDS(LeasedProgram.CARDS_CODE),
  FX(LeasedProgram.FX_CODE);

  public static final int CARDS_CODE = 778;
  public static final int FX_CODE = 847;

  private final int code;

  LeasedProgram(int code) {
    this.code = code;
  }

  /** The code of its lease's transfers. */
  public int code() {
    return code;
  }

  /** Its name on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

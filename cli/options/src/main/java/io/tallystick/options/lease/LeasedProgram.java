package io.tallystick.options.lease;

import io.tallystick.base.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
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

  /**
   * The {@code user_data_128} of its lease's numbered transfers: {@code 0x} and 32 hex digits.
   *
   * @param restoreEpoch the epoch that the last recovery began; 0 if there was none
   */
  public String seriesKey(long restoreEpoch) {
    String key = "lease:" + word() + '/' + restoreEpoch + "/series";
    byte[] hash = Digests.sha256().digest(key.getBytes(StandardCharsets.UTF_8));
    return "0x" + HexFormat.of().formatHex(hash, 0, 2 * Long.BYTES);
  }
}

package io.tallystick.options.lease;

import io.tallystick.base.Digests;
import io.tallystick.protocol.Id;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
   * The {@code user_data_128} of its lease's numbered transfers.
   *
   * @param restoreEpoch the epoch that the last recovery began; 0 if there was none
   */
  public Id seriesKey(long restoreEpoch) {
    String key = "lease:" + word() + '/' + restoreEpoch + "/series";
    ByteBuffer hash =
        ByteBuffer.wrap(Digests.sha256().digest(key.getBytes(StandardCharsets.UTF_8)));
    return new Id(hash.getLong(), hash.getLong());
  }
}

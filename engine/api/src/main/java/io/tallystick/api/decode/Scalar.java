package io.tallystick.api.decode;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.math.BigInteger;

/**
 * A string or a whole number, as written. Jackson's own conversion would read the strings {@code
 * ""} and {@code "null"} as a missing number, which in a policy means no limit.
 */
record Scalar(String text) {
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  Scalar {}

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  Scalar(BigInteger number) {
    this(number.toString());
  }
}

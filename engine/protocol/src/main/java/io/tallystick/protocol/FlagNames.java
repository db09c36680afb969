package io.tallystick.protocol;

import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Names for the bits of a flags field; bit {@code i} has the {@code i}-th name, null if reserved.
 */
final class FlagNames {
  private final String[] byBit;

  FlagNames(String... byBit) {
    this.byBit = byBit;
  }

  List<String> names(int flags) {
    List<String> names = new ArrayList<>(Integer.bitCount(flags));
    for (int bit = 0; bit < Character.SIZE; bit++) {
      if ((flags & (1 << bit)) != 0) {
        names.add(bit < byBit.length && byBit[bit] != null ? byBit[bit] : "reserved_" + bit);
      }
    }
    return List.copyOf(names);
  }

  int of(String name) {
    for (int bit = 0; bit < byBit.length; bit++) {
      if (name.equals(byBit[bit])) {
        return 1 << bit;
      }
    }
    throw ProtocolError.FLAG_UNKNOWN.field("flags", name, "one of " + known());
  }

  private String known() {
    return Arrays.stream(byBit).filter(Objects::nonNull).collect(Collectors.joining(", "));
  }
}

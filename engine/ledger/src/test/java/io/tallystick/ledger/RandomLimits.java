package io.tallystick.ledger;

import io.tallystick.protocol.member.CapChange;
import io.tallystick.protocol.member.KeyLimit;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Changes of the caps and keys of the two participants of {@link RandomBatches}. */
final class RandomLimits {
  /** Earlier batches have earlier formats. */
  private static final int FIRST_BATCH = 12;

  private static final long[] CAPS = {CapChange.DEFAULT, 0, 3, 12, Long.MAX_VALUE};

  private final Random random;

  RandomLimits(long seed) {
    this.random = new Random(seed);
  }

  /** The bodies with which a batch starts; mostly none. */
  List<Harness.Body> before(int batch) {
    int participant = 1 + random.nextInt(2);
    return switch (batch < FIRST_BATCH ? -1 : random.nextInt(8)) {
      case 0, 1 -> List.of(Harness.caps(participant, List.of(cap())));
      case 2 -> List.of(Harness.key(participant, limits()));
      case 3, 4 -> List.of(Harness.key(participant, List.of()));
      default -> List.of();
    };
  }

  private CapChange cap() {
    return new CapChange(
        random.nextBoolean() ? 1 : 1 + random.nextInt(4), CAPS[random.nextInt(CAPS.length)]);
  }

  private List<KeyLimit> limits() {
    KeyLimit.Kind[] kinds = KeyLimit.Kind.values();
    return Stream.generate(
            () ->
                new KeyLimit(
                    kinds[random.nextInt(kinds.length)],
                    code(),
                    code(),
                    code(),
                    random.nextInt(3) == 0))
        .limit(1 + random.nextInt(8))
        .toList();
  }

  private int code() {
    return random.nextInt(5) == 0 ? 2 : 1;
  }
}

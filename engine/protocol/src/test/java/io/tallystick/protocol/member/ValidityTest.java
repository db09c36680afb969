package io.tallystick.protocol.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares validity periods with a check of every point in time. */
class ValidityTest {
  private static final int MOMENTS = 12;

  private static List<Validity> some(Random random) {
    List<Validity> all = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      all.add(Validity.of(random.nextInt(MOMENTS), random.nextInt(MOMENTS)));
    }
    return all;
  }

  private static boolean holds(List<Validity> all, long moment) {
    return all.stream().anyMatch(one -> one.from() <= moment && moment < one.until());
  }

  @Property(tries = 5_000, seed = "1")
  void aGapIsAMomentThatHadSomeoneAndHasNobody(@ForAll long seed) {
    Random random = new Random(seed);
    List<Validity> before = some(random);
    List<Validity> after = some(random);
    boolean gap =
        LongStream.rangeClosed(0, MOMENTS)
            .anyMatch(moment -> holds(before, moment) && !holds(after, moment));
    assertThat(Validity.leavesGap(before, after)).as("%s to %s", before, after).isEqualTo(gap);
  }
}

package io.tallystick.base;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

class SeedsTest {
  private static final Integer GIVEN = Integer.getInteger("tests.seed");

  @AddLifecycleHook(UsedSeed.class)
  @Property(tries = 5, seed = "1")
  void aGivenSeedReplacesTheFixedOnes(@ForAll @IntRange(max = 1_000) int first) {
    int[] expected = GIVEN == null ? new int[] {first} : new int[] {GIVEN, GIVEN + 1};

    assertThat(Seeds.from(first, 1, 2)).isEqualTo(expected);
  }

  /** Otherwise {@code .ci/release} could repeat the fixed seeds of all properties unnoticed. */
  static final class UsedSeed implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
      PropertyExecutionResult result = property.execute();
      assertThat(result.seed()).contains(GIVEN == null ? "1" : GIVEN.toString());
      return result;
    }
  }
}

package io.tallystick.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** {@code .ci/release} would otherwise repeat the fixed seeds without anybody noticing. */
class SeedsTest {
  private final List<Long> drawn = new ArrayList<>();

  @Property(tries = 3, seed = "1")
  void aPropertyTakesTheSeedOfTheRun(@ForAll long value) {
    drawn.add(value);
  }

  @AfterProperty
  void checkTheSeed(PropertyLifecycleContext context) {
    assertThat(drawn).hasSize(3);
    assertThat(context.attributes().seed()).contains(System.getProperty("tests.seed", "1"));
  }
}

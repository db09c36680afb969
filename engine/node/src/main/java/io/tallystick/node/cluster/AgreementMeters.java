package io.tallystick.node.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.cluster.agreement.Agreement;
import io.tallystick.pipeline.clock.StampClock;

/** Meters of how far the replicas agree on the time and on their batches. */
final class AgreementMeters {
  private AgreementMeters() {}

  static void bind(MeterRegistry registry, StampClock clock, Agreement agreement) {
    Gauge.builder("tallystick.clock.offset.seconds", clock, own -> own.offsetNanos() / 1e9)
        .description("How far this node's clock is provably ahead of an agreeing majority")
        .register(registry);
    Gauge.builder("tallystick.clock.agreed", clock, own -> own.isAgreed() ? 1 : 0)
        .description("1 while the clocks of a majority of voters agree, otherwise 0")
        .register(registry);
    Gauge.builder("tallystick.agreed.height", agreement, Agreement::agreedHeight)
        .description("Highest batch known to be identical on a majority of nodes")
        .register(registry);
  }
}

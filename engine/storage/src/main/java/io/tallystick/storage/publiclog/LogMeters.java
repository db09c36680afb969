package io.tallystick.storage.publiclog;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.endpoint.batch.PublicLog.WitnessState;
import java.util.function.ToLongFunction;

/** The meters of the public log and of each of its witnesses. */
public final class LogMeters {
  private final MeterRegistry registry;
  private final PublicLog log;

  public LogMeters(MeterRegistry registry, PublicLog log) {
    this.registry = registry;
    this.log = log;
  }

  /** Registers them. */
  public void bind() {
    Gauge.builder("tallystick.public.log.size", () -> log.status().size())
        .description("records that the newest checkpoint covers")
        .register(registry);
    Gauge.builder("tallystick.public.log.forked", () -> log.status().forked() ? 1 : 0)
        .description("1 if signing has stopped because of a fork")
        .register(registry);
    perWitness("signed.size", "records under its last signature", WitnessState::signedSize);
    perWitness("signed.time.seconds", "time of its last signature", WitnessState::signedAt);
    perWitness(
        "failing", "1 if it did not sign when last asked", one -> one.problem().isEmpty() ? 0 : 1);
    perWitness(
        "disputes", "1 if it claims to have signed another history", one -> one.disputes() ? 1 : 0);
  }

  private void perWitness(String name, String help, ToLongFunction<WitnessState> value) {
    for (int at = 0; at < log.status().witnesses().size(); at++) {
      int position = at;
      Gauge.builder("tallystick.witness." + name, () -> value.applyAsLong(witness(position)))
          .tag("witness", witness(position).name())
          .description(help)
          .register(registry);
    }
  }

  private WitnessState witness(int position) {
    return log.status().witnesses().get(position);
  }
}

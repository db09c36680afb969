package io.tallystick.node.launch;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.tallystick.api.http.Listener;
import io.tallystick.api.http.PortBinder;

/**
 * The ports, meters, and kinds of authentication and actor system that outlive a restart within the
 * process.
 */
record ProcessParts(
    PortBinder apiPort,
    PortBinder healthPort,
    MeterBinder meters,
    NodeSecurity.GateFactory gates,
    NodeSystem.Factory systems) {
  /** For a node that never restarts within its process. */
  static final ProcessParts SINGLE_RUN =
      new ProcessParts(
          Listener::bind, Listener::bind, registry -> {}, NodeSecurity::gate, NodeSystem::start);

  static final ProcessParts WARM_UP =
      new ProcessParts(
          Listener::bind,
          Listener::bind,
          registry -> {},
          NodeSecurity::gate,
          NodeSystem::startForWarmUp);

  ProcessParts with(MeterBinder more) {
    return new ProcessParts(
        apiPort,
        healthPort,
        registry -> {
          meters.bindTo(registry);
          more.bindTo(registry);
        },
        gates,
        systems);
  }
}

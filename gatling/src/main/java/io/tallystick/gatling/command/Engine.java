package io.tallystick.gatling.command;

import io.gatling.app.RunResult;
import io.gatling.app.RunResultProcessor;
import io.gatling.app.Runner;
import io.gatling.app.cli.GatlingArgsParser;
import io.gatling.commons.util.DefaultClock;
import io.gatling.core.CoreComponents;
import io.gatling.core.actor.ActorSystem;
import io.gatling.core.cli.GatlingArgs;
import io.gatling.core.config.GatlingConfiguration;
import io.gatling.core.controller.Controller$Command$StopLoadGenerator;
import io.gatling.core.controller.inject.PopulationFlows;
import io.gatling.core.scenario.Population;
import io.gatling.core.scenario.SimulationParams;
import io.gatling.core.stats.StatsEngine;
import io.gatling.core.stats.writer.RunMessage;
import io.gatling.netty.util.Transports;
import io.netty.channel.EventLoopGroup;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * Runs Gatling as its own main class does. That class offers no way to end a run early or to follow
 * its requests, and does not return the report's folder.
 */
final class Engine {
  private final GatlingConfiguration configuration = GatlingConfiguration.load();
  private final GatlingArgs arguments;

  Engine(Class<?> simulation, Path results) {
    String[] words = {"-s", simulation.getName(), "-rf", results.toString()};
    arguments = new GatlingArgsParser(words).parseArguments().swap().toOption().get();
  }

  /** Runs the load. The result's id is the name of the folder with its log. */
  RunResult load(RunWatch watch, Interruption interruption) {
    EventLoopGroup loops =
        Transports.newEventLoopGroup(
            configuration.netty().useNativeTransport(),
            configuration.netty().useIoUring(),
            0,
            "gatling");
    try (ActorSystem system = new ActorSystem()) {
      return new WatchedRunner(system, loops, watch, interruption).run();
    } finally {
      loops
          .shutdownGracefully(0, configuration.core().shutdownTimeout(), TimeUnit.MILLISECONDS)
          .awaitUninterruptibly();
    }
  }

  /** Writes the report, and returns whether the assertions held. */
  boolean report(RunResult result) {
    return new RunResultProcessor(arguments, configuration).processRunResult(result).code() == 0;
  }

  private final class WatchedRunner extends Runner {
    private final RunWatch watch;
    private final Interruption interruption;

    WatchedRunner(
        ActorSystem system, EventLoopGroup loops, RunWatch watch, Interruption interruption) {
      super(system, loops, new DefaultClock(), arguments, Engine.this.configuration);
      this.watch = watch;
      this.interruption = interruption;
    }

    /** Gatling would ask the internet for its latest release. */
    @Override
    public void displayVersionWarning() {}

    @Override
    public StatsEngine newStatsEngine(SimulationParams simulation, RunMessage run) {
      return new WatchedStats(super.newStatsEngine(simulation, run), watch, interruption);
    }

    @Override
    public Try<BoxedUnit> start(
        SimulationParams simulation,
        CoreComponents core,
        PopulationFlows<String, Population> populations) {
      watch.begin();
      // The controller drops a stop that arrives before its start, and starts the statistics first.
      ((WatchedStats) core.statsEngine())
          .stopWith(
              () ->
                  core.controller()
                      .$bang(new Controller$Command$StopLoadGenerator("cut short", false)));
      return super.start(simulation, core, populations);
    }
  }
}

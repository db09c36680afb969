package io.tallystick.gatling.command;

import io.gatling.commons.stats.OK$;
import io.gatling.commons.stats.Status;
import io.gatling.core.actor.ActorRef;
import io.gatling.core.controller.Controller;
import io.gatling.core.session.GroupBlock;
import io.gatling.core.stats.StatsEngine;
import scala.Option;
import scala.collection.immutable.List;

/** Passes Gatling's events on to its own statistics, and to a {@link RunWatch}. */
final class WatchedStats implements StatsEngine {
  private final StatsEngine gatling;
  private final RunWatch watch;
  private final Interruption interruption;
  private volatile Runnable stopLoad;

  WatchedStats(StatsEngine gatling, RunWatch watch, Interruption interruption) {
    this.gatling = gatling;
    this.watch = watch;
    this.interruption = interruption;
  }

  /** Call before the start. */
  void stopWith(Runnable stop) {
    stopLoad = stop;
  }

  @Override
  public void start() {
    gatling.start();
    interruption.loadBegins(stopLoad);
  }

  @Override
  public void stop(ActorRef<Controller.Command> controller, Option<Exception> crash) {
    watch.end();
    gatling.stop(controller, crash);
  }

  @Override
  public void logUserStart(String scenario) {
    watch.userStarts(scenario);
    gatling.logUserStart(scenario);
  }

  @Override
  public void logUserEnd(String scenario) {
    gatling.logUserEnd(scenario);
  }

  @Override
  public void logResponse(
      String scenario,
      List<String> groups,
      String request,
      long sentMs,
      long doneMs,
      Status status,
      Option<String> responseCode,
      Option<String> message) {
    gatling.logResponse(scenario, groups, request, sentMs, doneMs, status, responseCode, message);
    String title = groups.isEmpty() ? request : groups.mkString(" / ") + " / " + request;
    watch.requestEnded(scenario, title, sentMs, doneMs, status.equals(OK$.MODULE$));
  }

  @Override
  public void logGroupEnd(String scenario, GroupBlock group, long exitMs) {
    gatling.logGroupEnd(scenario, group, exitMs);
  }

  @Override
  public void logRequestCrash(String scenario, List<String> groups, String request, String error) {
    gatling.logRequestCrash(scenario, groups, request, error);
  }
}

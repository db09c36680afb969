package io.tallystick.persistence.dispatch;

import akka.actor.ActorSystem;
import akka.actor.DynamicAccess;
import akka.actor.Scheduler;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.Mailboxes;
import akka.dispatch.MonitorableThreadFactory;
import akka.event.EventStream;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import scala.Option;
import scala.concurrent.ExecutionContext;

/**
 * Creates a dispatcher's threads. Akka names them after the actor system and the dispatcher's id,
 * of which Linux shows too little to tell them apart: 15 characters. Akka's executors append the id
 * only if the factory is of Akka's own class, so this one wraps it.
 */
final class DispatcherThreads implements ThreadFactory, ForkJoinPool.ForkJoinWorkerThreadFactory {
  private record Prerequisites(
      ThreadFactory threadFactory,
      EventStream eventStream,
      Scheduler scheduler,
      DynamicAccess dynamicAccess,
      ActorSystem.Settings settings,
      Mailboxes mailboxes,
      Option<ExecutionContext> defaultExecutionContext)
      implements DispatcherPrerequisites {}

  private final MonitorableThreadFactory threads;

  private DispatcherThreads(MonitorableThreadFactory system, String id) {
    // Each dispatcher counts for itself, which keeps the numbers short.
    threads =
        new MonitorableThreadFactory(
            name(system.name(), id),
            system.daemonic(),
            system.contextClassLoader(),
            system.exceptionHandler(),
            new AtomicLong());
  }

  /** The same prerequisites, but with threads that are named for the dispatcher {@code id}. */
  static DispatcherPrerequisites in(DispatcherPrerequisites given, String id) {
    return new Prerequisites(
        new DispatcherThreads((MonitorableThreadFactory) given.threadFactory(), id),
        given.eventStream(),
        given.scheduler(),
        given.dynamicAccess(),
        given.settings(),
        given.mailboxes(),
        given.defaultExecutionContext());
  }

  private static String name(String system, String id) {
    String prefix = system.equals("tallystick") ? "akka-" : system + "-";
    return switch (id) {
      case "akka.actor.default-blocking-io-dispatcher" -> prefix + "block";
      case "akka.io.pinned-dispatcher" -> prefix + "selector";
      case "akka.remote.default-remote-dispatcher" -> prefix + "remote";
      case "akka.persistence.cassandra.default-dispatcher",
          "settlement-journal.default-dispatcher" ->
          prefix + "cql";

      case "tallystick.security.dispatcher" -> "signatures";
      default -> prefix + id.replaceFirst("[-.]dispatcher$", "").replaceFirst(".*\\.", "");
    };
  }

  @Override
  public Thread newThread(Runnable work) {
    return threads.newThread(work);
  }

  @Override
  public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
    return threads.newThread(pool);
  }
}

package io.tallystick.api.endpoint;

import akka.actor.ActorSystem;
import akka.dispatch.Dispatchers;
import akka.stream.Materializer;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Bodies;
import java.util.concurrent.Executor;

/** Context shared by all endpoints, whether or not the node has an engine. */
public record Edge(
    ActorSystem system, Materializer materializer, ApiSettings settings, Bodies bodies) {

  /** Runs tasks that would block a connection's thread. */
  public Executor aside() {
    return system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId());
  }
}

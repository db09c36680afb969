package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;

/** A message for an actor of another node. */
record Parcel(ActorRef<Object> receiver, Object message) {}

package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;

/** A reply that can be used from other nodes. */
interface Addressed {
  /** The actor that receives the response. */
  ActorRef<RemoteAnswer> home();

  /** Identifies the response. */
  long sequence();
}

package io.tallystick.cluster.wire;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;

/** The address of an actor system for other nodes. */
public final class OwnAddress {
  private OwnAddress() {}

  /** The canonical address; without a host if the system has no remoting. */
  public static Address of(ActorSystem<?> system) {
    return ((ExtendedActorSystem) Adapter.toClassic(system)).provider().getDefaultAddress();
  }
}

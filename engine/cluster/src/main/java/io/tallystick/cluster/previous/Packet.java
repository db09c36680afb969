package io.tallystick.cluster.previous;

import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.ordering.transport.SendersThread;
import java.util.List;

/** Acknowledgements and responses that 0.8 sends together. */
public record Packet(List<Part> parts) {
  /**
   * @param receiver name of an actor under {@code /system}
   */
  public record Part(String receiver, Object message) {}

  /** Starts the actor that unpacks packets. Call it once for each actor system. */
  public static void receiveIn(ActorSystem<?> system) {
    ActorRefProvider provider = ((ExtendedActorSystem) system.classicSystem()).provider();
    system.systemActorOf(
        Behaviors.<Packet>receiveMessage(
            packet -> {
              for (Part part : packet.parts) {
                provider
                    .resolveActorRef(provider.rootPath().child("system").child(part.receiver))
                    .tell(part.message, ActorRef.noSender());
              }
              return Behaviors.same();
            }),
        "packets",
        SendersThread.dispatcher());
  }
}

package io.tallystick.cluster.internals;

import akka.actor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import akka.stream.impl.fusing.ActorGraphInterpreter;
import akka.stream.snapshot.LogicSnapshot;
import akka.stream.snapshot.RunningInterpreter;
import akka.stream.snapshot.StreamSnapshot;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Stops the outbound streams that Artery has abandoned. When a stream gives up on a peer that
 * refuses connections, its sink fails, and Artery starts a new stream. With TLS the stages before
 * that sink can keep running, and their actor would stay in the heap for ever.
 */
public final class ArteryStreams {

  /** The streams of the ordinary and large lanes. That of the control lane never gives up. */
  private static final String ALL = "/system/Materializers/*/remote-*";

  private ArteryStreams() {}

  /** Each stream sends a {@link StreamSnapshot} to the calling actor. */
  public static void requestSnapshots(ActorContext caller) {
    caller.actorSelection(ALL).tell(ActorGraphInterpreter.Snapshot$.MODULE$, caller.self());
  }

  public static void stopIfAbandoned(StreamSnapshot snapshot, ActorRef stream) {
    for (RunningInterpreter part : CollectionConverters.asJava(snapshot.activeInterpreters())) {
      if (has(part.logics(), "artery.SendQueue") && has(part.stoppedLogics(), "IgnoreSink")) {
        stream.tell(PoisonPill.getInstance(), ActorRef.noSender());
      }
    }
  }

  private static boolean has(Seq<LogicSnapshot> stages, String name) {
    return CollectionConverters.asJava(stages).stream()
        .anyMatch(stage -> stage.label().contains(name));
  }
}

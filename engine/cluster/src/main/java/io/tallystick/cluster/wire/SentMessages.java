package io.tallystick.cluster.wire;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorRef;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.remote.artery.RemoteInstrument;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages that an actor system sends to other nodes, including Akka's own; direct links
 * add theirs. Artery instantiates this class by name, once for each lane. It adds nothing to the
 * messages.
 */
public final class SentMessages extends RemoteInstrument {
  /** Must differ from that of any other instrument; Akka reserves 1 to 7. */
  private static final byte IDENTIFIER = 27;

  private static final AbstractExtensionId<Count> COUNT =
      new AbstractExtensionId<>() {
        @Override
        public Count createExtension(ExtendedActorSystem system) {
          return new Count(new LongAdder());
        }
      };

  private record Count(LongAdder messages) implements Extension {}

  private final LongAdder messages;

  /** Called by Akka. */
  public SentMessages(ExtendedActorSystem system) {
    this.messages = of(system);
  }

  /** The count of an actor system. */
  public static LongAdder of(ClassicActorSystemProvider system) {
    return COUNT.get(system).messages();
  }

  @Override
  public byte identifier() {
    return IDENTIFIER;
  }

  @Override
  public void remoteMessageSent(ActorRef to, Object message, ActorRef from, int size, long time) {
    messages.increment();
  }

  @Override
  public void remoteMessageReceived(
      ActorRef to, Object message, ActorRef from, int size, long time) {}

  @Override
  public void remoteWriteMetadata(ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}

  @Override
  public void remoteReadMetadata(ActorRef to, Object message, ActorRef from, ByteBuffer buffer) {}
}

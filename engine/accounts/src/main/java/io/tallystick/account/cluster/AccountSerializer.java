package io.tallystick.account.cluster;

import akka.actor.ExtendedActorSystem;
import io.tallystick.account.AccountMessage;
import io.tallystick.cluster.wire.WireSerializer;

/** Akka's serializer for commands to the actors of guarded accounts, and for their responses. */
public final class AccountSerializer extends WireSerializer<AccountMessage> {
  /** Part of every message: must never be changed or reused. */
  public static final int IDENTIFIER = 1_861_014;

  /** Called by Akka. */
  public AccountSerializer(ExtendedActorSystem system) {
    super(IDENTIFIER, AccountMessage.class, new AccountCodec(system));
  }
}

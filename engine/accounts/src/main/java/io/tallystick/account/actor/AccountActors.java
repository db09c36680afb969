package io.tallystick.account.actor;

import io.tallystick.account.GuardedActors;
import io.tallystick.account.OrdinaryActors;
import io.tallystick.account.ReplyFactory;

/** How a node reaches the actors of accounts, wherever they run. Nothing here blocks. */
public record AccountActors(OrdinaryActors ordinary, GuardedActors guarded, ReplyFactory replies) {}

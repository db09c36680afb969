package io.tallystick.account.actor;

import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.protocol.Id;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * How a node reaches the actors of accounts, wherever they run. Nothing here blocks.
 *
 * @param ordinary delivers a transfer to the actor of an account that is not guarded
 * @param guarded delivers a command to the actor of a guarded account
 * @param replies creates the replies that commands to guarded accounts require
 */
public record AccountActors(
    BiConsumer<Id, AccountCommand.Submit> ordinary,
    BiConsumer<Id, AccountCommand.Sent> guarded,
    Supplier<FutureReply> replies) {}

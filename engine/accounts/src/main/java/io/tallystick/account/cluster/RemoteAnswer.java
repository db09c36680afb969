package io.tallystick.account.cluster;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountMessage;
import io.tallystick.base.TallystickException;

/**
 * The response to a command from another node.
 *
 * @param sequence number assigned by the node that sent the command
 * @param answer null if there is a problem
 * @param problem null if there is a response
 */
record RemoteAnswer(long sequence, AccountAnswer answer, TallystickException problem)
    implements AccountMessage {}

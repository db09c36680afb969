package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountReply;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;

/**
 * The reply to a command from another node, which is sent back there.
 *
 * @param returnPath null if the leader cannot respond to that node directly
 */
record ReturnedReply(
    ActorRef<RemoteAnswer> home, long sequence, Sender sender, ReturnPath returnPath)
    implements AccountReply, Addressed {
  /** The way back to the node from which the command came. */
  @FunctionalInterface
  interface Sender {
    /**
     * Called once, on the thread that has the result. That may be the apply thread, so it must not
     * block. The response may be lost.
     */
    void send(RemoteAnswer answer);
  }

  /** Sends the response as a message of its own. */
  ReturnedReply(ActorRef<RemoteAnswer> home, long sequence) {
    this(home, sequence, home::tell, null);
  }

  @Override
  public void settled(Outcome outcome) {
    sender.send(new RemoteAnswer(sequence, AccountAnswer.settled(outcome), null));
  }

  @Override
  public void document(boolean waits, byte[] json) {
    sender.send(new RemoteAnswer(sequence, AccountAnswer.document(waits, json), null));
  }

  @Override
  public void granted(AccountAnswer.Granted granted) {
    sender.send(new RemoteAnswer(sequence, AccountAnswer.granted(granted), null));
  }

  @Override
  public void failed(TallystickException problem) {
    sender.send(new RemoteAnswer(sequence, null, problem));
  }
}

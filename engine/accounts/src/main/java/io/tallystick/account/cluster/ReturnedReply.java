package io.tallystick.account.cluster;

import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountReply;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;
import java.util.function.Consumer;

/**
 * The reply to a command from another node, which is sent back there.
 *
 * @param send sends the response from this node
 * @param returnPath null if the leader cannot respond to that node directly
 */
record ReturnedReply(
    ActorRef<RemoteAnswer> home, long sequence, Consumer<RemoteAnswer> send, ReturnPath returnPath)
    implements AccountReply, Addressed {
  /** Sends the response as a message of its own. */
  ReturnedReply(ActorRef<RemoteAnswer> home, long sequence) {
    this(home, sequence, home::tell, null);
  }

  @Override
  public void settled(Outcome outcome) {
    send.accept(new RemoteAnswer(sequence, AccountAnswer.settled(outcome), null));
  }

  @Override
  public void document(boolean waits, byte[] json) {
    send.accept(new RemoteAnswer(sequence, AccountAnswer.document(waits, json), null));
  }

  @Override
  public void granted(AccountAnswer.Granted granted) {
    send.accept(new RemoteAnswer(sequence, AccountAnswer.granted(granted), null));
  }

  @Override
  public void failed(TallystickException problem) {
    send.accept(new RemoteAnswer(sequence, null, problem));
  }
}

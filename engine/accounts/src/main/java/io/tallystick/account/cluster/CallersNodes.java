package io.tallystick.account.cluster;

import io.tallystick.account.AccountAnswer;
import io.tallystick.cluster.forward.DirectAnswers;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.cluster.outbox.Wait;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Delivers the leader's responses to the nodes on which callers wait. Thread-safe. */
final class CallersNodes implements DirectAnswers.Route {
  private final long ownRun;
  private final PendingReplies replies;
  private final Connectivity connectivity;
  private final Map<Long, Peer> byRun = new ConcurrentHashMap<>();

  CallersNodes(long ownRun, PendingReplies replies, Connectivity connectivity) {
    this.ownRun = ownRun;
    this.replies = replies;
    this.connectivity = connectivity;
  }

  /** Adds a node's new run, in place of its previous one. */
  void add(Peer peer) {
    byRun.values().removeIf(former -> former.address.equals(peer.address));
    byRun.put(peer.run, peer);
  }

  @Override
  public boolean send(ReturnPath path, Outcome outcome) {
    RemoteAnswer answer = new RemoteAnswer(path.sequence(), AccountAnswer.settled(outcome), null);
    if (path.run() == ownRun) {
      replies.take(answer);
      return true;
    }
    Peer peer = byRun.get(path.run());
    if (peer == null || !peer.isHeard() || !connectivity.reaches(peer.address)) {
      return false;
    }
    peer.bundler.add(answer, Wait.NONE);
    return true;
  }
}

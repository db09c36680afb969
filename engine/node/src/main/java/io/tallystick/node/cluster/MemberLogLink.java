package io.tallystick.node.cluster;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.storage.publiclog.LogLink;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends signed checkpoints to the other ledger nodes. */
final class MemberLogLink implements LogLink {
  private final int self;
  private final MemberLink link;
  private final ReplicaService service;
  private final Supplier<Membership> members;

  MemberLogLink(int self, MemberLink link, ReplicaService service, Supplier<Membership> members) {
    this.self = self;
    this.link = link;
    this.service = service;
    this.members = members;
  }

  @Override
  public void send(byte[] checkpoint) {
    MemberMessage message = new MemberMessage.LogCheckpoint(self, checkpoint);
    members.get().all().stream()
        .map(ReplicaId::node)
        .filter(node -> node != self)
        .forEach(node -> link.tell(node, message));
  }

  @Override
  public void onReceived(Consumer<byte[]> receiver) {
    service.onCheckpoint(receiver);
  }
}

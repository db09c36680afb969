package io.tallystick.node.cluster;

import io.tallystick.base.ErrorKind;
import io.tallystick.ordering.members.Announced;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.journal.DataCentreUse;
import java.util.Optional;

/**
 * Messages between the nodes of a cluster, separate from the ordering protocol. Any message may be
 * lost or repeated: requests only read, and {@link Hello} is sent periodically.
 */
public sealed interface MemberMessage {
  /** Number of the node that sent it. */
  int from();

  /** A response, which contains the number of its request. */
  sealed interface Answer extends MemberMessage {
    /** The request's number. */
    long request();
  }

  /** Asks a node for its identity and group; the response is {@link IAm}. */
  record WhoAreYou(int from, long request) implements MemberMessage {
    /**
     * A bit of the request number that asks for {@link IAm#view} and the epoch's recovery. Releases
     * up to 0.5.0 never set it, and cannot read the longer response.
     */
    static final long IN_FULL = 1L << 62;

    /** With {@link #IN_FULL}, asks for {@link IAm#dataCentre}, which 0.8 cannot read. */
    static final long WITH_DATA_CENTRE = 1L << 61;
  }

  /**
   * A replica's view of its group, from the time at which its log is open.
   *
   * @param voters number of voting members
   * @param knowsLeader whether it leads, or follows a leader
   * @param sinceMs when the log was opened, by the replica's wall clock
   */
  record GroupView(int voters, boolean knowsLeader, long sinceMs) {}

  /**
   * Identity and state of a node.
   *
   * @param replica its number and incarnation
   * @param founding its group; empty for a node without history
   * @param logFirstIndex oldest entry of its log; 0 while the log is not open
   * @param leads whether it leads the group
   * @param view empty while the log is not open, and from releases up to 0.5.0
   * @param dataCentre empty without Cassandra, if the node does not know it, and from 0.8
   */
  record IAm(
      int from,
      long request,
      ReplicaId replica,
      Optional<Founding> founding,
      long logFirstIndex,
      boolean leads,
      Optional<GroupView> view,
      Optional<DataCentreUse> dataCentre)
      implements Answer {
    /** Empty for a node without history. */
    public Optional<GroupIdentity> identity() {
      return founding.map(Founding::identity);
    }
  }

  /**
   * Asks where a log could start, with everything earlier supplied as batches; the response is
   * {@link StartAt}.
   */
  record WantStart(int from, long request) implements MemberMessage {}

  /**
   * An offer to a node that lacks history.
   *
   * @param start where its log may start
   * @param height last height of the batches that contain everything earlier
   */
  record StartAt(int from, long request, LogStart start, long height) implements Answer {}

  /**
   * Asks for the sealed batches after a height: as many as fit into the given size, but at least
   * one.
   */
  record WantBatches(int from, long request, long afterHeight, int bytesMax)
      implements MemberMessage {}

  /**
   * Consecutive sealed batches.
   *
   * @param firstHeight height of the first one
   * @param lengths length of each batch; empty if there are none after the requested height
   * @param bytes the concatenated batches, in the format of docs/reference/record-layouts.md
   */
  record Batches(int from, long request, long firstHeight, int[] lengths, byte[] bytes)
      implements Answer {}

  /**
   * The request was refused or cannot be handled now.
   *
   * @param field the field at fault; empty if there is none
   * @param value the refused value of that field
   */
  record Refused(
      int from,
      long request,
      ErrorKind kind,
      String code,
      String message,
      String field,
      String value)
      implements Answer {}

  /**
   * An operator's command, forwarded to the leader; the response is {@link Done}.
   *
   * @param act the command
   * @param node its subject
   * @param address remoting address for {@link Act#ADD}; otherwise empty
   */
  record Ordered(int from, long request, Act act, int node, String address)
      implements MemberMessage {}

  /** Operators' commands about members. Their order is part of the wire format. */
  enum Act {
    ADD,
    REMOVE,
    LEAD
  }

  /** The command was carried out. */
  record Done(int from, long request) implements Answer {}

  /**
   * Informs a replica that the leader's members no longer include it, although its own log says so.
   */
  record Removed(int from, ReplicaId replica) implements MemberMessage {}

  /**
   * A node's announcement, sent every second.
   *
   * @param replica number and incarnation
   * @param address {@code host:port} of its remoting
   * @param url of its HTTP server; empty if unknown
   * @param member whether it is or was a member
   * @param complete whether its local history is complete and verified up to its log
   * @param fit whether it is fit to lead: it has free disk space, and its clock agrees with the
   *     others'
   */
  record Hello(
      int from,
      ReplicaId replica,
      String address,
      String url,
      boolean member,
      boolean complete,
      boolean fit)
      implements MemberMessage, Announced {}

  /**
   * A node's journal position, sent with each {@link Hello}.
   *
   * @param steadyNanos its steady clock, nanoseconds since 1970, which only 0.8 reads
   * @param journalledHeight journalled height known to it; -1 if unknown
   */
  record Standing(int from, long steadyNanos, long journalledHeight) implements MemberMessage {}

  /**
   * The newest format that the sender can read, sent with each {@link Hello}, {@link WhoAreYou} and
   * {@link IAm}.
   *
   * @param format as numbered by {@link io.tallystick.ordering.members.GroupFormat}
   */
  record Reads(int from, int format) implements MemberMessage {}

  /**
   * The commit from which the sender was built, sent with each {@link Hello}.
   *
   * @param commit empty if its build does not know
   */
  record Built(int from, String commit) implements MemberMessage {}

  /**
   * The newest {@link PeerReleases#MESSAGES} that the sender can read; before each {@link Hello}
   * and {@link IAm}.
   */
  record ReadsMessages(int from, int messages) implements MemberMessage {}

  /**
   * Where the sender accepts direct links; sent with each {@link Hello} to the nodes that read it.
   *
   * @param port 0 if it accepts none
   */
  record LinkPort(int from, int port) implements MemberMessage {}

  /** The sender's maximum heap, sent with each {@link Hello}. */
  record Heap(int from, long bytes) implements MemberMessage {}

  /**
   * An operator has admitted a node that is not a member yet. The leader repeats this every second,
   * so that its successor knows it too.
   *
   * @param address {@code host:port} of its remoting
   */
  record Invited(int from, int node, String address) implements MemberMessage {}

  /**
   * The newest signed checkpoint of the public log; the leader sends it every second.
   *
   * @param note its text with all signatures
   */
  record LogCheckpoint(int from, byte[] note) implements MemberMessage {}

  /** Asks for a node's clocks, every second; the response is {@link Time}. */
  record WantTime(int from, long request) implements MemberMessage {}

  record Time(int from, long request, ClockReport clocks) implements Answer {}
}

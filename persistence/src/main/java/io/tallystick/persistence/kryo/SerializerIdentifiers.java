package io.tallystick.persistence.kryo;

import io.tallystick.persistence.entity.EntityEventSerializer;
import io.tallystick.persistence.journal.JournalUnitSerializer;

/**
 * Identifiers of our Akka serializers. They are stored with every event and snapshot and sent with
 * every message, so they must never be changed or reused. Akka reserves 0 … 40.
 */
public final class SerializerIdentifiers {
  /** {@link JournalUnitSerializer}. */
  public static final int JOURNAL_UNIT = JournalUnitSerializer.IDENTIFIER;

  /** {@link KryoSerializer}. */
  public static final int KRYO = 1_861_002;

  /** Messages between replicas; the class is the engine's {@code RaftMessageSerializer}. */
  public static final int RAFT_MESSAGE = 1_861_003;

  /** {@link EntityEventSerializer}. */
  public static final int ENTITY_EVENT = EntityEventSerializer.IDENTIFIER;

  /**
   * Forwarded requests and their responses; the class is the engine's {@code ForwardSerializer}.
   */
  public static final int FORWARD = 1_861_010;

  /** Tables of hashes sent between replicas; the class is the engine's {@code TableSerializer}. */
  public static final int AGREEMENT_TABLE = 1_861_011;

  /** Requests from nodes without a replica; the class is the engine's {@code LookupSerializer}. */
  public static final int LOOKUP = 1_861_012;

  /** Nodes' announcements of themselves; the class is the engine's {@code NodeCardSerializer}. */
  public static final int NODE_CARD = 1_861_013;

  /** Commands to account actors; the class is the engine's {@code AccountSerializer}. */
  public static final int ACCOUNT = 1_861_014;

  /** 0.8's transfers of ordinary accounts; the class is the engine's {@code BundleSerializer}. */
  public static final int TRANSFER_BUNDLE = 1_861_015;

  /** A node's view of the Akka cluster; the class is the engine's {@code ClusterViewSerializer}. */
  public static final int CLUSTER_VIEW = 1_861_016;

  /**
   * 0.8's rounds of other messages between nodes; the class is the engine's {@code
   * PacketSerializer}.
   */
  public static final int PACKET = 1_861_017;

  /** Messages between nodes; the class is the engine's {@code MemberMessageSerializer}. */
  public static final int MEMBER_MESSAGE = 1_861_005;

  private SerializerIdentifiers() {}
}

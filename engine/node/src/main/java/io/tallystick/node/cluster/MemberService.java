package io.tallystick.node.cluster;

import io.tallystick.pipeline.clock.ClockReport;
import java.util.concurrent.CompletionStage;

/** Responds to other nodes. Called by the actor's thread; must return immediately. */
public interface MemberService {
  /** This node's current identity. */
  MemberMessage.IAm whoAmI(long request);

  /**
   * Where a log may start, with everything earlier supplied as batches.
   *
   * @return fails with {@code TallystickException} if that is currently unknown
   */
  CompletionStage<MemberMessage.StartAt> start(long request);

  /**
   * Sealed batches of the local store; at least one if there are any.
   *
   * @return fails with {@code TallystickException} if they cannot be read now
   */
  CompletionStage<MemberMessage.Batches> batches(MemberMessage.WantBatches wanted);

  /**
   * Carries out a command that an operator sent to another node, on the leader.
   *
   * @return fails with {@code TallystickException} if it was not carried out
   */
  CompletionStage<Void> ordered(MemberMessage.Ordered order);

  /** The leader reports that a replica of this node is no longer a member. */
  void removed(MemberMessage.Removed removed);

  void hello(MemberMessage.Hello hello);

  /** Another node reports the format that it can read. */
  void reads(MemberMessage.Reads reads);

  void readsMessages(MemberMessage.ReadsMessages reads);

  void built(MemberMessage.Built built);

  void heap(MemberMessage.Heap heap);

  void linkPort(MemberMessage.LinkPort link);

  /** Another node reports its clock and journal position. */
  void standing(MemberMessage.Standing standing);

  /** The leader reports an admitted node. */
  void invited(MemberMessage.Invited invited);

  /** The leader shows its newest signed checkpoint. */
  void signed(MemberMessage.LogCheckpoint checkpoint);

  /** This node's clocks now. */
  ClockReport time();
}

package io.tallystick.api;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.Members;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Two members, the other of which leads. Node 3 can join, and node 2 can become the leader. */
public final class TestMembers implements Members {
  private static final int LEADER = 2;
  private static final int WELCOME = 3;

  public static Members alone() {
    return new TestMembers();
  }

  @Override
  public View view() {
    return new View(
        1,
        LEADER,
        7,
        5,
        99,
        List.of(
            new Row(1, "follower", true, "127.0.0.1:1", "http://127.0.0.1:81", 98, true, "b8628f6"),
            new Row(
                LEADER,
                "leader",
                true,
                "127.0.0.1:2",
                "http://127.0.0.1:82",
                Row.UNKNOWN,
                true,
                "")));
  }

  @Override
  public CompletionStage<View> settledView() {
    return CompletableFuture.completedFuture(view());
  }

  @Override
  public CompletionStage<Void> add(int node, String address) {
    return node == WELCOME ? CompletableFuture.completedFuture(null) : unknown(node);
  }

  @Override
  public CompletionStage<Void> remove(int node) {
    return node == LEADER ? CompletableFuture.completedFuture(null) : unknown(node);
  }

  @Override
  public CompletionStage<Void> lead(int node) {
    return remove(node);
  }

  private static CompletionStage<Void> unknown(int node) {
    return CompletableFuture.failedFuture(
        TallystickException.field(
            ErrorKind.NOT_FOUND,
            "node_not_found",
            "node",
            Integer.toString(node),
            TallystickException.NO_ROW,
            "is no member of the group"));
  }
}

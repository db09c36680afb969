package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.guard.GuardEvent.End;
import io.tallystick.account.guard.GuardEvent.Ended;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Chains that an account's state remembers after they stopped waiting. */
class GuardStateTest {
  private final GuardState state = new GuardState(new Id(0, 7));

  private void ends(Id what, Approval.Kind kind, End how, TransferResult result) {
    state.on(
        new GuardEvent.Opened(
            new Approval(what, kind, 1, 2, 1, Id.ZERO, 0, new byte[0], new byte[0], List.of())));
    state.on(new Ended(what, how, result.number()));
  }

  private GuardState fromSnapshot() {
    GuardState read = new GuardState(new Id(0, 7));
    GuardSnapshot.read(GuardSnapshot.write(state)).forEach(read::on);
    return read;
  }

  @Test
  void aSnapshotKnowsWhichChainsHaveSettled() {
    Id settled = new Id(1, 1);
    Id refused = new Id(1, 2);
    Id single = new Id(0, 3);
    ends(settled, Approval.Kind.CHAIN, End.SETTLED, TransferResult.CREATED);
    ends(refused, Approval.Kind.CHAIN, End.SETTLED, TransferResult.EXCEEDS_CREDITS);
    ends(single, Approval.Kind.TRANSFER, End.SETTLED, TransferResult.CREATED);
    for (GuardState known : List.of(state, fromSnapshot())) {
      assertThat(known.hasSettled(settled)).isTrue();
      assertThat(known.hasSettled(refused)).isFalse();
      assertThat(known.hasSettled(single)).isFalse();
      assertThat(known.failed(refused).map(GuardEvent.Ended::detail))
          .contains(TransferResult.EXCEEDS_CREDITS.number());
      assertThat(known.failed(settled)).isEmpty();
    }
  }

  @Test
  void pastRequestsAreBounded() {
    int requests = PastRequests.BYTES_MAX / 50;
    for (int id = 1; id <= requests; id++) {
      ends(new Id(0, id), Approval.Kind.TRANSFER, End.EXPIRED, TransferResult.CREATED);
    }
    List<GuardEvent.Past> kept = fromSnapshot().past().all();
    assertThat(kept).hasSameSizeAs(state.past().all()).hasSizeBetween(requests / 4, requests - 1);
    assertThat(kept.get(kept.size() - 1).request().what()).isEqualTo(new Id(0, requests));
  }

  @Test
  void ofChainsThatSettledOnlyTheNewestAreKept() {
    for (int chain = 0; chain <= GuardState.SETTLED_KEPT; chain++) {
      ends(new Id(1, chain), Approval.Kind.CHAIN, End.SETTLED, TransferResult.EXISTS);
    }
    assertThat(state.hasSettled(new Id(1, 0))).isFalse();
    assertThat(fromSnapshot().hasSettled(new Id(1, GuardState.SETTLED_KEPT))).isTrue();
    assertThat(fromSnapshot().summary()).hasSize(GuardState.SETTLED_KEPT);
  }
}

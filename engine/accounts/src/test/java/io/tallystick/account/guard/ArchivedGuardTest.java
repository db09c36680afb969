package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A restore takes the policy that the ledger had claimed, and the requests that were waiting. */
class ArchivedGuardTest {
  private static final Id ACCOUNT = new Id(0, 7);
  private static final long END = Long.MAX_VALUE;

  private final MemoryJournal journal = new MemoryJournal();
  private final ArchivedGuard archived = new ArchivedGuard(ACCOUNT);

  private static Policy policy(long transferMax) {
    return new Policy(
        false, transferMax, List.of(), List.of(), List.of(), 0, 0, 60, 0, false, Map.of());
  }

  private static GuardEvent set(long version) {
    return new GuardEvent.PolicySet(version, policy(version));
  }

  private static GuardEvent opened(int id, long at) {
    byte[] transfer = new byte[TransferRequest.BYTES];
    return new GuardEvent.Opened(
        new Approval(
            new Id(0, id),
            Approval.Kind.TRANSFER,
            at,
            END,
            1,
            Id.ZERO,
            0,
            transfer,
            new byte[0],
            List.of()));
  }

  private static GuardEvent approved(int id, long at) {
    return new GuardEvent.Approved(
        new Id(0, id), new Approval.Signed(new Id(1, at), at, new byte[32], new byte[64]));
  }

  private static GuardEvent ended(int id) {
    return new GuardEvent.Ended(new Id(0, id), GuardEvent.End.EXPIRED, 0);
  }

  private EntityJournal.Opened open() {
    return journal.open(JournalIds.of(ACCOUNT)).toCompletableFuture().join();
  }

  private byte[] captureAfter(GuardEvent... events) {
    EntityJournal.Opened writer = open();
    for (GuardEvent event : events) {
      writer.append(GuardEventBytes.write(event), Optional.empty()).toCompletableFuture().join();
    }
    return ArchivedGuard.capture(ACCOUNT, open());
  }

  /** Such as "version 2, 5:1": the request 5 waits with one approval. */
  private String restored(long claimedVersion, Policy claimed, long untilNs) {
    GuardView claim =
        new GuardView(1, Id.ZERO, claimedVersion, PolicyBytes.digest(claimed), 0, List.of());
    GuardState state = GuardState.of(ACCOUNT, Optional.empty(), archived.eventsAt(claim, untilNs));
    return "version "
        + state.version()
        + state.waiting().values().stream()
            .map(request -> ", " + request.what().low() + ":" + request.signed().size())
            .collect(Collectors.joining());
  }

  @Test
  void theClaimSelectsThePolicyEvenIfItWasReplacedBeforeACapture() {
    archived.addEarlier(captureAfter(set(1)));
    archived.addLater(captureAfter(set(2), set(3)), 100);
    assertThat(restored(1, policy(1), 100)).isEqualTo("version 1");
    assertThat(restored(2, policy(2), 100)).isEqualTo("version 2");
    assertThat(restored(2, policy(2), END)).as("set, but its claim is lost").isEqualTo("version 3");
  }

  @Test
  void noOtherPolicyStandsInForAMissingOne() {
    archived.addEarlier(captureAfter(set(1), opened(5, 10)));
    assertThat(restored(2, policy(2), END)).isEqualTo("version 0");
    assertThat(restored(1, policy(99), 100)).isEqualTo("version 0");
  }

  @Test
  void requestsAndApprovalsAreThoseOfTheRestoredTime() {
    archived.addEarlier(captureAfter(set(1), opened(4, 5)));
    archived.addEarlier(captureAfter(ended(4), opened(5, 10), approved(5, 20)));
    archived.addLater(
        captureAfter(opened(6, 90), approved(6, 100), approved(6, 101), ended(5), opened(7, 101)),
        100);
    assertThat(restored(1, policy(1), 100)).isEqualTo("version 1, 5:1, 6:1");
  }

  @Test
  void aTransferStaysDeclinedEvenIfItWasDeclinedAfterTheRestoredTime() {
    Id request = new Id(0, 5);
    archived.addEarlier(captureAfter(set(1), opened(5, 10)));
    archived.addLater(
        captureAfter(new GuardEvent.Declined(request, request, Id.ZERO, 150, new byte[64], "")),
        100);
    GuardView claim = new GuardView(1, Id.ZERO, 1, PolicyBytes.digest(policy(1)), 0, List.of());

    GuardState state = GuardState.of(ACCOUNT, Optional.empty(), archived.eventsAt(claim, 100));

    assertThat(state.waiting()).isEmpty();
    assertThat(state.declined().anyOf(TestLedger.transfer(5, 60).records())).isPresent();
  }
}

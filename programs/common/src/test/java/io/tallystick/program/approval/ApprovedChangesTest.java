package io.tallystick.program.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server carries out exactly what was approved. The change here replaces one text. */
class ApprovedChangesTest implements ApprovedChanges.Results {
  private final InMemoryLedger ledger = InMemoryLedger.signed(any -> false);
  private final List<String> log = new ArrayList<>();
  private String inForce = "old";
  private Runnable afterChange = () -> {};

  @BeforeEach
  void openControl() {
    ledger.open(List.of(SharedAccounts.control()));
    ledger.guardImports();
  }

  @Override
  public void done(ImportRequested request) {
    log.add("done");
  }

  @Override
  public void dropped(ImportRequested request, String reason) {
    log.add("dropped");
  }

  private void replace(String text, List<String> arguments, ImportApprovals approvals) {
    if (!inForce.equals(text)) {
      approvals.change(
          Subject.PAYMENTS,
          () -> new ShownRows().name("the text").add(inForce + " becomes " + text),
          arguments,
          () -> {
            inForce = text;
            afterChange.run();
            return text;
          });
    }
  }

  private void request(String text, String... arguments) {
    replace(
        text,
        List.of(arguments),
        new ImportApprovals(new RequestingLedger(ledger, Requester.PERSON)));
  }

  private ApprovedChanges server() {
    return new ApprovedChanges(
        new RequestingLedger(ledger, Requester.SERVER),
        Map.of(
            Subject.PAYMENTS,
            (arguments, approvals) -> replace(arguments.get(0), arguments, approvals)),
        this);
  }

  private List<Optional<String>> tasks() {
    return new ApprovedImports(ledger)
        .undone(Instant.ofEpochSecond(0, ledger.newestNs())).stream()
            .map(ApprovedImports.Undone::refusal)
            .toList();
  }

  @Test
  void twoServersCarryItOutOnceWhateverItsArgumentsContain() throws IOException {
    String text = "a b+%\\n\n€";
    List<ApprovedChanges> servers = List.of(server(), server());
    request(text, text, "x".repeat(1_000), "");
    servers.get(0).run();
    assertThat(inForce).isEqualTo("old");

    ledger.approveAll();
    assertThat(tasks()).isEmpty();
    servers.get(0).run();
    servers.get(1).run();

    assertThat(inForce).isEqualTo(text);
    assertThat(log).containsExactly("done");
  }

  @Test
  void aDeclinedOrExpiredRequestHasNoEffectAndIsNotRequestedAgain() throws IOException {
    request("declined", "declined");
    ledger.declineAll();
    request("expired", "expired");
    ledger.expireAll();
    server().run();
    assertThat(inForce).isEqualTo("old");
    assertThat(ledger.waiting()).isEmpty();
  }

  @Test
  void anOvertakenRequestIsDroppedAndHasATaskUntilANewOneIsApproved() throws IOException {
    request("first", "first");
    request("second", "second");
    ledger.approveAll();
    server().run();
    server().run();
    assertThat(inForce).isEqualTo("first");
    assertThat(log).containsExactly("done", "dropped");
    assertThat(ledger.waiting()).isEmpty();
    assertThat(tasks()).singleElement().asString().contains("no longer as the approver saw");

    request("second", "second");
    ledger.approveAll();
    server().run();
    assertThat(inForce).isEqualTo("second");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void argumentsThatDifferFromWhatTheApproverSawHaveNoEffect() throws IOException {
    request("shown", "hidden");
    ledger.approveAll();
    server().run();
    assertThat(inForce).isEqualTo("old");
    assertThat(log).containsExactly("dropped");
  }

  @Test
  void anOutageBeforeTheEndIsRecordedDropsNothing() throws IOException {
    request("new", "new");
    ledger.approveAll();
    afterChange =
        () -> {
          throw ProgramError.LEDGER_UNAVAILABLE.error("down");
        };
    ApprovedChanges server = server();
    assertThatThrownBy(server::run).hasMessage("down");
    server.run();
    assertThat(log).containsExactly("done");
  }

  @Test
  void aRequestWithoutArgumentsKeepsWaitingAndNeedsItsCommandAgain() throws IOException {
    request("new");
    request("new", "new");
    assertThat(ledger.approveAll()).containsExactly("created");
    server().run();
    assertThat(inForce).isEqualTo("old");
    assertThat(tasks()).containsExactly(Optional.empty());
    request("new", "new");
    assertThat(inForce).isEqualTo("new");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void withoutAServerThereIsATaskAndAnOldApprovalNeedsItsCommand() throws IOException {
    request("new", "new");
    ledger.approveAll();
    ledger.pass(Duration.ofMinutes(2));
    assertThat(tasks()).containsExactly(Optional.empty());
    ledger.pass(Duration.ofDays(7));
    server().run();
    assertThat(inForce).isEqualTo("old");
    request("new", "new");
    assertThat(inForce).isEqualTo("new");
  }
}

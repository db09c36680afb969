package io.tallystick.program.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestingLedgerTest {
  private static final String BALANCE = "set:B:EUR";

  private final InMemoryLedger ledger = InMemoryLedger.signed(transfer -> true);
  private final KeyedIds ids = new KeyedIds("test:");

  RequestingLedgerTest() {
    ledger.open(
        List.of(
            SharedAccounts.control(),
            SharedAccounts.outside("B", "EUR"),
            new AccountDraft("marked", Ops.LEDGER, 700, Set.of()),
            new AccountDraft(BALANCE, "EUR", 620, Set.of())));
  }

  private Posting approval(String step) {
    return Posting.of(ids.of("control/" + step), Codes.CARD_PAY_IN, Ops.approval("marked"));
  }

  /** Steps with different amounts are rivals for one matter. */
  private List<Posting> step(long amount) {
    Movement credit = new Movement("ext:B:EUR", BALANCE, amount, "EUR");
    return Ops.chain(
        List.of(Posting.of(ids.of("matter"), Codes.CARD_PAY_IN, credit), approval("" + amount)));
  }

  private String request(Requester requester, List<Posting> chain) {
    try {
      return ChainResult.of(new RequestingLedger(ledger, requester).submit(chain).join()).code();
    } catch (TallystickException e) {
      return e.code();
    }
  }

  @ParameterizedTest(name = "{0}, then {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wait                       | SERVER       | waiting          | 1
          wait                       | PERSON_AGAIN | waiting          | 1
          approve                    | PERSON_AGAIN | exists           | 0
          expire                     | SERVER       | approval_expired | 0
          expire                     | PERSON       | waiting          | 1
          expire                     | PERSON_AGAIN | waiting          | 1
          decline                    | SERVER       | request_declined | 0
          decline                    | PERSON       | request_declined | 0
          decline                    | PERSON_AGAIN | waiting          | 1
          decline again              | SERVER       | waiting          | 1
          decline again              | PERSON       | waiting          | 1
          decline again              | PERSON_AGAIN | waiting          | 1
          decline again expire       | SERVER       | approval_expired | 0
          decline again expire       | PERSON       | waiting          | 1
          decline again decline      | PERSON       | request_declined | 0
          decline again decline      | PERSON_AGAIN | waiting          | 1
          decline again approve      | PERSON       | exists           | 0
          decline again approve      | PERSON_AGAIN | exists           | 0
          """)
  void onlyAPersonRepeatsARequestThatEnded(
      String history, Requester requester, String result, int waiting) {
    assertThat(request(Requester.SERVER, step(100))).isEqualTo("waiting");
    for (String event : history.split(" ")) {
      switch (event) {
        case "approve" -> ledger.approveAll();
        case "decline" -> ledger.declineAll();
        case "expire" -> ledger.pass(Duration.ofDays(1));
        case "again" -> request(Requester.PERSON_AGAIN, step(100));
        default -> ledger.pass(Duration.ofHours(23));
      }
    }

    assertThat(request(requester, step(100))).isEqualTo(result);
    assertThat(ledger.waiting()).hasSize(waiting);
    assertThat(ledger.net(BALANCE)).isEqualTo(history.endsWith("approve") ? 100 : 0);
  }

  @Test
  void aDeclineBarsNoRivalAndOnlyOneRivalSettles() {
    request(Requester.PERSON, step(100));
    ledger.declineAll();
    request(Requester.PERSON, step(70));
    request(Requester.PERSON_AGAIN, step(100));

    assertThat(ledger.waiting().stream().map(ledger::approve))
        .containsExactly("created", "exists_with_different_amount");
    assertThat(ledger.net(BALANCE)).isEqualTo(70);
  }

  @Test
  void anApprovalOfALaterRoundIsFoundByTheProgramsId() {
    List<Posting> single = List.of(approval("file").with("a file"));
    Id id = single.get(0).id();
    request(Requester.PERSON, single);
    ledger.declineAll();
    request(Requester.PERSON_AGAIN, single);
    assertThat(RequestingLedger.approval(ledger, id)).isEmpty();

    ledger.approveAll();

    assertThat(RequestingLedger.approval(ledger, id)).map(Settled::note).contains("a file");
  }
}

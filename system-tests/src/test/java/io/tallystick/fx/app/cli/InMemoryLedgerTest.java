package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Seeds;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Approval;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger of the programs' tests answers random requests as a node does, apart from times. */
@Tag("ci")
class InMemoryLedgerTest {
  private static final int REQUESTS = 120;

  /** A run goes on until it has seen these, since some seeds take longer to repeat a decline. */
  private static final Set<String> RESULTS =
      Set.of(
          "created",
          "exists",
          "waiting",
          "id_already_failed",
          "authorisation_required",
          "request_declined");

  private static final int REQUESTS_MAX = 1_000;
  private static final String APPROVALS = "/v1/accounts/" + Ops.CONTROL + "/approvals";
  private static final Set<String> LIMITED = Set.of("debits_must_not_exceed_credits");
  private static final String DECLINES = "/v1/accounts/" + Ops.CONTROL + "/declines";
  private static final Predicate<Settled> IS_OURS = one -> one.code() != Codes.CARD_CORRECTION;
  private static final List<AccountDraft> ACCOUNTS =
      List.of(
          SharedAccounts.control(),
          SharedAccounts.outside("A", "EUR"),
          new AccountDraft("marked", Ops.LEDGER, AccountKind.MARKED.code(), Set.of()),
          new AccountDraft("set:A:EUR", "EUR", AccountKind.SETTLEMENT.code(), LIMITED),
          new AccountDraft("tok:1", "EUR", CardholderAccounts.CODE, LIMITED),
          new AccountDraft("iss:A:EUR", "EUR", CardholderAccounts.CODE, Set.of()));

  /** With this seed, the ledger refuses a row of a declined chain. */
  private final Random random = new Random(Seeds.or(228_795_413));

  private final InMemoryLedger memory = InMemoryLedger.signed(IS_OURS);
  private final SigningKey maker = SigningKey.generate();
  private final SigningKey approver = SigningKey.generate();
  private final List<List<Posting>> sent = new ArrayList<>();
  private final List<Id> holds = new ArrayList<>(List.of(new Id(9, 9)));
  private long lastId;

  @Test
  void resultsAndReadsAreThoseOfANode(@TempDir Path folder) throws IOException {
    try (SignedDesk node = SignedDesk.start(folder);
        LedgerClient client = node.client(maker);
        LedgerClient second = node.client(approver)) {
      node.createParticipant(InMemoryLedger.PARTICIPANT, maker, approver);
      Ledger remote = new RemoteLedger(client, IS_OURS);
      Stream.of(remote, memory).forEach(ledger -> ledger.open(ACCOUNTS));
      SignedDesk.post(
          client,
          "/v1/accounts/" + Ops.CONTROL + "/policy",
          "{\"version\":0,\"approvals\":1,\"approvers\":[\"%s\"]}"
              .formatted(KeyIds.text(approver.id())));
      Set<String> seen = new HashSet<>();
      for (int request = 1;
          request <= (seen.containsAll(RESULTS) ? REQUESTS : REQUESTS_MAX);
          request++) {
        List<Posting> rows = nextBody();
        List<String> expected = submit(remote, rows);
        assertThat(submit(memory, rows)).as("request %d: %s", request, rows).isEqualTo(expected);
        expected.forEach(row -> seen.add(row.split(" ")[0]));
        if (rows.stream().anyMatch(Ops::isApproval) && Ops.chain(rows).equals(rows)) {
          assertThat(memory.requestState(rows))
              .as("state of %s", rows)
              .isEqualTo(remote.requestState(rows));
        }
        if (request % 10 == 0) {
          assertThat(memory.awaitingApproval()).isEqualTo(remote.awaitingApproval());
          boolean declines = request % 20 == 0;
          memory.waiting().forEach(declines ? memory::decline : memory::approve);
          decideAll(second, declines);
        }
      }
      assertThat(reads(memory)).containsExactlyElementsOf(reads(remote));
      assertThat(seen).containsAll(RESULTS);
    }
  }

  /** The rows' results, or the code of the error. */
  private static List<String> submit(Ledger ledger, List<Posting> rows) {
    try {
      return withoutTimes(ledger.submit(rows).join());
    } catch (CompletionException failed) {
      return List.of(((TallystickException) failed.getCause()).code());
    } catch (TallystickException e) {
      return List.of(e.code());
    }
  }

  private void decideAll(LedgerClient client, boolean declines) throws IOException {
    for (JsonNode request : client.api().get(APPROVALS).path("waiting")) {
      ApprovalStatement statement = ApprovalStatement.of(request);
      byte[] signed = declines ? Approval.decline(statement.bytes()) : statement.bytes();
      String signature = Base64.getEncoder().encodeToString(approver.sign(signed));
      SignedDesk.post(
          client,
          (declines ? DECLINES : APPROVALS) + "/" + statement.id().toHex(),
          "{\"key\":\"%s\",\"signature\":\"%s\"}".formatted(KeyIds.text(approver.id()), signature));
    }
  }

  /** An earlier body again, a chain, or unlinked rows. */
  private List<Posting> nextBody() {
    if (!sent.isEmpty() && random.nextInt(4) == 0) {
      return sent.get(random.nextInt(sent.size()));
    }
    List<Posting> rows = Stream.generate(this::nextRow).limit(1 + random.nextInt(3)).toList();
    sent.add(random.nextInt(4) == 0 ? rows : Ops.chain(rows));
    return sent.get(sent.size() - 1);
  }

  private Posting nextRow() {
    Id id = new Id(1, ++lastId);
    long amount = random.nextInt(100);
    Movement payIn = new Movement("ext:A:EUR", "set:A:EUR", amount, "EUR");
    Movement sale = new Movement("tok:1", "iss:A:EUR", amount, "EUR");
    Posting ending = Posting.of(id, Codes.CARD_HOLD, sale);
    Id hold = holds.get(holds.size() - 1);
    Posting row =
        switch (random.nextInt(10)) {
          case 0 -> Posting.of(id, Codes.CARD_PAY_IN, payIn);
          case 1 -> Posting.of(id, Codes.CARD_CORRECTION, payIn);
          case 2 ->
              Posting.of(
                  id,
                  Codes.CARD_PAY_OUT,
                  new Movement("set:A:EUR", "ext:A:EUR", 9 * amount, "EUR"));
          case 3 -> Posting.of(id, Codes.CARD_PAY_OUT, payIn.back()).upToAvailable();
          case 4, 5 -> Posting.of(id, Codes.CARD_CONTROL, Ops.approval("marked"));
          case 6 -> Posting.of(id, Codes.CARD_FUNDING, sale.back());
          case 7 -> Posting.of(id, Codes.CARD_HOLD, sale).with(Phase.holding(86_400));
          case 8 -> ending.with(Phase.posting(memory.publicId(hold)));
          default -> ending.with(Phase.voiding(memory.publicId(hold)));
        };
    if (row.phase().type() == Phase.Type.HOLD) {
      holds.add(id);
    }
    return row.phase().endsHold()
        ? row
        : row.with(new UserData(id, amount % 2, 7)).with("n° " + amount);
  }

  private static List<String> withoutTimes(List<RowResult> results) {
    return results.stream().map(row -> row.result() + " " + row.amount()).toList();
  }

  /** Everything that a program can read, as text. */
  private List<String> reads(Ledger ledger) {
    List<Object> read = new ArrayList<>();
    List<String> names = ACCOUNTS.stream().map(AccountDraft::name).toList();
    ledger.transfersIn(Set.of("EUR", Ops.LEDGER), 0, ledger.newestNs(), read::add);
    ledger.transfersIn(Set.of("EUR"), 0, ledger.newestNs(), read::add);
    ledger.chains(0, ledger.newestNs(), read::add);
    for (String name : names) {
      ledger.transfersOf(name, 0, Long.MAX_VALUE, read::add);
      ledger.history(name, 0, read::add);
    }
    read.addAll(
        ledger.findAll(LongStream.rangeClosed(1, lastId).mapToObj(low -> new Id(1, low)).toList()));
    read.add(ledger.find(Query.of(Codes.CARD_PAY_IN).with(1)));
    read.add(ledger.latest(Query.of(Codes.CARD_PAY_OUT), 3));
    read.add(new TreeMap<>(ledger.balances(names, Ledger.NOW)));
    for (Settled payOut : ledger.latest(Query.of(Codes.CARD_PAY_OUT), 3)) {
      read.add(ledger.balances(List.of("set:A:EUR"), payOut.timestampNs() - 1));
    }
    read.add(ledger.foreign(Ledger.Search.COMPLETE));
    read.add(ledger.holdRoom().orElseThrow().open());
    return read.stream().map(one -> one.toString().replaceAll("timestampNs=[0-9]+", "")).toList();
  }
}

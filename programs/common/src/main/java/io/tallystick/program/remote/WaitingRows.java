package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Account;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.UserData;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Reads the chains that wait for approval at {@link Ops#CONTROL}. */
final class WaitingRows {
  private static final String PATH = "/v1/accounts/" + ApiClient.encode(Ops.CONTROL) + "/approvals";

  private final LedgerClient client;
  private final Map<String, String> names = new HashMap<>();
  private final Map<Integer, String> ledgers = new HashMap<>();

  private WaitingRows(LedgerClient client) {
    this.client = client;
  }

  /**
   * Submits a chain for approval. It fails at once if {@code control} is full: only a person makes
   * room there, and the caller's other work must not wait for that.
   */
  static List<RowResult> request(LedgerClient client, List<Transfer> chain) {
    BiConsumer<TallystickException, Long> unlessFull =
        (failure, pauseMs) -> {
          if (failure.is(ProgramError.APPROVALS_WAITING)) {
            throw failure;
          }
        };
    try (LedgerClient impatient =
        client.with(options -> options.onRetry(unlessFull.andThen(options.onRetry())))) {
      return impatient.submit(chain).rows();
    }
  }

  static List<WaitingRow> read(LedgerClient client) {
    List<WaitingRow> rows = new ArrayList<>();
    WaitingRows reader = new WaitingRows(client);
    try {
      Pages.forEach(client.api(), PATH, "waiting", request -> rows.addAll(reader.rows(request)));
    } catch (TallystickException e) {
      // The account is missing until tables are loaded.
      if (e.kind() != ErrorKind.NOT_FOUND) {
        throw e;
      }
    }
    return rows;
  }

  /** The legs have the names and notes, and only the signed statement has the user data. */
  private List<WaitingRow> rows(JsonNode request) {
    request
        .path("names")
        .properties()
        .forEach(name -> names.put(name.getKey(), name.getValue().asText()));
    byte[] signed = ApprovalStatement.of(request).subject();
    List<WaitingRow> rows = new ArrayList<>();
    int at = 0;
    for (JsonNode leg : request.path("legs")) {
      String debit = Json.text(leg, "debit_account_id");
      String credit = Json.text(leg, "credit_account_id");
      long amount = TransferRequest.amount(signed, at);
      if (!leg.has("pending_id") && !debit.equals(credit) && amount >= 0) {
        Movement movement =
            new Movement(
                name(debit), name(credit), amount, ledger(TransferRequest.ledger(signed, at)));
        rows.add(
            new WaitingRow(
                leg.path("code").asInt(), movement, data(signed, at), Json.text(leg, "note")));
      }
      at += TransferRequest.BYTES;
    }
    return rows;
  }

  private static UserData data(byte[] signed, int at) {
    return new UserData(
        new Id(
            TransferRequest.userData128High(signed, at),
            TransferRequest.userData128Low(signed, at)),
        TransferRequest.userData64(signed, at),
        TransferRequest.userData32(signed, at));
  }

  private String ledger(int number) {
    if (number == Ops.NUMBER) {
      return Ops.LEDGER;
    }
    if (ledgers.isEmpty()) {
      client.ledgers().forEach(ledger -> ledgers.put(ledger.number(), ledger.code()));
    }
    return ledgers.getOrDefault(number, Integer.toUnsignedString(number));
  }

  /** Only the debit of {@code control} counts: other rows may have settled with a rival step. */
  static RequestState state(LedgerClient client, List<Posting> chain) {
    int approval = chain.stream().map(Ops::isApproval).toList().indexOf(true);
    List<Transfer> rows = chain.stream().map(Translation::transfer).toList();
    return switch (client.states(rows).get(approval).state()) {
      case "not_found" -> RequestState.UNKNOWN;
      case "waiting" -> RequestState.WAITING;
      case "declined" -> RequestState.DECLINED;
      case "expired" -> RequestState.EXPIRED;
      default -> RequestState.DECIDED;
    };
  }

  /** Some keys see only the internal ids of a request's accounts. */
  private String name(String id) {
    return id.startsWith("0x")
        ? names.computeIfAbsent(id, any -> client.account(id).map(Account::id).orElse(id))
        : id;
  }
}

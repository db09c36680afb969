package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Checks;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sends rows as JSON until their outcome is known. */
final class Submitter {
  private static final String TRANSFERS = "/v1/transfers";
  private static final String ACCOUNTS = "/v1/accounts";

  private final ApiClient api;
  private final Retries retries;
  private final RepeatedChains<Transfer> chains;
  private final RepeatedChains<NewAccount> accountChains;

  Submitter(ApiClient api, Retries retries) {
    this.api = api;
    this.retries = retries;
    this.chains = chains(rows -> send(rows).rows());
    KnownIds known = KnownIds.ofAccounts(api, retries);
    this.accountChains =
        new RepeatedChains<>(
            row -> row.flags().contains(AccountFlag.LINKED),
            rows -> known.areThere(rows.stream().map(NewAccount::id).toList()),
            this::sendAccounts);
  }

  Submission transfers(List<Transfer> rows) {
    Submission answer = send(rows);
    return new Submission(
        Outcomes.afterSubmission(() -> chains.told(rows, answer.rows())), answer.waiting());
  }

  /** Submits transfers; the results are those of the server. */
  Submission send(List<Transfer> rows) {
    if (rows.isEmpty()) {
      return new Submission(List.of(), Optional.empty());
    }
    checkRows(rows.size());
    Delivery<Submission> delivery = deliver(TransferJson.transfers(rows), rows.size());
    LateCopies.ofTransfers(delivery.response().rows(), delivery.followsLoss());
    return delivery.response();
  }

  /** Submits transfers that are already written as a JSON list. */
  Delivery<Submission> deliver(byte[] body, int rows) {
    Delivery<JsonNode> answer = post(TRANSFERS, body);
    return new Delivery<>(
        Outcomes.afterSubmission(() -> submission(answer.response(), rows)), answer.followsLoss());
  }

  private static Submission submission(JsonNode answer, int rows) {
    if (answer.isArray()) {
      return new Submission(results(answer, rows), Optional.empty());
    }
    Checks.that(answer.has("id"), "the response has neither results nor a waiting request");
    return new Submission(
        Collections.nCopies(rows, RowResult.of(RowResult.WAITING)),
        Optional.of(WaitingApproval.of(answer)));
  }

  List<RowResult> accounts(List<NewAccount> rows) {
    List<RowResult> results = sendAccounts(rows);
    return Outcomes.afterSubmission(() -> accountChains.told(rows, results));
  }

  private List<RowResult> sendAccounts(List<NewAccount> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    checkRows(rows.size());
    Delivery<JsonNode> answer = post(ACCOUNTS, TransferJson.accounts(rows));
    return Outcomes.afterSubmission(
        () ->
            LateCopies.ofRowsWithFreeIds(
                results(answer.response(), rows.size()), answer.followsLoss()));
  }

  List<RowResult> restrictions(List<String> ids) {
    if (ids.isEmpty()) {
      return List.of();
    }
    checkRows(ids.size());
    JsonNode answer = post(ACCOUNTS + "/restrictions", TransferJson.restrictions(ids)).response();
    return Outcomes.afterSubmission(() -> results(answer, ids.size()));
  }

  RepeatedChains<Transfer> chains(Function<List<Transfer>, List<RowResult>> send) {
    KnownIds known = KnownIds.ofTransfers(api, retries);
    return new RepeatedChains<>(
        Transfer::isLinked,
        rows -> known.areThere(rows.stream().map(row -> row.id().text()).toList()),
        send);
  }

  /** Resending the same bytes is safe because of the ids. */
  private Delivery<JsonNode> post(String path, byte[] body) {
    return retries.deliver(() -> api.post(path, body));
  }

  static void checkRows(int rows) {
    if (rows > LedgerClient.ROWS_MAX) {
      throw ProtocolError.ROWS_TOO_MANY.error(
          "A list has at most " + LedgerClient.ROWS_MAX + " rows; this one has " + rows + ".");
    }
  }

  private static List<RowResult> results(JsonNode answer, int rows) {
    Checks.equal(answer.size(), rows, "rows of the answer");
    List<RowResult> results = new ArrayList<>(rows);
    for (JsonNode row : answer) {
      // A caller would take a missing result for a refusal, and could pay again.
      Checks.that(row.hasNonNull("result"), "a row of the response has no result");
      results.add(RowResult.of(row));
    }
    return results;
  }
}

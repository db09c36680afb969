package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.account.chain.Chain;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.client.AccountNames;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.tables.TextTable;
import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Shows requests that wait for approvals, with all that an approver must know. */
public final class ApprovalView {
  /** Each costs a request. Only loads of files have more rows, and those have no rivals. */
  private static final int RIVAL_ROWS_MAX = 12;

  private final ApiClient api;
  private final AccountNames names;
  private final Ledgers ledgers;
  private final PolicyView policies;

  /**
   * Reads names of accounts and ledgers from a server. Keys without permission see ids and minor
   * units.
   */
  public ApprovalView(ApiClient api) {
    this.api = api;
    names = new AccountNames(api);
    ledgers = Ledgers.readIfSeen(api);
    policies = new PolicyView(ledgers);
  }

  /** Prints the waiting requests of several accounts. */
  public void accounts(JsonNode accounts, PrintWriter out) {
    boolean first = true;
    for (JsonNode one : accounts) {
      if (!first) {
        out.println();
      }
      first = false;
      out.println(Json.text(one, "account"));
      list(one.path("waiting"), out);
    }
  }

  /** Prints all waiting requests of an account, each with what will be signed. */
  public void list(JsonNode waiting, PrintWriter out) {
    policies.list(waiting).print(out);
    for (JsonNode one : waiting) {
      out.println();
      out.println(Json.text(one, "id") + ":");
      request(one, out);
    }
  }

  /** Prints past requests, each with its outcome and those who decided it. */
  public void history(JsonNode ended, PrintWriter out) {
    for (JsonNode one : ended) {
      String result = Json.text(one, "state").equals("refused") ? Json.text(one, "result") : "";
      out.println(
          (Json.text(one, "name", Json.text(one, "id"))
                  + ": "
                  + Json.text(one, "state")
                  + ' '
                  + result)
              .strip());
      content(one, out);
      out.println("requested at: " + Json.text(one, "opened_at"));
      for (JsonNode vote : one.path("approved")) {
        out.println(
            "approved by: " + person(vote, "key", "key_name") + ", at " + Json.text(vote, "at"));
      }
      if (one.has("declined_by")) {
        out.println(
            "declined by: "
                + person(one, "declined_by", "declined_by_name")
                + ", at "
                + Json.text(one, "declined_at"));
        out.println(
            "reason: "
                + TerminalText.of(
                    Json.text(one, "reason").isEmpty() ? "none given" : Json.text(one, "reason")));
      }
      out.println();
    }
  }

  /** A name is only a label, so the key stays beside it. */
  private static String person(JsonNode node, String keyField, String nameField) {
    String name = node.has(nameField) ? Json.text(node, nameField) + ", " : "";
    return name + "key " + Json.text(node, keyField);
  }

  /** Prints a waiting request. */
  public void request(JsonNode waiting, PrintWriter out) {
    if (waiting.has("legs") && isOvertaken(ApprovalStatement.of(waiting).subject())) {
      out.println("It is out of date: another step has taken its place. Decline it.");
    }
    content(waiting, out);
  }

  /** Rival chains share the id of one transfer, so the ledger takes only one of them. */
  private boolean isOvertaken(byte[] rows) {
    return IntStream.range(0, Math.min(RIVAL_ROWS_MAX, rows.length / TransferRequest.BYTES))
        .map(row -> row * TransferRequest.BYTES)
        .mapToObj(at -> new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at)))
        .anyMatch(this::isTaken);
  }

  private boolean isTaken(Id transfer) {
    try {
      api.get("/v1/transfers/" + transfer.toHex());
      return true;
    } catch (TallystickException notSeen) {
      return false;
    }
  }

  /**
   * Prints a program's evidence, then what an approval covers, followed by names and notes. These
   * are not signed, unless the transfer's {@code user_data_128} is the digest of its note.
   */
  private void content(JsonNode waiting, PrintWriter out) {
    ApprovalStatement statement = ApprovalStatement.of(waiting);
    byte[] rows = statement.isOfTransfers() ? statement.subject() : new byte[0];
    printEvidence(RequestNotes.evidence(waiting), out);
    subject(waiting).print(out);
    for (int at = 0; at < rows.length; at += TransferRequest.BYTES) {
      printTerms(rows, at, out);
    }
    if (waiting.has("requester")) {
      out.println(
          "requested by: "
              + Json.text(waiting, "requester")
              + ", "
              + person(waiting, "requester_key", "requester_name"));
    }
    printAnnotations(waiting, rows, 0, out);
    int at = 0;
    for (JsonNode leg : waiting.path("legs")) {
      if (!RequestNotes.isEvidence(leg, rows, at)) {
        printAnnotations(leg, rows, at, out);
      }
      at += TransferRequest.BYTES;
    }
  }

  /** Prints the signed terms of an escrow, or the document that a post references. */
  private void printTerms(byte[] rows, int at, PrintWriter out) {
    String row = "row " + (at / TransferRequest.BYTES + 1);
    String until = ", for " + Integer.toUnsignedString(TransferRequest.timeout(rows, at)) + " s";
    Id data =
        new Id(TransferRequest.userData128High(rows, at), TransferRequest.userData128Low(rows, at));
    if (Escrows.hasAgent(rows, at)) {
      out.println(row + ": escrow with the agent " + names.of(Escrows.agent(rows, at)) + until);
    } else if (Escrows.hasCondition(rows, at)) {
      out.println(
          row
              + ": escrow with the condition "
              + HexFormat.of().formatHex(Escrows.condition(rows, at).toBytes())
              + until);
    } else if (Chain.resolves(rows, at) && !Chain.debtor(rows, at).equals(Id.ZERO)) {
      String document = data.equals(Id.ZERO) ? "" : ", document or user_data_128 " + data.toHex();
      out.println(row + ": ends " + pending(rows, at) + document);
    }
  }

  private static void printAnnotations(JsonNode transfer, byte[] rows, int at, PrintWriter out) {
    if (transfer.has("name")) {
      out.println("name: " + Json.text(transfer, "name"));
    }
    if (transfer.has("note")) {
      String note = Json.text(transfer, "note");
      out.println(
          (RequestNotes.isSigned(note, rows, at) ? "note, signed by its digest: " : "note: ")
              + RequestNotes.text(note));
    }
  }

  /** The indent keeps a line from posing as a field. */
  static void printEvidence(List<String> lines, PrintWriter out) {
    if (!lines.isEmpty()) {
      out.println("for the approver, signed by its digest:");
      lines.forEach(line -> out.println("  " + line));
    }
  }

  /** The scope of an approval, decoded from the bytes to be signed. */
  private TextTable subject(JsonNode waiting) {
    ApprovalStatement statement = ApprovalStatement.of(waiting);
    names.learn(waiting);
    return statement.isOfPolicy() ? policy(waiting, statement) : transfers(statement);
  }

  private TextTable policy(JsonNode waiting, ApprovalStatement statement) {
    Optional<PresentPolicy> now = PresentPolicy.ask(api, statement.account(), names);
    LedgerInfo ledger = ledgers.ofAccount(statement.account().toHex());
    TextTable table = PolicyComparison.table(statement, now, ledger, names);
    if (waiting.has("proposed_by")) {
      table.row("proposed by", Json.text(waiting, "proposed_by"), "");
    }
    return table;
  }

  private TextTable transfers(ApprovalStatement statement) {
    TextTable table = TextTable.titled("from", "to", ">amount", "", ">code", "flags");
    byte[] rows = statement.subject();
    for (int at = 0; at < rows.length; at += TransferRequest.BYTES) {
      LedgerInfo ledger = ledgers.ofNumber(TransferRequest.ledger(rows, at));
      // A post or void may leave its accounts out; if it names them, the ledger compares them.
      Id debtor = Chain.debtor(rows, at);
      Id creditor = Chain.creditor(rows, at);
      table.row(
          debtor.equals(Id.ZERO) ? pending(rows, at) : names.of(debtor),
          creditor.equals(Id.ZERO) ? "" : names.of(creditor),
          ledger.amount(Long.toUnsignedString(TransferRequest.amount(rows, at))),
          ledger.code(),
          TransferRequest.code(rows, at),
          String.join(" ", TransferFlags.names(TransferRequest.flags(rows, at))));
    }
    return table;
  }

  private static String pending(byte[] rows, int at) {
    long high = TransferRequest.pendingIdHigh(rows, at);
    return "pending " + new Id(high, TransferRequest.pendingIdLow(rows, at)).toText();
  }

  public void answer(JsonNode answer, PrintWriter out) {
    policies.waiting(answer).print(out);
    JsonNode accounts = answer.path("accounts");
    if (accounts.isEmpty()) {
      return;
    }
    out.println();
    out.println("The chain settles once these accounts have their approvals:");
    TextTable table = TextTable.titled("account", ">approved", "expires");
    for (JsonNode one : accounts) {
      boolean asked = Json.text(one, "state").equals("waiting");
      table.row(
          Json.text(one, "account"),
          one.path("approved").asInt() + " of " + one.path("approvals_needed").asInt(),
          asked ? Json.text(one, "expires_at") : "not requested: submit the chain again");
    }
    table.print(out);
  }
}

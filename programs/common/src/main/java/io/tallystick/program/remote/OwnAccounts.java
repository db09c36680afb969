package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.Checks;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Pages;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.treasury.Quarantine;
import io.tallystick.protocol.AccountResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens, lists and restricts the accounts of all programs in the caller's scope. Thread-safe. */
final class OwnAccounts {
  private static final String PATH = "/v1/accounts";

  /** Card clearing's marks and states have one id each, which a closed account would use up. */
  private static final List<String> MARKS = List.of("mark", "marked");

  private final LedgerClient client;
  private final Restriction restriction;
  private volatile String owner;
  private volatile boolean areMarksOpen;

  /**
   * An account in the list.
   *
   * @param ledger a currency, or {@code OPS}
   */
  record Listed(String ledger, boolean hasHistory, boolean isClosed) {}

  OwnAccounts(LedgerClient client, Consumer<String> warnings) {
    this.client = client;
    this.restriction = new Restriction(client, warnings);
  }

  /**
   * The code of the participant that owns the caller's accounts; empty for operators and without
   * signed requests.
   *
   * @param account one of them
   */
  String owner(String account) {
    if (owner == null) {
      owner = Json.text(client.api().get(PATH + "/" + ApiClient.encode(account)), "owner");
    }
    return owner;
  }

  Map<String, Integer> scales(Set<String> ledgers) {
    declare(ledgers);
    return client.ledgers().stream()
        .filter(ledger -> ledgers.contains(ledger.code()))
        .collect(Collectors.toMap(LedgerInfo::code, LedgerInfo::scale));
  }

  void open(List<AccountDraft> accounts) {
    declare(accounts.stream().map(AccountDraft::ledger).collect(Collectors.toSet()));
    for (int from = 0; from < accounts.size(); from += Ledger.ROWS_MAX) {
      List<AccountDraft> part =
          accounts.subList(from, Math.min(accounts.size(), from + Ledger.ROWS_MAX));
      create(part.stream().map(OwnAccounts::account).toList());
    }
  }

  /** Requests only missing ledgers, since only an operator may declare them. */
  private void declare(Set<String> ledgers) {
    Set<String> missing = new HashSet<>(ledgers);
    client.ledgers().forEach(ledger -> missing.remove(ledger.code()));
    for (String ledger : missing) {
      if (ledger.equals(Ops.LEDGER)) {
        client.createLedger(new LedgerInfo(Ops.NUMBER, Ops.LEDGER, 0));
      } else {
        client.createLedger(ledger);
      }
    }
  }

  static NewAccount account(AccountDraft draft) {
    Checks.that(
        AccountKind.isOfProgram(draft.name(), draft.kind())
            || SharedAccounts.isQuarantine(draft.name())
            || CardholderAccounts.includes(draft.name()),
        "AccountKind lists every account that a program opens");
    return new NewAccount(
        draft.name(),
        draft.ledger(),
        draft.kind(),
        draft.flags().stream().map(AccountFlag::of).collect(Collectors.toSet()),
        UserData.NONE);
  }

  /** Opens restricted accounts, and restricts those that exist. */
  private void create(List<NewAccount> rows) {
    List<RowResult> restricted =
        client.createAccounts(rows.stream().map(NewAccount::asRestricted).toList());
    boolean hasOlder =
        restricted.stream()
            .anyMatch(
                row -> row.result().equals(AccountResult.EXISTS_WITH_DIFFERENT_FLAGS.wireName()));
    // Without the restriction the request compares the other flags.
    List<RowResult> results = hasOlder ? client.createAccounts(rows) : restricted;
    for (int row = 0; row < rows.size(); row++) {
      if (!results.get(row).isSettled()) {
        throw ProgramError.ACCOUNT_REFUSED.error(
            "the ledger refused the account %s: %s"
                .formatted(rows.get(row).id(), results.get(row).result()));
      }
    }
    if (hasOlder) {
      list();
    }
  }

  /** Restricts the accounts of an earlier release. Once that is done, it costs one request. */
  void restrictOlder() {
    if (client.account(Ops.CONTROL).filter(control -> !control.restricted()).isPresent()) {
      list();
    }
  }

  /** Fails with {@code account_closed} if a foreign hold has closed an account of the marks. */
  void requireOpen(List<Posting> rows) {
    if (areMarksOpen || rows.stream().noneMatch(row -> MARKS.contains(row.movement().credit()))) {
      return;
    }
    for (String name : MARKS) {
      if (client
          .account(name)
          .filter(account -> account.opened().flags().contains(AccountFlag.CLOSED))
          .isPresent()) {
        throw ProgramError.ACCOUNT_CLOSED.error(
            "an unauthorised hold has closed the account "
                + name
                + ": see ./tallystick cards posting check");
      }
    }
    areMarksOpen = true;
  }

  /** Reads the accounts by name, and restricts those that are not restricted yet. */
  Map<String, Listed> list() {
    Map<String, Listed> accounts = new HashMap<>();
    List<String> unrestricted = new ArrayList<>();
    forEachRow(
        row -> {
          String name = Json.text(row, "id");
          int code = row.path("code").asInt();
          boolean isOfProgram = AccountKind.isOfProgram(name, code);
          if (isOfProgram) {
            owner = Json.text(row, "owner");
            accounts.put(name, listed(row));
          }
          boolean isQuarantine =
              SharedAccounts.isQuarantine(name) && code == Quarantine.ACCOUNT_CODE;
          if ((isOfProgram || isQuarantine) && !row.path("restricted").asBoolean()) {
            unrestricted.add(name);
          }
        });
    restriction.restrict(unrestricted);
    areMarksOpen =
        MARKS.stream().map(accounts::get).noneMatch(one -> one != null && one.isClosed());
    return accounts;
  }

  private void forEachRow(Consumer<JsonNode> each) {
    JsonNode page = client.api().get(PATH + "?limit=" + Pages.PAGE_ROWS);
    if (Json.text(page, "cursor").isEmpty()) {
      page.path("accounts").forEach(each);
      return;
    }
    // An operator sees all accounts of the ledger, which may be millions.
    Stream.concat(
            Arrays.stream(AccountKind.values()).map(AccountKind::code),
            Stream.of(Quarantine.ACCOUNT_CODE))
        .distinct()
        .forEach(code -> Pages.forEach(client.api(), PATH + "?code=" + code, "accounts", each));
  }

  private static Listed listed(JsonNode row) {
    List<String> flags = Json.texts(row, "flags");
    return new Listed(
        Json.text(row, "ledger"),
        flags.contains(AccountFlag.HISTORY.wireName()),
        flags.contains(AccountFlag.CLOSED.wireName()));
  }
}

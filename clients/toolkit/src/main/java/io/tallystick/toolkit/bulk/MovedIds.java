package io.tallystick.toolkit.bulk;

import io.tallystick.client.KnownIds;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps internal ids ({@code 0x…}, as in an export) to the server and participant of this import. If
 * such an id does not exist there, the file came from another server or participant. Then its row
 * is new and gets a plain number as its id, as do the accounts imported with it.
 */
final class MovedIds {
  private final LedgerClient ledger;

  MovedIds(LedgerClient ledger) {
    this.ledger = ledger;
  }

  /**
   * The transfers with their ids on this server.
   *
   * @param scope the sender's scope; empty if unknown
   */
  List<Transfer> ofTransfers(List<Transfer> rows, Optional<String> scope) {
    // An operator's ids are plain numbers everywhere.
    if (!ledger.api().asksForParticipant()) {
      return rows;
    }
    Map<String, String> own =
        unknown(
            ledger.knownTransfers(),
            rows.stream().flatMap(row -> Stream.of(row.id().name(), row.pendingId().name())));
    if (!own.isEmpty() && scope.isPresent()) {
      // A hold that this list creates under its name keeps its internal id.
      rows.stream()
          .map(row -> row.id().text())
          .filter(id -> Id.form(id) != Id.Form.INTERNAL)
          .forEach(id -> own.remove(Id.parse(id, scope.get()).toHex()));
    }
    Map<String, String> accounts =
        numbers(
            rows.stream()
                .flatMap(
                    row ->
                        Stream.of(row.debitAccount(), row.creditAccount(), row.escrow().agent())));
    // Other participants' accounts are invisible here: only an existing plain number proves that
    // the account moved.
    keep(accounts, ledger.knownAccounts().areThere(List.copyOf(accounts.values())));
    return own.isEmpty() && accounts.isEmpty()
        ? rows
        : rows.stream().map(row -> renamed(row, own, accounts)).toList();
  }

  /**
   * The transfers with the plain numbers that an import has used for them here. An import that
   * ignored an export's names has booked its rows under these.
   */
  List<Transfer> underUsedNumbers(List<Transfer> rows, String scope) {
    List<String> numbers =
        rows.stream().map(row -> Id.parse(row.id().text(), scope).toDecimal()).toList();
    List<Boolean> used = ledger.knownTransfers().areUsed(numbers);
    return IntStream.range(0, rows.size())
        .mapToObj(
            i ->
                used.get(i)
                    ? rows.get(i).toBuilder(TransferId.of(numbers.get(i))).build()
                    : rows.get(i))
        .toList();
  }

  /** The accounts with their ids on this server. */
  List<NewAccount> ofAccounts(List<NewAccount> rows) {
    Map<String, String> own = unknown(ledger.knownAccounts(), rows.stream().map(NewAccount::id));
    return own.isEmpty() ? rows : rows.stream().map(row -> renamed(row, own)).toList();
  }

  private static Map<String, String> unknown(KnownIds known, Stream<String> ids) {
    Map<String, String> numbers = numbers(ids);
    keep(numbers, known.areUnknown(List.copyOf(numbers.keySet())));
    return numbers;
  }

  /** The internal ids among these, with their plain numbers. */
  private static Map<String, String> numbers(Stream<String> ids) {
    Map<String, String> numbers = new LinkedHashMap<>();
    ids.filter(Objects::nonNull)
        .filter(id -> id.startsWith("0x") && Id.form(id) == Id.Form.INTERNAL)
        .forEach(id -> numbers.computeIfAbsent(id, x -> Id.parse(x, Id.OPERATOR).toDecimal()));
    return numbers;
  }

  private static void keep(Map<String, String> numbers, List<Boolean> moved) {
    int at = 0;
    for (String id : List.copyOf(numbers.keySet())) {
      if (!moved.get(at++)) {
        numbers.remove(id);
      }
    }
  }

  private static Transfer renamed(
      Transfer row, Map<String, String> own, Map<String, String> accounts) {
    Transfer.Builder renamed =
        row.toBuilder(renamed(row.id(), own))
            .pendingId(renamed(row.pendingId(), own))
            .debit(accounts.getOrDefault(row.debitAccount(), row.debitAccount()))
            .credit(accounts.getOrDefault(row.creditAccount(), row.creditAccount()));
    String agent = accounts.get(row.escrow().agent());
    return (agent == null ? renamed : renamed.agent(agent)).build();
  }

  private static TransferId renamed(TransferId id, Map<String, String> numbers) {
    String number = id.name() == null ? null : numbers.get(id.name());
    return number == null ? id : TransferId.of(number);
  }

  private static NewAccount renamed(NewAccount row, Map<String, String> numbers) {
    return new NewAccount(
        numbers.getOrDefault(row.id(), row.id()),
        row.ledger(),
        row.code(),
        row.flags(),
        row.userData(),
        row.owner());
  }
}

package io.tallystick.toolkit.bulk;

import io.tallystick.client.AccountFlag;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Explains why an account that already exists is not the one in the file: both values. */
final class AccountDifference {
  /** Each explanation reads an account, so a file of other accounts would take hours. */
  private static final int EXPLAINED_MAX = 1_000;

  private final LedgerClient ledger;
  private int explained;

  AccountDifference(LedgerClient ledger) {
    this.ledger = ledger;
  }

  /** Such as {@code flags: history on the server, empty in the file}. */
  String of(NewAccount row) {
    if (explained == EXPLAINED_MAX) {
      return lookUp(row);
    }
    explained++;
    return ledger
        .account(row.id())
        .map(account -> text(account.opened(), row))
        .filter(text -> !text.isEmpty())
        .orElseGet(() -> lookUp(row));
  }

  private static String lookUp(NewAccount row) {
    return "see ./tallystick account show " + row.id();
  }

  static String text(NewAccount there, NewAccount here) {
    List<String> differences = new ArrayList<>();
    BiConsumer<String, Function<NewAccount, String>> field =
        (column, value) -> compare(column, value.apply(there), value.apply(here), differences);
    field.accept("currency", NewAccount::ledger);
    field.accept("code", one -> Integer.toString(one.code()));
    // The server accepts the old flags of an account that has been restricted since.
    if (!flags(there).equals(flags(here.asRestricted()))) {
      field.accept("flags", AccountDifference::flags);
    }
    field.accept("user_data_128", one -> one.userData().data128().toText());
    field.accept("user_data_64", one -> Long.toUnsignedString(one.userData().data64()));
    field.accept("user_data_32", one -> Integer.toUnsignedString(one.userData().data32()));
    return String.join("; ", differences);
  }

  private static void compare(String column, String there, String here, List<String> differences) {
    if (!there.equals(here)) {
      differences.add(
          column + ": " + shown(there) + " on the server, " + shown(here) + " in the file");
    }
  }

  private static String shown(String value) {
    return value.isEmpty() ? "empty" : value;
  }

  /** Without {@code linked}, which belongs to the request. */
  private static String flags(NewAccount account) {
    return account.flags().stream()
        .filter(flag -> flag != AccountFlag.LINKED)
        .sorted()
        .map(AccountFlag::wireName)
        .collect(Collectors.joining(" "));
  }
}

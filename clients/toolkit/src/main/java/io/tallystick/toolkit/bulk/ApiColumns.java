package io.tallystick.toolkit.bulk;

import io.tallystick.base.TallystickException;
import io.tallystick.tables.TableSummary;
import io.tallystick.toolkit.error.ToolkitError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Refuses columns that have the name of a field of the HTTP API, which the import reads under
 * another name. Skipping one would pay an escrow at once, or open an account with other terms for
 * good. Reading it is no safer: in other systems' files these names mean something else.
 */
final class ApiColumns {
  /** The import's column, by the API's field. */
  static final Map<String, String> OF_ACCOUNTS =
      Map.of(
          "restricted",
          AccountColumns.FLAGS + " with the flag restricted",
          "debits_must_not_exceed_credits",
          AccountColumns.FLAGS + " with that flag",
          "credits_must_not_exceed_debits",
          AccountColumns.FLAGS + " with that flag",
          "issue_account",
          AccountColumns.LEDGER_ISSUE_ACCOUNT,
          "registrar",
          AccountColumns.LEDGER_REGISTRAR,
          "scale",
          AccountColumns.LEDGER_SCALE);

  static final Map<String, String> OF_TRANSFERS =
      Map.of(
          "agent",
          TransferColumns.AGENT,
          "linked",
          TransferColumns.FLAGS + " with that flag",
          "post_pending_transfer",
          TransferColumns.FLAGS + " with that flag",
          "void_pending_transfer",
          TransferColumns.FLAGS + " with that flag",
          "condition",
          TransferColumns.CONDITION,
          "fulfilment",
          TransferColumns.FULFILMENT,
          "fulfillment",
          TransferColumns.FULFILMENT,
          "expires_at",
          TransferColumns.TIMEOUT + " in seconds");

  /** Has an effect only in private ledgers. Elsewhere it is usually a customer's name. */
  static final Map<String, String> OF_PRIVATE_LEDGERS = Map.of("owner", AccountColumns.OWNER);

  private ApiColumns() {}

  /**
   * The refusal of a file that has any of these fields.
   *
   * @return {@code columns_invalid} (INVALID); empty if it has none
   */
  static Optional<TallystickException> refusal(TableSummary file, Map<String, String> fields) {
    Map<String, String> instead =
        fields.entrySet().stream()
            .collect(Collectors.toMap(field -> folded(field.getKey()), Map.Entry::getValue));
    List<String> problems =
        file.unknownColumns().stream()
            .filter(name -> instead.containsKey(folded(name)))
            .map(name -> "instead of '" + name + "' it reads " + instead.get(folded(name)))
            .toList();
    if (problems.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ToolkitError.COLUMNS_INVALID.error(
            "line %d: the import would skip terms: %s. Correct the columns; rename one that means something else. No row of this file was sent."
                .formatted(file.headerLine(), String.join("; ", problems))));
  }

  /** As in all headers, only letters and digits count. */
  private static String folded(String name) {
    return name.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
  }
}

package io.tallystick.toolkit.bulk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the ledger of a currency. Rows of accounts declare a missing ledger by its ISO 4217 code.
 * Rows of transfers do not: without accounts nothing could settle there, and a ledger cannot be
 * removed.
 */
final class ImportLedgers implements LedgerSource {
  /** Maximum number of unknown currencies; a file with more does not contain transfers. */
  static final int UNKNOWN_MAX = 1_000;

  private final LedgerClient client;
  private final Ledgers ledgers;
  private final Consumer<String> note;
  private final Map<String, LedgerInfo> found = new HashMap<>();
  private final Map<String, String> unknown = new HashMap<>();
  private final List<String> declared = new ArrayList<>();

  /**
   * @param note receives a message for each declared ledger
   */
  ImportLedgers(LedgerClient client, Consumer<String> note) {
    this.client = client;
    this.ledgers = Ledgers.read(client.api());
    this.note = note;
  }

  /** Codes of the ledgers that this import declared. */
  List<String> declared() {
    return List.copyOf(declared);
  }

  @Override
  public LedgerInfo get(String currency) {
    return get(currency, () -> client.createLedger(currency));
  }

  /** The ledger with this code; declares it with the given number and scale if it is missing. */
  LedgerInfo get(LedgerInfo stated) {
    return get(stated.code(), () -> client.createLedger(stated));
  }

  private LedgerInfo get(String currency, Supplier<LedgerInfo> declaration) {
    LedgerInfo ledger = found.get(currency);
    if (ledger == null) {
      ledger = ledgers.find(currency).orElseGet(() -> declare(currency, declaration));
      found.put(currency, ledger);
    }
    return ledger;
  }

  /** Whether the server has this ledger, with a registrar. */
  boolean isPrivate(String currency) {
    return ledgers.find(currency).filter(ledger -> !ledger.registrar().isEmpty()).isPresent();
  }

  /** A source that never declares a ledger. */
  LedgerSource declaredOnly() {
    return currency -> {
      LedgerInfo ledger = found.get(currency);
      if (ledger == null) {
        ledger = ledgers.find(currency).orElseThrow(() -> undeclared(currency));
        found.put(currency, ledger);
      }
      return ledger;
    };
  }

  private static TallystickException undeclared(String currency) {
    return refused(
        currency,
        "this ledger is not declared: correct the row, or import accounts of that ledger first");
  }

  private LedgerInfo declare(String currency, Supplier<LedgerInfo> declaration) {
    String before = unknown.get(currency);
    if (before != null) {
      throw unknown(currency, before);
    }
    try {
      LedgerInfo ledger = declaration.get();
      ledgers.add(ledger);
      declared.add(ledger.code());
      note.accept(
          "declared ledger " + ledger.code() + " with " + ledger.scale() + " decimal places");
      return ledger;
    } catch (TallystickException e) {
      if (e.kind() == ErrorKind.FORBIDDEN) {
        throw e.withMessage(
            "Ledger %s does not exist, and this key may not create it. Correct the currency, or ask an operator. %s"
                .formatted(currency, e.getMessage()));
      }
      if (e.kind() != ErrorKind.INVALID && e.kind() != ErrorKind.UNPROCESSABLE) {
        throw e;
      }
      if (unknown.size() < UNKNOWN_MAX) {
        unknown.put(currency, e.getMessage());
      }
      throw unknown(currency, e.getMessage());
    }
  }

  private static TallystickException unknown(String currency, String why) {
    return refused(currency, "this ledger is not declared and cannot be: " + why);
  }

  private static TallystickException refused(String currency, String reason) {
    return ProtocolError.LEDGER_UNKNOWN.field(AccountColumns.CURRENCY, currency, reason);
  }
}

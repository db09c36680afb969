package io.tallystick.gatling.ledger;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds ledgers by their codes: currencies of ISO 4217, and those that the server has declared. */
public final class Ledgers {
  /**
   * @param number unsigned
   * @param scale decimal places
   */
  public record Ledger(int number, int scale) {}

  private final Supplier<Map<String, Ledger>> server;
  private final Map<String, Optional<Ledger>> found = new HashMap<>();

  /**
   * @param server reads the declared ledgers; called only for a code that is no currency
   */
  public Ledgers(Supplier<Map<String, Ledger>> server) {
    this.server = server;
  }

  /** Whether the code is one of ISO 4217, whose ledger a run creates if it is missing. */
  public static boolean isCurrency(String code) {
    return currency(code).isPresent();
  }

  public synchronized Optional<Ledger> find(String code) {
    return found.computeIfAbsent(
        code, wanted -> currency(code).or(() -> Optional.ofNullable(server.get().get(code))));
  }

  private static Optional<Ledger> currency(String code) {
    try {
      int number = java.util.Currency.getInstance(code).getNumericCode();
      return Optional.of(new Ledger(number, LedgerSetup.scale(code)));
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }
}

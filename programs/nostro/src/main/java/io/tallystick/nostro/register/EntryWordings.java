package io.tallystick.nostro.register;

import io.tallystick.nostro.event.entry.EntryBooked;
import io.tallystick.nostro.event.entry.EntryEvents;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.event.entry.EntryRepeated;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the parties and texts of one account's payments, which its register does not hold. Not
 * thread-safe.
 */
public final class EntryWordings {
  private final Map<Version, List<Wording>> known = new HashMap<>();

  private record Version(String key, int reports) {
    static Version of(BankPayment payment) {
      return new Version(payment.key(), payment.reports().size());
    }
  }

  /**
   * The wording of each report, by the payment's key. Payments of the previous call are not read
   * again.
   */
  public Map<String, List<Wording>> of(Register register, List<BankPayment> payments) {
    known.keySet().retainAll(payments.stream().map(Version::of).collect(Collectors.toSet()));
    List<BankPayment> missing =
        payments.stream().filter(one -> !known.containsKey(Version.of(one))).toList();
    Map<String, List<Wording>> read = new HashMap<>();
    missing.forEach(one -> read.put(one.key(), new ArrayList<>()));
    NostroAccount account = register.account();
    missing.stream()
        .mapToLong(BankPayment::bookedNs)
        .min()
        .ifPresent(
            firstNs ->
                account
                    .ledger()
                    .transfersOf(
                        account.bank(),
                        firstNs - 1,
                        register.atNs(),
                        row ->
                            note(row)
                                .filter(note -> read.containsKey(note.key()))
                                .ifPresent(note -> read.get(note.key()).add(note.wording()))));
    missing.forEach(one -> known.put(Version.of(one), read.get(one.key())));
    return payments.stream()
        .collect(Collectors.toMap(BankPayment::key, one -> known.get(Version.of(one))));
  }

  private static Optional<EntryNote> note(Settled row) {
    return EntryEvents.read(row, payer -> payer)
        .flatMap(
            event -> {
              if (event instanceof EntryBooked booked) {
                return Optional.of(booked.entry());
              }
              return event instanceof EntryRepeated repeated
                  ? Optional.of(repeated.entry())
                  : Optional.empty();
            });
  }
}

package io.tallystick.nostro.message;

import java.time.LocalDate;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes entries of the fields of MT messages. */
final class MtEntries {
  private MtEntries() {}

  /**
   * A line of a statement.
   *
   * @param fields its fields 86; some banks repeat the tag for each line of text
   * @param now decides the century of dates
   */
  static BankEntry ofLine(MtStatementLine line, List<String> fields, long amount, Year now) {
    String field = String.join("\n", fields);
    MtInformation information = MtInformation.of(field, line.paymentSide());
    Optional<String> uetr = MtInformation.uetr(field);
    List<String> identifiers = new ArrayList<>();
    line.ownerReference().ifPresent(identifiers::add);
    identifiers.addAll(information.identifiers());
    List<String> references = new ArrayList<>(identifiers);
    references.add(information.text());
    if (information.isFreeText() && field.indexOf('\n') >= 0) {
      // In free text, a line may also break within a reference.
      references.add(MtInformation.joined(field));
    }
    if (fields.size() > 1) {
      references.add(fields.get(fields.size() - 1));
    }
    line.bankReference().ifPresent(identifiers::add);
    uetr.ifPresent(identifiers::add);
    Optional<LocalDate> valueDate = MessageDates.swift(line.valueDate(), now);
    return new BankEntry(
        line.side(),
        amount,
        line.isBooked(),
        line.isReversal(),
        valueDate.flatMap(date -> line.entryDate().flatMap(day -> MessageDates.near(day, date))),
        valueDate,
        // Stored entries without a type are known by their position, not by this reference.
        line.hasType() ? line.bankReference().orElse("") : "",
        uetr.orElse(""),
        References.of(references),
        MtParty.completed(information.counterparty(), line, information.text()),
        text(information, field.isBlank() ? line.supplement().orElse("") : field),
        List.of(),
        References.of(identifiers),
        information.endToEndId().orElse(""),
        information.returnReason().or(() -> line.isReturn() ? Optional.of("") : Optional.empty()),
        line.supplement().orElse(""));
  }

  /**
   * The entry of an MT900 or MT910.
   *
   * @param uetr of the envelope
   */
  static BankEntry ofNotice(
      Map<String, String> fields,
      Optional<String> uetr,
      Side side,
      long amount,
      Optional<LocalDate> valueDate) {
    // Two slashes continue the previous line of field 72.
    String field = fields.getOrDefault("72", "").replace("\n//", "\n");
    MtInformation information = MtInformation.of(field, side);
    Optional<String> own = References.stated(fields.getOrDefault("20", "").strip());
    List<String> identifiers = new ArrayList<>(List.of(fields.getOrDefault("21", "")));
    uetr.ifPresent(identifiers::add);
    MtInformation.uetr(field).ifPresent(identifiers::add);
    identifiers.addAll(information.identifiers());
    List<String> references = new ArrayList<>(identifiers);
    references.add(information.text());
    own.ifPresent(identifiers::add);
    // The parties of a debit notice are the account's own side.
    Counterparty party = side == Side.CREDIT ? MtParty.ofNotice(fields) : Counterparty.UNKNOWN;
    return new BankEntry(
        side,
        amount,
        /* isBooked= */ true,
        /* isReversal= */ false,
        /* bookingDate= */ Optional.empty(),
        valueDate,
        own.orElse(""),
        /* uetr= */ "",
        References.of(references),
        payer(party, information, fields),
        text(information, field),
        List.of(),
        References.of(identifiers),
        information.endToEndId().orElse(""),
        information.returnReason(),
        /* supplement= */ "");
  }

  /** Without remittance text, the whole field may still tell an operator what the entry is. */
  private static String text(MtInformation information, String field) {
    return information.text().isEmpty() ? MtInformation.plain(field) : information.text();
  }

  /**
   * An ordering customer in field 72 stands for a missing field 50a. Even a doubtful one shows that
   * the institution did not pay for itself.
   */
  private static Counterparty payer(
      Counterparty party, MtInformation information, Map<String, String> fields) {
    Counterparty narrated = information.counterparty();
    boolean hasCustomer = fields.keySet().stream().anyMatch(tag -> tag.startsWith("50"));
    return hasCustomer || (narrated.equals(Counterparty.UNKNOWN) && !information.isPayerInDoubt())
        ? party
        : narrated.at(party.bic());
  }
}

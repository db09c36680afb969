package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Iso4217;
import io.tallystick.api.format.Iso4217.Currency;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a ledger. For ISO 4217 codes the number and usually the scale are known. Other
 * assets must supply both, and cannot use a number of ISO 4217.
 */
final class LedgerFormat extends RowFormat<LedgerFormat.Field> {
  enum Field {
    CODE,
    ID,
    SCALE,
    ISSUE_ACCOUNT,
    REGISTRAR
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  private String code;
  private long number;
  private int scale;
  private Id issueAccount;
  private String registrar;

  LedgerFormat() {
    super(BodyKind.LEDGERS, FIELDS);
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    switch (field) {
      case CODE -> {
        code = in.string("a ledger's code");
        LedgerField.checkCode(code, in);
      }
      case ID -> number = in.unsigned(LedgerField.NUMBER_MAX);
      case ISSUE_ACCOUNT -> issueAccount = issueAccount(in);
      case REGISTRAR -> registrar = ParticipantField.read(in);
      case SCALE -> scale = in.unsigned32();
    }
  }

  @Override
  void finish(RowInput in) {
    require(Field.CODE, in);
    boolean numberGiven = has(Field.ID);
    boolean scaleGiven = has(Field.SCALE);
    Optional<Currency> currency = Iso4217.ofCode(code);
    if (currency.isEmpty() && !(numberGiven && scaleGiven)) {
      throw in.missing(
          name(numberGiven ? Field.SCALE : Field.ID),
          code + " is not an ISO 4217 code, so id and scale are required");
    }
    if (!scaleGiven && currency.map(Currency::scale).isEmpty()) {
      throw in.missing(
          name(Field.SCALE),
          "ISO 4217 defines no decimal places for " + code + ", so scale is required");
    }
    if (numberGiven) {
      checkNumber(in, currency);
    }
    long finalNumber = numberGiven ? number : currency.get().number();
    int finalScale = scaleGiven ? scale : currency.get().scale();
    LedgerRequest.write(in.records(), in.at(), (int) finalNumber, code, finalScale);
    if (has(Field.ISSUE_ACCOUNT)) {
      LedgerRequest.issueAccount(in.records(), in.at(), issueAccount);
    }
    if (has(Field.REGISTRAR)) {
      LedgerRequest.registrar(in.records(), in.at(), registrar);
    }
    in.id(code);
  }

  /** In the record, zero means that the ledger is not issued. */
  private static Id issueAccount(RowInput in) throws IOException {
    Id account = in.reference();
    if (account.equals(Id.ZERO)) {
      throw in.refused(ProtocolError.ID_MALFORMED, "0", "must be the id of an account");
    }
    return account;
  }

  private void checkNumber(RowInput in, Optional<Currency> currency) {
    if (currency.isPresent() && currency.get().number() != number) {
      throw in.refused(
          ApiError.LEDGER_NUMBER_DIFFERS,
          name(Field.ID),
          Long.toString(number),
          "the ISO 4217 number of " + code + " is " + currency.get().number());
    }
    Optional<Currency> other = Iso4217.ofNumber(number);
    if (currency.isEmpty() && other.isPresent()) {
      throw in.refused(
          ApiError.LEDGER_NUMBER_RESERVED,
          name(Field.ID),
          Long.toString(number),
          "ISO 4217 assigns this number to " + other.get().code());
    }
  }
}

package io.tallystick.api.decode;

import io.tallystick.api.format.Iso4217;
import io.tallystick.api.format.Iso4217.Currency;
import io.tallystick.base.ErrorKind;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.Optional;

/**
 * The fields of a ledger. For ISO 4217 codes the number and usually the scale are known. Other
 * assets must supply both, and cannot use a number of ISO 4217.
 */
final class LedgerFormat implements RowFormat {
  private static final int CODE = 0;
  private static final int ID = 1;
  private static final int SCALE = 2;
  private static final int ISSUE_ACCOUNT = 3;
  private static final int REGISTRAR = 4;
  private static final String[] NAMES = {"code", "id", "scale", "issue_account", "registrar"};
  private static final long U32_MAX = 0xFFFF_FFFFL;

  private String code;
  private long number;
  private int scale;
  private Id issueAccount;
  private String registrar;

  @Override
  public BodyKind kind() {
    return BodyKind.LEDGERS;
  }

  @Override
  public String[] fieldNames() {
    return NAMES;
  }

  @Override
  public int field(String name) {
    return switch (name) {
      case "code" -> CODE;
      case "id" -> ID;
      case "scale" -> SCALE;
      case "issue_account" -> ISSUE_ACCOUNT;
      case "registrar" -> REGISTRAR;
      default -> NO_FIELD;
    };
  }

  @Override
  public void read(int field, RowInput in) throws IOException {
    switch (field) {
      case CODE -> {
        code = in.string("a ledger's code");
        if (!LedgerRequest.codeAcceptable(code)) {
          throw in.refused(
              "ledger_code_malformed", code, "a capital letter and up to 15 of A-Z 0-9 . _ -");
        }
      }
      case ID -> number = in.unsigned(LedgerField.NUMBER_MAX);
      case ISSUE_ACCOUNT -> issueAccount = issueAccount(in);
      case REGISTRAR -> registrar = ParticipantField.read(in);
      default -> scale = (int) in.unsigned(U32_MAX);
    }
  }

  @Override
  public void finish(RowInput in, long given) {
    if ((given & (1L << CODE)) == 0) {
      throw in.missing(NAMES[CODE]);
    }
    boolean numberGiven = (given & (1L << ID)) != 0;
    boolean scaleGiven = (given & (1L << SCALE)) != 0;
    Optional<Currency> currency = Iso4217.ofCode(code);
    if (currency.isEmpty() && !(numberGiven && scaleGiven)) {
      throw in.missing(
          NAMES[numberGiven ? SCALE : ID],
          code + " is not an ISO 4217 code, so id and scale are required");
    }
    if (!scaleGiven && currency.map(Currency::scale).isEmpty()) {
      throw in.missing(
          NAMES[SCALE],
          "ISO 4217 defines no decimal places for " + code + ", so scale is required");
    }
    if (numberGiven) {
      checkNumber(in, currency);
    }
    long finalNumber = numberGiven ? number : currency.get().number();
    int finalScale = scaleGiven ? scale : currency.get().scale();
    LedgerRequest.write(in.records(), in.at(), (int) finalNumber, code, finalScale);
    if ((given & (1L << ISSUE_ACCOUNT)) != 0) {
      LedgerRequest.issueAccount(in.records(), in.at(), issueAccount);
    }
    if ((given & (1L << REGISTRAR)) != 0) {
      LedgerRequest.registrar(in.records(), in.at(), registrar);
    }
    in.id(code);
  }

  /** In the record, zero means that the ledger is not issued. */
  private static Id issueAccount(RowInput in) throws IOException {
    Id account = in.reference();
    if (account.equals(Id.ZERO)) {
      throw in.refused("id_malformed", "0", "must be the id of an account");
    }
    return account;
  }

  private void checkNumber(RowInput in, Optional<Currency> currency) {
    if (currency.isPresent() && currency.get().number() != number) {
      throw in.refused(
          ErrorKind.UNPROCESSABLE,
          "ledger_number_differs",
          NAMES[ID],
          Long.toString(number),
          "the ISO 4217 number of " + code + " is " + currency.get().number());
    }
    Optional<Currency> other = Iso4217.ofNumber(number);
    if (currency.isEmpty() && other.isPresent()) {
      throw in.refused(
          ErrorKind.UNPROCESSABLE,
          "ledger_number_reserved",
          NAMES[ID],
          Long.toString(number),
          "ISO 4217 assigns this number to " + other.get().code());
    }
  }
}

package io.tallystick.toolkit.bulk;

import static io.tallystick.toolkit.bulk.AccountColumns.ACCOUNT;
import static io.tallystick.toolkit.bulk.AccountColumns.CODE;
import static io.tallystick.toolkit.bulk.AccountColumns.CURRENCY;
import static io.tallystick.toolkit.bulk.AccountColumns.FLAGS;
import static io.tallystick.toolkit.bulk.AccountColumns.LEDGER_ID;
import static io.tallystick.toolkit.bulk.AccountColumns.LEDGER_SCALE;
import static io.tallystick.toolkit.bulk.AccountColumns.USER_DATA_128;
import static io.tallystick.toolkit.bulk.AccountColumns.USER_DATA_32;
import static io.tallystick.toolkit.bulk.AccountColumns.USER_DATA_64;

import io.tallystick.base.TallystickException;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.ParticipantCode;
import io.tallystick.tables.Column;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.toolkit.bulk.HeldRows.Reason;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Accounts of a file. */
final class AccountRows implements RowKind<NewAccount> {
  private static final Reason REJECTED =
      new Reason(
          "rejected",
          "the row of this account was rejected; the transfer was not sent and its id is still"
              + " free: correct the accounts and import again");
  private static final Reason DIFFERS =
      new Reason(
          "differs",
          "this account exists with other values than in the file, so the transfer was not sent:"
              + " correct or remove the account's row, and import again with the same ids");
  private static final int UNSIGNED_16_MAX = 0xFFFF;
  private static final long UNSIGNED_32_MAX = 0xFFFF_FFFFL;

  private final LedgerClient ledger;
  private final ImportLedgers ledgers;
  private final int flagsLeftOut;
  private final Held held;
  private final HeldRows unclear = new HeldRows();
  private final AccountDifference difference;

  /**
   * @param unguarded whether to drop the flag {@code guarded}
   * @param held collects rejected accounts, since transfers that use them may have to wait
   */
  AccountRows(LedgerClient ledger, ImportLedgers ledgers, boolean unguarded, Held held) {
    this.ledger = ledger;
    this.ledgers = ledgers;
    this.flagsLeftOut = unguarded ? AccountFlags.GUARDED : 0;
    this.held = held;
    this.difference = new AccountDifference(ledger);
  }

  @Override
  public List<Column> columns() {
    return AccountColumns.READ;
  }

  @Override
  public Optional<TallystickException> skippedTerms(TableReader table) throws IOException {
    Optional<TallystickException> terms =
        ApiColumns.refusal(table.summary(), ApiColumns.OF_ACCOUNTS);
    if (terms.isPresent()) {
      return terms;
    }
    Optional<TallystickException> owner =
        ApiColumns.refusal(table.summary(), ApiColumns.OF_PRIVATE_LEDGERS);
    return owner.isPresent() && hasPrivateAccountWithoutOwner(table) ? owner : Optional.empty();
  }

  private boolean hasPrivateAccountWithoutOwner(TableReader table) throws IOException {
    Set<String> declaredPrivate = new HashSet<>();
    boolean isFound = false;
    for (Row row = table.next(); row != null && !isFound; row = table.next()) {
      try {
        String currency = row.text(CURRENCY);
        if (!row.text(AccountColumns.LEDGER_REGISTRAR).isEmpty()) {
          declaredPrivate.add(currency);
        }
        isFound =
            row.text(AccountColumns.OWNER).isEmpty()
                && (declaredPrivate.contains(currency) || ledgers.isPrivate(currency));
      } catch (TallystickException e) {
        if (e.field() == null) {
          throw e;
        }
        // The row is rejected, with its reason, when it is read.
      }
    }
    table.rewind();
    return isFound;
  }

  @Override
  public boolean linked(Row row) {
    return (flags(row) & AccountFlags.LINKED) != 0;
  }

  @Override
  public NewAccount read(Row row) {
    String account = idText(row.required(ACCOUNT));
    LedgerInfo info = ledger(row);
    row.required(CODE);
    return new NewAccount(
        account,
        info.code(),
        (int) RowFields.number(row, CODE, UNSIGNED_16_MAX),
        AccountFlag.of(flags(row)),
        new UserData(
            RowFields.unsigned128(row, USER_DATA_128),
            RowFields.unsigned64(row, USER_DATA_64),
            (int) RowFields.number(row, USER_DATA_32, UNSIGNED_32_MAX)),
        owner(row));
  }

  private static String owner(Row row) {
    String code = row.text(AccountColumns.OWNER);
    if (!code.isEmpty() && !ParticipantCode.acceptable(code)) {
      throw RowFields.invalid(AccountColumns.OWNER, code, "expected the code of a participant");
    }
    return code;
  }

  /** The text limit covers names of transfers only; names of accounts have their own. */
  @Override
  public int textBytes(NewAccount row) {
    return 0;
  }

  @Override
  public String idColumn() {
    return ACCOUNT;
  }

  @Override
  public void survey(TableReader table) throws IOException {
    AccountSurvey.of(table, unclear);
  }

  /**
   * Holds back the account's transfers: always if the file names the account ambiguously or
   * describes another one, such as another customer's or one with a limit; otherwise only if the
   * account is missing.
   */
  @Override
  public void rejected(SourceRow row, String result) {
    if (!Id.isWellFormed(row.id())) {
      return;
    }
    Id id = Id.parse(row.id(), Id.OPERATOR);
    if (result.startsWith(RowResult.EXISTS)) {
      held.accounts().hold(id, DIFFERS);
    } else {
      HeldRows waiting = unclear.reason(id) == null ? held.rejectedAccounts() : held.accounts();
      waiting.hold(id, REJECTED);
    }
  }

  @Override
  public String reason(NewAccount row, String result) {
    return result.startsWith(RowResult.EXISTS)
        ? result
            + ": The account already exists with different values ("
            + difference.of(row)
            + "). It was left unchanged, and its transfers are not sent."
        : RowKind.super.reason(row, result);
  }

  @Override
  public List<RowResult> send(List<NewAccount> rows) {
    return ledger.createAccounts(new MovedIds(ledger).ofAccounts(rows));
  }

  /** The ledger of the row, declared from the row's values if the server does not have it. */
  private LedgerInfo ledger(Row row) {
    String currency = row.required(CURRENCY);
    long number = RowFields.number(row, LEDGER_ID, UNSIGNED_32_MAX);
    String issueAccount = row.text(AccountColumns.LEDGER_ISSUE_ACCOUNT);
    String registrar = row.text(AccountColumns.LEDGER_REGISTRAR);
    if (number == 0 || row.text(LEDGER_SCALE).isEmpty()) {
      if (!issueAccount.isEmpty() || !registrar.isEmpty()) {
        // Otherwise the ledger would be declared without them, for good.
        throw RowFields.invalid(
            LEDGER_ID, "", "required with ledger_scale for an issued or private ledger");
      }
      return ledgers.get(currency);
    }
    int scale = (int) RowFields.number(row, LEDGER_SCALE, LedgerRequest.SCALE_MAX);
    return ledgers.get(new LedgerInfo((int) number, currency, scale, issueAccount, registrar));
  }

  /**
   * The id to send. An internal id from an export is sent as a number, which is equivalent for
   * everyone but participants.
   */
  private String idText(String text) {
    return RowFields.inField(
        ACCOUNT,
        () -> {
          Id id = Id.parseNew(text, Id.OPERATOR);
          unclear.check(id, ACCOUNT, text);
          boolean number = Id.form(text) == Id.Form.INTERNAL && !ledger.api().asksForParticipant();
          return number ? id.toDecimal() : text;
        });
  }

  private int flags(Row row) {
    return RowFields.flags(row, FLAGS, AccountFlags::of) & ~flagsLeftOut;
  }
}

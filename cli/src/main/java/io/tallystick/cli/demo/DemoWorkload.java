package io.tallystick.cli.demo;

import io.tallystick.client.BinaryResults;
import io.tallystick.client.NewAccount;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates the demonstration's accounts and transfers from the plan alone: a body has the same
 * bytes every time, so it can be resent. Pure.
 */
public final class DemoWorkload {
  /** The ledgers, by ISO 4217 code. */
  public static final List<String> LEDGERS = List.of("EUR", "USD");

  /** Code of all accounts and transfers. */
  public static final int CODE = 1;

  private static final int AMOUNT_MAX = 100_000;

  private final DemoPlan plan;
  private final int[] ledgerNumbers;
  private final long[] idHighs;
  private final long[] idLows;

  /**
   * @param ledgerNumbers numbers of {@link #LEDGERS}
   */
  public DemoWorkload(DemoPlan plan, int[] ledgerNumbers) {
    this.plan = plan;
    this.ledgerNumbers = ledgerNumbers.clone();
    this.idHighs = new long[plan.accounts()];
    this.idLows = new long[plan.accounts()];
    for (int i = 0; i < plan.accounts(); i++) {
      Id id = Id.ofName(Id.OPERATOR, accountName(i));
      idHighs[i] = id.high();
      idLows[i] = id.low();
    }
  }

  /** Name of an account, such as {@code demo:eur:17}; even numbers are in the first ledger. */
  public static String accountName(int account) {
    String code = LEDGERS.get(account % LEDGERS.size()).toLowerCase(Locale.ROOT);
    return "demo:" + code + ":" + (account / LEDGERS.size() + 1);
  }

  /** Accounts {@code from} (inclusive) to {@code to} (exclusive). */
  public static List<NewAccount> accounts(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(i -> NewAccount.of(accountName(i), LEDGERS.get(i % LEDGERS.size()), CODE))
        .toList();
  }

  /**
   * Writes a body's records.
   *
   * @param body from 0
   * @param records buffer for one body
   * @return number of rows
   */
  public int write(long body, byte[] records) {
    int rows = plan.rows(body);
    int ledger = (int) (body % LEDGERS.size());
    int accountsOfLedger = (plan.accounts() - ledger + 1) / LEDGERS.size();
    SplittableRandom random = new SplittableRandom(plan.run() + body);
    Arrays.fill(records, 0, rows * Body.RECORD_BYTES, (byte) 0);
    for (int row = 0; row < rows; row++) {
      int at = row * Body.RECORD_BYTES;
      int debit = random.nextInt(accountsOfLedger);
      int credit = (debit + 1 + random.nextInt(accountsOfLedger - 1)) % accountsOfLedger;
      int debitAccount = debit * LEDGERS.size() + ledger;
      int creditAccount = credit * LEDGERS.size() + ledger;
      TransferRequest.id(records, at, plan.run(), body * plan.bodyRows() + row + 1);
      TransferRequest.debitAccountId(records, at, idHighs[debitAccount], idLows[debitAccount]);
      TransferRequest.creditAccountId(records, at, idHighs[creditAccount], idLows[creditAccount]);
      TransferRequest.amount(records, at, 1 + random.nextInt(AMOUNT_MAX));
      TransferRequest.ledger(records, at, ledgerNumbers[ledger]);
      TransferRequest.code(records, at, CODE);
    }
    return rows;
  }

  /** Rows that did not settle. A resent body returns {@code exists}, which also means settled. */
  public static int countRefused(BinaryResults others) {
    int exists = TransferResult.EXISTS.number();
    return (int) IntStream.range(0, others.count()).filter(i -> others.result(i) != exists).count();
  }
}

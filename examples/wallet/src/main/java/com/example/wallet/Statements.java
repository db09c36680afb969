package com.example.wallet;

import io.tallystick.client.Change;
import io.tallystick.client.ChangeFeed;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.SettledTransfer;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Follows the change feed, and keeps customers' statements in the service's database. A change and
 * its cursor are stored in one transaction, so a restart neither skips nor repeats a line.
 */
@Service
class Statements {
  private final LedgerClient ledger;
  private final JdbcClient database;
  private final TransactionTemplate transaction;

  /**
   * @param amount in cents; negative for a debit
   */
  record Line(String transfer, String amount) {}

  Statements(LedgerClient ledger, JdbcClient database, TransactionTemplate transaction) {
    this.ledger = ledger;
    this.database = database;
    this.transaction = transaction;
  }

  /** After a failure, the next run continues at the stored cursor. */
  @Scheduled(cron = "${wallet.follow:* * * * * *}")
  void catchUp() {
    String cursor =
        database
            .sql("select cursor_after from feed_position")
            .query(String.class)
            .optional()
            .orElse(ChangeFeed.START);
    for (Change change : ledger.changes(cursor)) {
      transaction.executeWithoutResult(status -> store(change));
    }
  }

  List<Line> of(String customer) {
    return database
        .sql("select transfer, amount from statement_line where customer = ? order by timestamp_ns")
        .param(customer)
        .query(Line.class)
        .list();
  }

  private void store(Change change) {
    SettledTransfer settled = change.settled();
    long amount = settled.postedAmount();
    if (amount > 0) {
      Accounts.customerOf(settled.transfer().debitAccount())
          .ifPresent(customer -> add(customer, settled, -amount));
      Accounts.customerOf(settled.transfer().creditAccount())
          .ifPresent(customer -> add(customer, settled, amount));
    }
    database.sql("merge into feed_position key (id) values (1, ?)").param(change.cursor()).update();
  }

  private void add(String customer, SettledTransfer settled, long amount) {
    database
        .sql("insert into statement_line values (?, ?, ?, ?)")
        .params(customer, settled.timestampNs(), settled.transfer().id().text(), amount)
        .update();
  }
}

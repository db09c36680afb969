package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The settled nets that are to be paid out, but have no pay-out yet. They are the balance of the
 * account {@link Accounts#withheld}, so they wait for any length of time. The money itself stays on
 * the member's settlement account. Not thread-safe.
 */
public final class WithheldNets {
  private final Ledger ledger;
  private final Ids ids = new Ids();

  /**
   * What is withheld from a member in one currency.
   *
   * @param atNs when the balance was read
   */
  public record Account(String member, String currency, Balances balance, long atNs) {
    /** Minor units, above 0. */
    public long amount() {
      return balance.net();
    }
  }

  /** Minor units of one window's net. */
  record Part(int window, long amount) {}

  public WithheldNets(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The accounts of these members from which something is withheld. */
  public List<Account> of(Collection<Member> members) {
    long atNs = ledger.newestNs();
    Map<String, Balances> balances =
        ledger.balances(Member.accounts(members, Accounts::withheld), atNs);
    List<Account> accounts = new ArrayList<>();
    for (Member member : members) {
      for (String currency : member.currencies()) {
        Balances balance = balances.get(Accounts.withheld(member.code(), currency));
        if (balance.net() > 0) {
          accounts.add(new Account(member.code(), currency, balance, atNs));
        }
      }
    }
    return accounts;
  }

  /** The nets that make up a balance, oldest first. Debits have taken the older ones. */
  Deque<Part> parts(Account account) {
    String name = Accounts.withheld(account.member(), account.currency());
    Deque<Part> parts = new ArrayDeque<>();
    AtomicLong left = new AtomicLong(account.amount());
    ledger.history(
        name,
        0,
        row -> {
          if (row.timestampNs() <= account.atNs() && row.movement().credit().equals(name)) {
            long amount = Math.min(left.get(), row.movement().amount());
            parts.addFirst(new Part((int) row.data().data64(), amount));
            left.addAndGet(-amount);
          }
          return left.get() > 0;
        });
    return parts;
  }

  /** The row that withholds an amount of a window's net. Its reference makes the id. */
  Posting credit(Payment net, int window, String cause) {
    return Posting.of(
            ids.of(net.key(cause)),
            Code.NET_WITHHELD,
            in(net.member(), net.currency(), net.amount()))
        .with(new UserData(Id.ZERO, window, 0));
  }

  /** The row that ends the wait of an amount. Of all rows made from one balance, one settles. */
  Posting debit(String member, String currency, Balances read, long amount) {
    Id id = ids.of("net-released/" + member + '/' + currency + '/' + read.debitsPosted());
    return Posting.of(id, Code.NET_WITHHELD, in(member, currency, amount).back());
  }

  /** The rows by which a manual pay-out takes the place of what is withheld. */
  List<Posting> replacedBy(Payment manual) {
    String name = Accounts.withheld(manual.member(), manual.currency());
    Balances balance = ledger.balance(name);
    long amount = Math.min(balance.net(), manual.amount());
    return amount == 0
        ? List.of()
        : List.of(debit(manual.member(), manual.currency(), balance, amount));
  }

  private static Movement in(String member, String currency, long amount) {
    return new Movement(Accounts.MARKED, Accounts.withheld(member, currency), amount, Ops.LEDGER);
  }
}

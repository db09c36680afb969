package io.tallystick.fx.trades.bank;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.OwnBank;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.Funding;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** A desk's members and accounts, for its settlement banks. */
public abstract class FxMoney implements MemberMoney {
  private final Ledger ledger;
  private final BankBooks books;
  private final DeskTables tables;

  protected FxMoney(Ledger ledger, BankBooks books, DeskTables tables) {
    this.ledger = ledger;
    this.books = books;
    this.tables = tables;
  }

  protected DeskTables tables() {
    return tables;
  }

  @Override
  public Ledger ledger() {
    return ledger;
  }

  @Override
  public BankBooks books() {
    return books;
  }

  @Override
  public String program() {
    return "fx";
  }

  @Override
  public Collection<String> currencies(String member) {
    return tables.members().containsKey(member)
        ? new TreeSet<>(tables.instalments().keySet())
        : List.of();
  }

  @Override
  public Optional<String> ownBank() {
    return tables.ownBank().map(OwnBank::member);
  }

  @Override
  public List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs) {
    return Funding.recorded(this, Code.PAY_IN, nostro, fromNs, toNs);
  }

  @Override
  public Nostro.Use use(PayOut payOut) {
    return Nostro.Use.FX;
  }

  @Override
  public Movement approval() {
    return Ops.approval(Accounts.TURNED);
  }
}

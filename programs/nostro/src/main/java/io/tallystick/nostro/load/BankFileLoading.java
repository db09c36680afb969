package io.tallystick.nostro.load;

import io.tallystick.nostro.booking.FormerNames;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.message.BankFile;
import io.tallystick.nostro.message.BankMessages;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderAnswers;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.DisputeReserves;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.approval.ShownRows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Loads a bank's file. It is read and checked whole, so that an incorrect statement refuses it
 * before anything is booked. Loading a file again changes nothing, and completes an interrupted
 * load.
 */
public final class BankFileLoading {
  private final MemberMoney money;
  private final BankTables tables;
  private final ToIntFunction<String> scales;
  private final InstantSource clock;

  /**
   * @param scales decimal places of a currency
   */
  public BankFileLoading(
      MemberMoney money, BankTables tables, ToIntFunction<String> scales, InstantSource clock) {
    this.money = money;
    this.tables = tables;
    this.scales = scales;
    this.clock = clock;
  }

  public LoadedFile load(Path file) throws IOException {
    try {
      return book(file);
    } finally {
      OrderBook.of(money).release();
    }
  }

  /** Describes a file to its approver. Books nothing. */
  public ShownRows show(Path file) throws IOException {
    ShownRows rows = new ShownRows();
    // Both programs may use one ledger, and an approval is for one of them.
    rows.bind(money.program());
    read(file, new ShownMessages(tables, scales, rows));
    return rows;
  }

  private void read(Path file, BankMessages messages) throws IOException {
    Set<String> currencies =
        tables.nostros().stream().map(Nostro::currency).collect(Collectors.toSet());
    new BankFile(file, scales, currencies, Year.from(clock.instant().atZone(ZoneOffset.UTC)))
        .read(messages);
  }

  private LoadedFile book(Path file) throws IOException {
    FileContent content = new FileContent(tables);
    read(file, content);
    LoadedFile result = new LoadedFile();
    Set<Nostro> nostros = new LinkedHashSet<>(content.statements().keySet());
    nostros.addAll(content.notices().keySet());
    OrderAnswers orders = OrderBook.of(money).catchUp().answers();
    FormerNames names = new FormerNames(money, tables);
    Map<AccountLoading, Pagination> checked = new LinkedHashMap<>();
    for (Nostro nostro : nostros) {
      LocalDate today = LocalDate.ofInstant(clock.instant(), nostro.zone());
      int scale = scales.applyAsInt(nostro.currency());
      AccountLoading account =
          new AccountLoading(new NostroAccount(money, nostro), tables, today, scale, result);
      checked.put(
          account, account.check(content.statements().getOrDefault(nostro, List.of()), names));
    }
    checked.forEach(
        (account, pages) ->
            account.book(content.notices().getOrDefault(account.nostro(), List.of()), pages));
    content.answers().forEach(answer -> result.addAnswer(answer.apply(orders)));
    if (!result.alarms().isEmpty()) {
      DisputeReserves.update(money, tables);
    }
    if (result.entries().containsKey(Purpose.PAY_IN_TAKEN_BACK)) {
      result.owe(money.debts().of(tables.members()));
    }
    return result;
  }
}

package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The counterparties of a bank's own desk, and the day with each of them. */
final class CounterpartyPages implements ConsolePages.Section {
  private final OwnDay own;

  CounterpartyPages(OwnDay own) {
    this.own = own;
  }

  @Override
  public PageContent all() {
    return new PageContent("Counterparties", own.clock()).row(table(own.counterparties()));
  }

  Table<?> table(List<Member> banks) {
    Map<String, Long> tasks =
        own.tasks().stream()
            .collect(Collectors.groupingBy(BilateralTask::counterparty, Collectors.counting()));
    Map<String, Member> byId = banks.stream().collect(Collectors.toMap(Member::id, one -> one));
    return new Table<>("banks", "Counterparties", new OwnTables(own, byId::containsKey).risks())
        .text(
            "Bank",
            risk -> Links.bank(risk.counterparty()).over(byId.get(risk.counterparty()).name()))
        .number("Tasks", risk -> Cell.count(tasks.getOrDefault(risk.counterparty(), 0L)))
        .number("Exposure", risk -> OwnDay.money(risk.exposure()))
        .number("Limit", risk -> OwnDay.money(risk.limit()))
        .number("Overdue", risk -> OwnDay.unlessZero(risk.overdue()))
        .state("State", this::state);
  }

  private Cell state(SettlementRisk risk) {
    if (own.desk().settlements().of(risk.counterparty()).stop().isPresent()) {
      return Cell.badge("payments stopped", Tone.BAD);
    }
    if (risk.isOverdue()) {
      return Cell.badge("overdue", Tone.BAD);
    }
    if (!risk.missingRates().isEmpty()) {
      return Cell.badge("rate missing", Tone.WARN);
    }
    return risk.isAboveLimit()
        ? Cell.badge("above limit", Tone.BAD)
        : Cell.badge("within limit", Tone.GOOD);
  }

  @Override
  public PageContent one(String id) {
    Member bank = own.rules().tables().members().get(id);
    if (bank == null) {
      throw ConsolePage.notFound("bank " + id);
    }
    PageContent page = new PageContent(bank.name().isEmpty() ? id : bank.name(), own.clock());
    OwnTables tables = new OwnTables(own, id::equals);
    if (id.equals(own.bank().id())) {
      page.subtitle("Our own bank, " + bank.bic()).row(tables.cash());
    } else {
      List<SettlementRisk> risk = tables.risks();
      page.subtitle("Counterparty " + id + ", " + bank.bic())
          .state(state(risk.get(0)))
          .tasks(new OwnTasks(own).ofCounterparty(id))
          .row(tables.unconfirmed())
          .row(tables.nets())
          .row(OwnTables.exposure(risk), tables.overdue(tables.overdueReceipts()));
    }
    return page.row(own.folder().downloads().table(id, own.clock()));
  }
}

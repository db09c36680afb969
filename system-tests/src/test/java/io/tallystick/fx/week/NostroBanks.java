package io.tallystick.fx.week;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.simulator.ResolutionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Execute, cancel and return our orders. They know only our files. */
final class NostroBanks {
  /** By instruction id: our orders that stand, with the dates on which they are paid. */
  final Map<String, Payment> paid = new LinkedHashMap<>();

  private final Map<Currency, NostroAccount> accounts = new EnumMap<>(Currency.class);
  private final BackOffice office;
  private final Path scratch;

  NostroBanks(BackOffice office, Path scratch) {
    this.office = office;
    this.scratch = scratch;
    Stream.of(Currency.values()).forEach(one -> accounts.put(one, new NostroAccount(one)));
  }

  NostroAccount account(Currency currency) {
    return accounts.get(currency);
  }

  /** Acts on the new files, and returns whether it has answered one. */
  boolean collect(LocalDate day) throws IOException {
    boolean hasAnswered = false;
    for (String xml : office.collect("bank/out", "xml")) {
      if (xml.contains("camt.056")) {
        cancel(xml);
        hasAnswered = true;
      } else {
        execute(xml, day);
      }
    }
    return hasAnswered;
  }

  private void execute(String xml, LocalDate day) {
    Payment order = Payment.ofOrder(xml);
    Currency currency = order.currency();
    assertThat(xml).contains(currency.account(order.bank()), currency.agentBic);
    boolean isOpen =
        currency.isOpen(day)
            && LocalTime.ofInstant(office.now(), ZoneOffset.UTC).isBefore(currency.cutOff);
    LocalDate earliest = isOpen ? day : currency.dayAfter(day);
    Payment payment = order.date().isBefore(earliest) ? order.on(earliest) : order;
    String instruction = Swift.find(xml, "<InstrId>([^<]+)");
    assertThat(paid.put(instruction, payment)).as("an earlier order with this id").isNull();
    account(currency).book(payment.quoting(instruction));
    assertThat(account(currency).balanceOn(payment.date()))
        .as("the %s account after %s", currency, payment)
        .isNotNegative();
  }

  private void cancel(String recall) throws IOException {
    ResolutionFile answer =
        ResolutionFile.answering(Files.writeString(scratch.resolve("recall"), recall));
    assertThat(account(paid.remove(answer.instruction()).currency()).cancel(answer.instruction()))
        .isTrue();
    office.deliver(
        "bank/in",
        "xml",
        Files.readString(answer.write(scratch.resolve("A" + answer.caseId()), "CNCL", "")));
  }

  /** Returns one of a day's dollar orders to a bank, if there is any. */
  boolean returnOne(String bank, LocalDate day, long chargeCents) throws IOException {
    Optional<String> instruction =
        paid.keySet().stream()
            .filter(
                one -> {
                  Payment order = paid.get(one);
                  return order.bank().equals(bank)
                      && order.currency() == Currency.USD
                      && order.date().equals(day);
                })
            .findFirst();
    if (instruction.isPresent()) {
      long cents = -paid.remove(instruction.get()).amount() - chargeCents;
      account(Currency.USD).book(new Payment(bank, Currency.USD, day, cents, instruction.get()));
      office.deliver("bank/in", "xml", Swift.returnOf(instruction.get(), cents, day));
    }
    return instruction.isPresent();
  }
}

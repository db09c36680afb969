package io.tallystick.nostro.message;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;

/** Everything that the readers deliver for a file. */
final class Taken implements BankMessages {
  final List<Object> all = new ArrayList<>();
  final List<ReportHead> heads = new ArrayList<>();
  final List<BankEntry> entries = new ArrayList<>();
  final List<StatementBalances> balances = new ArrayList<>();
  final List<OrderStatus> statuses = new ArrayList<>();
  final List<OrderReturn> returns = new ArrayList<>();
  final List<RecallAnswer> resolutions = new ArrayList<>();

  static Taken from(Path file) throws IOException {
    Taken taken = new Taken();
    new BankFile(file, currency -> currency.equals("JPY") ? 0 : 2, Year.of(2026)).read(taken);
    return taken;
  }

  static Taken from(Path folder, byte[] bytes) throws IOException {
    Path file = folder.resolve("from-the-bank");
    Files.deleteIfExists(file);
    return from(Files.write(file, bytes));
  }

  static Taken from(Path folder, String text) throws IOException {
    return from(folder, text.getBytes(StandardCharsets.UTF_8));
  }

  private <T> void add(List<T> list, T value) {
    list.add(value);
    all.add(value);
  }

  @Override
  public void begin(ReportHead head) {
    add(heads, head);
  }

  @Override
  public void entry(BankEntry entry) {
    add(entries, entry);
  }

  @Override
  public void end(StatementBalances ended) {
    add(balances, ended);
  }

  @Override
  public void status(OrderStatus status) {
    add(statuses, status);
  }

  @Override
  public void returned(OrderReturn money) {
    add(returns, money);
  }

  @Override
  public void resolved(RecallAnswer answer) {
    add(resolutions, answer);
  }
}

package io.tallystick.fx.formats.fix;

import io.tallystick.base.tls.KeyStores;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.traffic.fix.BankSession;
import io.tallystick.traffic.fix.Deal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * {@code fx serve --fix} as a process, with a QuickFIX/J client for each of the banks B0, B1 and so
 * on.
 */
final class FixDesk implements AutoCloseable {
  final List<FixBank> banks = new ArrayList<>();

  private final Launcher launcher;
  private final Path folder;
  private final List<Path> certificates;
  private final int firstPort;
  private final int count;
  private Running server;

  /** Loads the tables. */
  FixDesk(Path folder, URI node, int count) throws IOException {
    this.launcher = Launcher.in(folder).at(node);
    this.folder = folder;
    this.count = count;
    this.certificates = FixBank.certificates(folder.resolve("tls"), count);
    this.firstPort = FreePorts.range(count);
    table("members", "member,name,aggregate_limit_usd", bank -> "B" + bank + ",,0");
    table(
        "fix-sessions",
        "member,comp_id,port,certificate,side_of,venue,multiplier",
        bank ->
            "B%d,BANK%d,%d,%s,base,BANK%2$d,1"
                .formatted(
                    bank, bank, firstPort + bank, certificates.get(bank + 1).resolve("tls.crt")));
    write(
        "rates",
        List.of(
            "currency,usd_rate,haircut_ppm,valid_from",
            "SGD,0.78,0,2026-01-01",
            "HKD,0.128,0,2026-01-01"));
    write(
        "currencies",
        List.of("currency,cut_off,zone,instalments", "SGD,23:59:59,UTC,1", "HKD,23:59:59,UTC,1"));
    write("matching", List.of("cut_off,zone", "23:59:59,UTC"));
    write("limits", List.of("member,currency,short_limit"));
    launcher.run("fx", "table", "import", "tables").ok();
  }

  private void table(String name, String header, IntFunction<String> row) throws IOException {
    write(name, Stream.concat(Stream.of(header), IntStream.range(0, count).mapToObj(row)).toList());
  }

  private void write(String name, List<String> lines) throws IOException {
    Files.write(Files.createDirectories(folder.resolve("tables")).resolve(name + ".csv"), lines);
  }

  /** Starts only the server. */
  void serve(Launcher with) {
    server = with.start("fx", "serve", "--fix", "--fix-tls", certificates.get(0));
    server.awaitOutput("port " + (firstPort + count - 1) + ": listening");
  }

  /** Starts a further server on a loopback address of its own, and returns at once. */
  Running serveOn(String address) {
    return launcher.start(
        "fx", "serve", "--fix", "--fix-tls", certificates.get(0), "--fix-address", address);
  }

  /** Starts the banks, each with the addresses of two servers. */
  void connectBanks(String first, String second) throws Exception {
    for (int bank = 0; bank < count; bank++) {
      Path own = certificates.get(bank + 1);
      Map<String, String> settings =
          Map.of(
              "DataDictionary",
              FixDictionary.write(own).toString(),
              "SocketConnectHost",
              first,
              "SocketConnectHost1",
              second,
              "SocketConnectPort1",
              Integer.toString(firstPort + bank),
              "HeartBtInt",
              "10");
      banks.add(new FixBank("BANK" + bank, firstPort + bank, own, settings));
    }
  }

  /** The session of a bank, for a client other than {@link #banks}. */
  BankSession.Address address(int bank) throws IOException, GeneralSecurityException {
    Path own = certificates.get(bank + 1);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key")),
        KeyStores.trusting(own.resolve("ca.crt")),
        null);
    return new BankSession.Address(
        new InetSocketAddress("127.0.0.1", firstPort + bank), tls, Deal.compId(bank), "TALLYSTICK");
  }

  /** Starts the server, and at the first call the banks. */
  void start(Launcher with) throws Exception {
    serve(with);
    while (banks.size() < count) {
      banks.add(
          new FixBank(
              "BANK" + banks.size(), firstPort + banks.size(), certificates.get(banks.size() + 1)));
    }
    banks.forEach(FixBank::awaitLogon);
  }

  Launcher launcher() {
    return launcher;
  }

  Running server() {
    return server;
  }

  /** One side of a trade between a bank with an even number, which buys, and the next bank. */
  static String report(String reference, int bank, long amount, LocalDate valueDate) {
    String date = valueDate.format(DateTimeFormatter.BASIC_ISO_DATE);
    return FixBank.report(reference, 1 + bank % 2, amount, "B" + (bank ^ 1))
        .replace("EUR", "SGD")
        .replace("USD", "HKD")
        .replace("75=20261110", "75=" + date)
        .replace("64=20261112", "64=" + date);
  }

  @Override
  public void close() {
    banks.forEach(FixBank::close);
    if (server != null) {
      server.close();
    }
  }
}

package io.tallystick.program.console;

import static io.tallystick.program.console.Exchanges.JSON;
import static io.tallystick.program.console.Exchanges.OK;
import static io.tallystick.program.console.Exchanges.refuse;
import static io.tallystick.program.console.Exchanges.send;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.tallystick.base.CommonError;
import io.tallystick.base.ConsoleFiles;
import io.tallystick.base.ConsoleFiles.PageFile;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.ConnectionChoice;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Reply;
import io.tallystick.program.console.action.ActionRuns;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.http.BoundedServer;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves a program's pages, their actions and their downloads to browsers. */
public final class ConsoleServer implements Closeable {
  /** Long enough for a download. */
  private static final Duration REQUEST_DEADLINE = Duration.ofMinutes(2);

  private static final int NOT_MODIFIED = 304;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final String DATA = "/data/";
  private static final String FILES = "/console/";
  private static final String DOWNLOADS = "/downloads/";
  private static final String ACTIONS = "/actions/";
  private static final String INDEX = "program.html";

  private final ConsoleAddress address;
  private final ProgramConsole program;

  /** Only finds a node for the requests that are forwarded, so it starts no threads. */
  private final LedgerClient nodes;

  private final ReaderAccess access;

  /** By which the pages mark the server's own requests; empty if it signs none. */
  private final String serverKey;

  private final BoundedServer server;
  private final ExecutorService reading =
      Executors.newSingleThreadExecutor(new DaemonThreads("console-pages"));
  private final LedgerBand band;
  private final PageReader reader;
  private final ActionRuns actions;
  private final ConsoleFiles files = new ConsoleFiles();

  /** Settings for the script; the path is null if readers sign nothing. */
  private record Contents(String title, String ledger, String signedPath, List<Entry> pages) {}

  private record Entry(String name, String title) {}

  private record Rights(boolean maySubmit, boolean mayApprove, String serverKey) {}

  private ConsoleServer(
      ConsoleAddress address,
      ProgramConsole program,
      ClientOptions ledger,
      Consumer<ActionRuns.Ended> log) {
    this.address = address;
    this.program = program;
    this.nodes = LedgerClient.connect(ledger);
    this.access = new ReaderAccess(ledger, nodes.api());
    this.serverKey = ledger.signer().map(signer -> KeyIds.text(signer.key().id())).orElse("");
    address.requireSafe(access.isSigned());
    this.server = bind(address);
    this.band = new LedgerBand(nodes.api());
    this.reader = new PageReader(options(ledger.urls()), reading, band::ledgerResponds);
    this.actions =
        new ActionRuns(program.commands(), ledger, log.andThen(ended -> reader.forget()));
  }

  /**
   * Starts a server.
   *
   * @param ledger the program's connection to the ledger; readers need a key of the same
   *     participant
   * @param log receives each action that has ended
   * @throws TallystickException {@code port_in_use} (UNAVAILABLE), {@code console_exposed}
   *     (INVALID)
   */
  public static ConsoleServer start(
      ConsoleAddress address,
      ProgramConsole program,
      ClientOptions ledger,
      Consumer<ActionRuns.Ended> log) {
    ConsoleServer console = new ConsoleServer(address, program, ledger, log);
    console.server.start(console::handle, REQUEST_DEADLINE);
    return console;
  }

  /** For requests that carry a reader's signature or none. */
  private static BoundedServer bind(ConsoleAddress address) {
    try {
      return new BoundedServer(address.socket(), address.tls());
    } catch (IOException e) {
      throw CommonError.PORT_IN_USE.error(
          "cannot listen on " + address.url(address.socket().getPort()).getAuthority(), e);
    }
  }

  /** Options for commands that use the same ledger. */
  private static List<String> options(List<URI> urls) {
    String text = urls.stream().map(URI::toString).collect(Collectors.joining(","));
    return text.equals(ConnectionChoice.DEFAULT_URL) ? List.of() : List.of("--url", text);
  }

  private Contents contents() {
    List<Entry> pages =
        program.pages().get().stream().map(page -> new Entry(page.name(), page.title())).toList();
    String ledger = nodes.api().base() + FILES;
    return new Contents(program.title(), ledger, access.signedPath().orElse(null), pages);
  }

  public String title() {
    return program.title();
  }

  public URI url() {
    return address.url(server.port());
  }

  /**
   * Once a response has begun, a refusal throws, and the server drops the connection. Closing the
   * exchange instead would make a truncated download look complete.
   */
  private void handle(HttpExchange exchange) throws IOException {
    try {
      address.checkHost(exchange.getRequestHeaders(), server.port(), access.isSigned());
      switch (exchange.getRequestMethod()) {
        case "GET", "HEAD" -> get(exchange);
        case "POST" -> post(exchange);
        default ->
            refuse(
                exchange,
                METHOD_NOT_ALLOWED,
                ProgramError.METHOD_NOT_ALLOWED.code(),
                "Use GET or POST.");
      }
    } catch (TallystickException e) {
      refuse(exchange, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      refuse(exchange, 500, ProgramError.INTERNAL_ERROR.code(), e.toString());
    }
    exchange.close();
  }

  private void get(HttpExchange exchange) throws IOException, InterruptedException {
    String path = exchange.getRequestURI().getRawPath();
    if (path.equals("/") || path.equals(FILES)) {
      file(exchange, INDEX);
    } else if (path.equals(LedgerBand.PATH)) {
      String json = band.json().orElseThrow(LedgerRequests::unreachable);
      send(exchange, OK, JSON, json.getBytes(StandardCharsets.UTF_8));
    } else if (path.startsWith(FILES)) {
      file(exchange, path.substring(FILES.length()));
    } else if (path.equals(DATA)) {
      send(exchange, OK, contents());
    } else if (path.startsWith(DATA)) {
      Address wanted = addressAfter(DATA, exchange);
      ConsolePage page = page(wanted);
      access.check(exchange.getRequestHeaders()::getFirst);
      send(exchange, OK, JSON, reader.read(page, wanted));
    } else if (path.equals(ACTIONS)) {
      send(exchange, OK, rights(access.check(exchange.getRequestHeaders()::getFirst)));
    } else if (path.startsWith(DOWNLOADS)) {
      download(exchange);
    } else if (path.startsWith(ApprovalForwarding.PREFIX)) {
      forward(exchange, Optional.empty());
    } else {
      throw ConsolePage.notFound("such page");
    }
  }

  private Rights rights(Optional<String> key) {
    return new Rights(
        access.hasRole(key, Roles.SUBMIT), access.hasRole(key, Roles.APPROVE), serverKey);
  }

  private void post(HttpExchange exchange) throws IOException, InterruptedException {
    String path = exchange.getRequestURI().getRawPath();
    if (!path.equals(EventTexts.PATH)
        && !path.startsWith(ACTIONS)
        && !path.startsWith(ApprovalForwarding.PREFIX)) {
      refuse(
          exchange,
          METHOD_NOT_ALLOWED,
          ProgramError.METHOD_NOT_ALLOWED.code(),
          "This path is read-only.");
      return;
    }
    address.checkOrigin(exchange.getRequestHeaders());
    if (path.equals(ACTIONS)) {
      startAction(exchange);
    } else if (path.equals(EventTexts.PATH)) {
      access.check(exchange.getRequestHeaders()::getFirst);
      JsonNode transfers = Exchanges.json(exchange, EventTexts.BODY_BYTES_MAX).path("transfers");
      send(exchange, OK, Map.of("events", new EventTexts(program.events()).of(transfers)));
    } else if (path.startsWith(ACTIONS)) {
      send(exchange, OK, actions.poll(path.substring(ACTIONS.length()), Exchanges.json(exchange)));
    } else {
      forward(exchange, Optional.of(Exchanges.body(exchange)));
    }
  }

  private void startAction(HttpExchange exchange) throws IOException, InterruptedException {
    Optional<String> key = access.check(exchange.getRequestHeaders()::getFirst);
    JsonNode request = Exchanges.json(exchange);
    Address shown = Address.parse(request.path("page").asText());
    ConsolePage page = page(shown);
    String run = actions.start(key, request, () -> reader.offers(page, shown));
    send(exchange, OK, Map.of("run", run));
  }

  private static Address addressAfter(String prefix, HttpExchange exchange) {
    URI uri = exchange.getRequestURI();
    // Text that may be a card number comes in a header, since proxies log URLs.
    String withheld = exchange.getRequestHeaders().getFirst("Tallystick-Query");
    String query = '?' + (withheld == null ? Objects.toString(uri.getRawQuery(), "") : withheld);
    return Address.parse(uri.getRawPath().substring(prefix.length()) + query);
  }

  private ConsolePage page(Address wanted) {
    return program.pages().get().stream()
        .filter(page -> page.name().equals(wanted.page()))
        .findFirst()
        .orElseThrow(() -> ConsolePage.notFound("such page"));
  }

  private void download(HttpExchange exchange) throws IOException, InterruptedException {
    access.check(exchange.getRequestHeaders()::getFirst);
    Address wanted = addressAfter(DOWNLOADS, exchange);
    try (MemberFile file = program.downloads().open(wanted.page(), wanted.id())) {
      exchange.getResponseHeaders().set("Content-Disposition", "attachment");
      if (wanted.id().endsWith(".csv")) {
        Exchanges.sendForSpreadsheet(exchange, file.read());
      } else {
        send(exchange, OK, Exchanges.BYTES, file.read(), file.version().bytes());
      }
    }
  }

  private void forward(HttpExchange exchange, Optional<byte[]> body) throws IOException {
    Reply response =
        access
            .forwarding(exchange.getRequestHeaders()::getFirst)
            .send(exchange.getRequestURI(), exchange.getRequestHeaders(), body);
    send(exchange, response.status(), JSON, response.body());
  }

  private void file(HttpExchange exchange, String name) throws IOException {
    PageFile file = files.find(name).orElseThrow(() -> ConsolePage.notFound("file " + name));
    exchange.getResponseHeaders().set("ETag", file.tag());
    if (file.tag().equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
      exchange.sendResponseHeaders(NOT_MODIFIED, -1);
    } else {
      send(exchange, OK, file.type() + "; charset=utf-8", file.bytes());
    }
  }

  @Override
  public void close() {
    server.close();
    actions.close();
    reading.shutdownNow();
  }
}

package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.base.ConsoleFiles;
import io.tallystick.base.ConsoleFiles.PageFile;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.ConnectionChoice;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Serves a program's pages to browsers on this machine. It is read-only, and only accepts loopback
 * host names, so that other sites' pages cannot access it.
 */
public final class ConsoleServer implements AutoCloseable {
  private static final int THREADS = 16;
  private static final int OK = 200;
  private static final int NOT_MODIFIED = 304;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final String DATA = "/data/";
  private static final String FILES = "/console/";
  private static final String INDEX = "program.html";
  private static final String JSON = "application/json";

  private final HttpServer server;
  private final String title;
  private final ExecutorService connections;
  private final ExecutorService reading;
  private final ReaderAccess access;
  private final Map<String, ConsolePage> pages = new LinkedHashMap<>();
  private final PageReader reader;
  private final LedgerBand band;
  private final ConsoleFiles files = new ConsoleFiles();
  private final byte[] contents;

  private ConsoleServer(
      HttpServer server, String title, List<ConsolePage> all, ClientOptions ledger) {
    this.server = server;
    this.title = title;
    this.access = ReaderAccess.of(ledger);
    this.connections = Executors.newFixedThreadPool(THREADS, new DaemonThreads("console"));
    this.reading = Executors.newSingleThreadExecutor(new DaemonThreads("console-pages"));
    this.band = new LedgerBand(ledger);
    this.reader = new PageReader(options(ledger.url()), reading, band::ledgerResponds);
    all.forEach(page -> pages.put(page.name(), page));
    this.contents = contents(all, ledger.url());
  }

  /**
   * Starts a server.
   *
   * @param port 0 for any free one
   * @param title the program's name
   * @param pages the first one is the home page
   * @param ledger the program's connection to the ledger; readers need a key of the same
   *     participant
   * @throws TallystickException {@code port_in_use} (UNAVAILABLE)
   */
  public static ConsoleServer start(
      int port, String title, List<ConsolePage> pages, ClientOptions ledger) {
    HttpServer http;
    try {
      http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE, "port_in_use", "cannot listen on 127.0.0.1:" + port, e);
    }
    ConsoleServer server = new ConsoleServer(http, title, pages, ledger);
    http.createContext("/", server::handle);
    http.setExecutor(server.connections);
    http.start();
    return server;
  }

  /** Options for commands that use the same ledger. */
  private static List<String> options(URI ledger) {
    return ledger.toString().equals(ConnectionChoice.DEFAULT_URL)
        ? List.of()
        : List.of("--url", ledger.toString());
  }

  /** Settings for the script. */
  private byte[] contents(List<ConsolePage> all, URI ledger) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("title", title);
    json.put("ledger", ledger + FILES);
    json.put("signed_path", access.signedPath().orElse(null));
    ArrayNode list = json.putArray("pages");
    all.forEach(page -> list.addObject().put("name", page.name()).put("title", page.title()));
    return json.toString().getBytes(StandardCharsets.UTF_8);
  }

  public String title() {
    return title;
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        answer(exchange);
      } catch (TallystickException e) {
        refuse(exchange, status(e.kind()), e.code(), e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (IOException ledgerAway) {
        refuse(exchange, 503, "ledger_unreachable", "The ledger does not respond.");
      } catch (RuntimeException e) {
        refuse(exchange, 500, "internal_error", e.toString());
      }
    }
  }

  private void answer(HttpExchange exchange) throws IOException, InterruptedException {
    int port = server.getAddress().getPort();
    String host = exchange.getRequestHeaders().getFirst("Host");
    if (host == null || !Set.of("127.0.0.1:" + port, "localhost:" + port).contains(host)) {
      throw refusal(ErrorKind.FORBIDDEN, "host_refused", "Open " + url());
    }
    if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
      refuse(exchange, METHOD_NOT_ALLOWED, "method_not_allowed", "These pages are read-only.");
      return;
    }
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/") || path.equals(FILES)) {
      file(exchange, INDEX);
    } else if (path.equals(LedgerBand.PATH)) {
      String json = band.json().orElseThrow(() -> new IOException("no response"));
      send(exchange, OK, JSON, json.getBytes(StandardCharsets.UTF_8));
    } else if (path.startsWith(FILES)) {
      file(exchange, path.substring(FILES.length()));
    } else if (path.equals(DATA)) {
      send(exchange, OK, JSON, contents);
    } else if (path.startsWith(DATA)) {
      page(exchange);
    } else {
      throw ConsolePage.notFound("such page");
    }
  }

  private void page(HttpExchange exchange) throws IOException, InterruptedException {
    URI uri = exchange.getRequestURI();
    String query = uri.getRawQuery() == null ? "" : '?' + uri.getRawQuery();
    Address address = Address.parse(uri.getRawPath().substring(DATA.length()) + query);
    ConsolePage page = pages.get(address.page());
    if (page == null) {
      throw ConsolePage.notFound("such page");
    }
    access.check(exchange.getRequestHeaders()::getFirst);
    send(exchange, OK, JSON, reader.read(page, address));
  }

  private void file(HttpExchange exchange, String name) throws IOException {
    PageFile file =
        files
            .find(name)
            .orElseThrow(() -> refusal(ErrorKind.NOT_FOUND, "path_unknown", "No file " + name));
    exchange.getResponseHeaders().set("ETag", file.tag());
    if (file.tag().equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
      exchange.sendResponseHeaders(NOT_MODIFIED, -1);
    } else {
      send(exchange, OK, file.type() + "; charset=utf-8", file.bytes());
    }
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    Headers fields = exchange.getResponseHeaders();
    ConsoleFiles.HEADERS.forEach(fields::set);
    fields.set("Content-Type", type);
    boolean headOnly = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, headOnly ? -1 : body.length);
    if (!headOnly) {
      exchange.getResponseBody().write(body);
    }
  }

  private static void refuse(HttpExchange exchange, int status, String code, String detail)
      throws IOException {
    ObjectNode problem =
        JsonNodeFactory.instance.objectNode().put("code", code).put("detail", detail);
    send(exchange, status, JSON, problem.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static TallystickException refusal(ErrorKind kind, String code, String detail) {
    return TallystickException.of(kind, code, detail);
  }

  private static int status(ErrorKind kind) {
    return switch (kind) {
      case UNAUTHENTICATED -> 401;
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case INVALID -> 400;
      case UNAVAILABLE, OUTCOME_UNKNOWN, TOO_MANY -> 503;
      default -> 500;
    };
  }

  @Override
  public void close() {
    server.stop(0);
    connections.shutdownNow();
    reading.shutdownNow();
  }
}

package io.tallystick.e2e.proofs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import io.tallystick.transparency.witness.Witness;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** A witness that can disappear, return with its state, respond late, and refuse. */
final class TestWitness implements AutoCloseable {
  private final NoteKey key =
      NoteKey.create("witness.example", SignatureType.COSIGNATURE_ED25519, new SecureRandom());
  private final Map<String, SignedNote> signed = new ConcurrentHashMap<>();
  private final int port;
  private volatile Executor executor = Runnable::run;
  private volatile Witness witness;
  private volatile Witness.Answer fixedAdd;
  private volatile Witness.Answer fixedGet;
  private volatile long seconds = 1_800_000_000L;
  private HttpServer server;

  TestWitness(int port) throws IOException {
    this.port = port;
    comeBack();
  }

  void trust(List<VerifierKey> log) {
    witness =
        new Witness(
            log,
            List.of(key),
            new Witness.State() {
              @Override
              public Optional<SignedNote> newest(String origin) {
                return Optional.ofNullable(signed.get(origin));
              }

              @Override
              public void store(String origin, SignedNote checkpoint) {
                signed.put(origin, checkpoint);
              }
            },
            () -> seconds);
  }

  /** The policy with this witness and its URL. */
  String policy() {
    return "witness w " + key.verifier() + " http://127.0.0.1:" + port + "\nquorum w\n";
  }

  VerifierKey verifier() {
    return key.verifier();
  }

  /** Replaces its answers to new checkpoints and to GET; null restores the real one. */
  void answerWith(Witness.Answer toAdd, Witness.Answer toGet) {
    fixedGet = toGet;
    fixedAdd = toAdd;
  }

  /** Sets the time that its signatures state, in seconds since 1970. */
  void signAt(long newSeconds) {
    seconds = newSeconds;
  }

  /** Sets the executor for its responses. */
  void answerIn(Executor newExecutor) {
    executor = newExecutor;
  }

  void comeBack() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.setExecutor(work -> executor.execute(work));
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String path = exchange.getRequestURI().getPath();
      boolean adds = path.equals("/add-checkpoint");
      Witness.Answer answer = adds ? fixedAdd : fixedGet;
      if (answer == null) {
        answer = adds ? witness.add(body) : witness.get(path);
      }
      byte[] text = answer.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", answer.type());
      exchange.sendResponseHeaders(answer.status(), text.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(text);
      }
    }
  }

  void goAway() {
    server.stop(0);
  }

  @Override
  public void close() {
    goAway();
  }
}

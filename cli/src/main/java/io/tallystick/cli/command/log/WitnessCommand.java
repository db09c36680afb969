package io.tallystick.cli.command.log;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.cli.error.CommandError;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.receipt.WitnessFiles;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.VerifierKey;
import io.tallystick.transparency.witness.Witness;
import io.tallystick.transparency.witness.Witness.Answer;
import io.tallystick.transparency.witness.WitnessPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code log witness}. */
@Command(
    description = {
      "Witness a log: cosign each checkpoint that extends the previous one.",
      "For regulators, members and competitors. Runs until it is stopped."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick log witness \\",
      "      --log-key \"$(curl -s localhost:8080/log/keys | head -1)\" \\",
      "      --name witness.example.com --witness-key witness.key \\",
      "      --listen 127.0.0.1:7380"
    })
public final class WitnessCommand extends ConsoleCommand {
  /** Fits a checkpoint with sixteen large signatures and a full proof. */
  private static final int BODY_BYTES_MAX = 1 << 17;

  private static final int TOO_LARGE = 413;
  private static final int METHOD_NOT_ALLOWED = 405;

  /** Reads the value of {@code --algorithm}. */
  static final class Algorithm implements ITypeConverter<SignatureType> {
    @Override
    public SignatureType convert(String name) {
      return switch (name.toLowerCase(Locale.ROOT)) {
        case "ed25519" -> SignatureType.COSIGNATURE_ED25519;
        case "ml-dsa-44" -> SignatureType.COSIGNATURE_ML_DSA_44;
        default -> throw new TypeConversionException(name + " is neither ed25519 nor ml-dsa-44");
      };
    }
  }

  @Option(
      names = "--log-key",
      required = true,
      paramLabel = "VKEY",
      description = "A key of the log, as listed at /log/keys. Repeatable.")
  List<String> logKeys;

  @Option(
      names = "--witness-key",
      required = true,
      paramLabel = "FILE",
      description = "The witness's own key; created if the file does not exist.")
  Path key;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name for a new key, such as witness.example.com.")
  String name;

  @Option(
      names = "--algorithm",
      converter = Algorithm.class,
      paramLabel = "NAME",
      description =
          "For a new key: ml-dsa-44 (default), which resists quantum computers, or ed25519, which"
              + " browsers can verify.")
  SignatureType algorithm;

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Address on which logs reach the witness.")
  String listen;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "data/witness",
      description = "Folder for the newest checkpoint of each log (default: ${DEFAULT-VALUE}).")
  Path folder;

  @Override
  public Integer call() throws IOException, InterruptedException {
    WitnessFiles files = new WitnessFiles(folder);
    NoteKey own = files.key(key, name, Optional.ofNullable(algorithm));
    List<VerifierKey> logs = logKeys.stream().map(VerifierKey::parse).toList();
    // Damaged state stops the start, where the witness's operator sees it.
    logs.forEach(log -> files.newest(log.name()));
    Witness witness = new Witness(logs, List.of(own), files, () -> Instant.now().getEpochSecond());
    HttpServer server = HttpServer.create(address(), 0);
    server.createContext("/", exchange -> answer(exchange, witness));
    server.start();
    out().println("witness key: " + own.verifier());
    out().println("Signs checkpoints at http://" + listen + WitnessPaths.ADD);
    out().flush();
    new CountDownLatch(1).await();
    return ExitCode.DONE;
  }

  private InetSocketAddress address() {
    int colon = listen.lastIndexOf(':');
    try {
      return new InetSocketAddress(
          listen.substring(0, Math.max(0, colon)), Integer.parseInt(listen.substring(colon + 1)));
    } catch (IllegalArgumentException e) {
      throw CommandError.LISTEN_MALFORMED.error(
          "--listen " + listen + ": must be a host and port, such as 127.0.0.1:7380", e);
    }
  }

  private static void answer(HttpExchange exchange, Witness witness) throws IOException {
    try (exchange) {
      Answer answer;
      String path = exchange.getRequestURI().getPath();
      if (!path.startsWith(WitnessPaths.ADD)) {
        answer = witness.get(exchange.getRequestMethod().equals("GET") ? path : "");
      } else if (exchange.getRequestMethod().equals("POST")) {
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        answer =
            body.length > BODY_BYTES_MAX
                ? new Answer(TOO_LARGE, "text/plain", "at most 128 KiB\n")
                : witness.add(body);
      } else {
        answer = new Answer(METHOD_NOT_ALLOWED, "text/plain", "POST a checkpoint\n");
      }
      byte[] text = answer.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", answer.type());
      exchange.sendResponseHeaders(answer.status(), text.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(text);
      }
    }
  }
}

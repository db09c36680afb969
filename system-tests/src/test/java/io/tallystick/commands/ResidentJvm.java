package io.tallystick.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tallystick.cards.app.cli.CardsMain;
import io.tallystick.cli.Main;
import io.tallystick.fx.app.cli.FxMain;
import io.tallystick.options.Invocation;
import io.tallystick.queue.cli.QueueMain;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Runs the short commands of transcripts, which would each spend over a second starting a JVM. It
 * has the working folder and the class path that the launcher gave to the first of them, so a
 * command that lacks a jar fails here too. {@code src/test/java-home/bin/resident} is its client.
 *
 * <p>Each field of the protocol ends with a NUL. A request is the secret, the main class, the
 * number of arguments, the arguments, the variables as {@code NAME=VALUE}, and an empty field. Each
 * field of the response begins with its kind: {@code 1} for standard output, {@code 2} for standard
 * error, and last {@code x} for the exit code.
 */
final class ResidentJvm {
  private static final int INTERNAL_ERROR = 12;

  private ResidentJvm() {}

  /** Arguments: the file for its port and secret, and the id of the process that it ends with. */
  public static void main(String[] arguments) throws IOException {
    ProcessHandle owner = ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow();
    owner.onExit().thenRun(() -> Runtime.getRuntime().halt(0));
    String secret = UUID.randomUUID().toString();
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
      Path unfinished = Path.of(arguments[0] + ".unfinished");
      Files.writeString(unfinished, server.getLocalPort() + " " + secret + "\n");
      Files.move(unfinished, Path.of(arguments[0]), StandardCopyOption.ATOMIC_MOVE);
      while (true) {
        Socket client = server.accept();
        new Thread(() -> serve(client, secret), "command").start();
      }
    }
  }

  private static void serve(Socket client, String secret) {
    try (client) {
      client.setTcpNoDelay(true);
      InputStream request = new BufferedInputStream(client.getInputStream());
      if (field(request).equals(secret)) {
        OutputStream response = client.getOutputStream();
        send(response, 'x', Integer.toString(run(request, response)));
      }
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  private static int run(InputStream request, OutputStream response) throws IOException {
    String main = field(request);
    String[] words = new String[Integer.parseInt(field(request))];
    for (int i = 0; i < words.length; i++) {
      words[i] = field(request);
    }
    Map<String, String> environment = environment(request);
    try (PrintWriter out = writer(response, '1');
        PrintWriter err = writer(response, '2')) {
      Invocation invocation =
          new Invocation(out, err, environment, Path.of(""), InstantSource.system());
      try {
        return dispatch(main, invocation, words);
      } catch (RuntimeException | Error problem) {
        problem.printStackTrace(err);
        return INTERNAL_ERROR;
      }
    }
  }

  /** By name, because only one of these classes has to be on the class path. */
  private static int dispatch(String main, Invocation invocation, String[] words) {
    return switch (main.substring(main.lastIndexOf('.') + 1)) {
      case "Main" -> Main.run(invocation, words);
      case "CardsMain" -> CardsMain.run(invocation, words);
      case "FxMain" -> FxMain.run(invocation, words);
      case "QueueMain" -> QueueMain.run(invocation, words);
      default -> throw new IllegalArgumentException("unknown main class " + main);
    };
  }

  private static Map<String, String> environment(InputStream request) throws IOException {
    Map<String, String> variables = new HashMap<>();
    for (String one = field(request); !one.isEmpty(); one = field(request)) {
      int equals = one.indexOf('=');
      variables.put(one.substring(0, equals), one.substring(equals + 1));
    }
    return variables;
  }

  private static String field(InputStream request) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int next = request.read(); next != 0; next = request.read()) {
      if (next < 0) {
        throw new EOFException("the request is incomplete");
      }
      bytes.write(next);
    }
    return bytes.toString(UTF_8);
  }

  private static void send(OutputStream response, char kind, String text) throws IOException {
    synchronized (response) {
      response.write((kind + text + '\0').getBytes(UTF_8));
    }
  }

  private static PrintWriter writer(OutputStream response, char kind) {
    return new PrintWriter(new Fields(response, kind), true);
  }

  /** Sends a field at each flush, which never splits a surrogate pair. */
  private static final class Fields extends Writer {
    private final OutputStream response;
    private final char kind;
    private final StringBuilder text = new StringBuilder();

    Fields(OutputStream response, char kind) {
      this.response = response;
      this.kind = kind;
    }

    @Override
    public void write(char[] characters, int offset, int length) {
      text.append(characters, offset, length);
    }

    @Override
    public void flush() throws IOException {
      if (!text.isEmpty()) {
        send(response, kind, text.toString());
        text.setLength(0);
      }
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}

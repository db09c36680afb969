package io.tallystick.options;

import io.tallystick.client.ClientConfig;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.ConnectionChoice;
import io.tallystick.client.KeyOwner;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.tls.ClientTls;
import io.tallystick.options.error.CommandLineError;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code --url}, {@code --key}, {@code --participant}, {@code --certificate} and {@code --tls}: the
 * server to use, and the credentials for it. {@link ClientConfig} supplies the defaults. Each
 * command line adds further options in a subclass.
 */
public class ConnectionOption {
  private static final List<String> PATH_VARIABLES =
      List.of(
          ClientConfig.FILE_VARIABLE, "TALLYSTICK_KEY", "TALLYSTICK_CERTIFICATE", "TALLYSTICK_TLS");

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "URL of the server, or several nodes separated by commas (default: environment variable"
              + " TALLYSTICK_URL, else "
              + ConnectionChoice.DEFAULT_URL
              + ").")
  private String url;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key that signs the requests (default: environment variable TALLYSTICK_KEY;"
              + " without a key requests are not signed).")
  private Path key;

  @Option(
      names = "--participant",
      paramLabel = "CODE",
      description =
          "The participant that owns the key (default: environment variable"
              + " TALLYSTICK_PARTICIPANT).")
  private String participant;

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description =
          "Certificate for the key, presented over https instead of signing (default: environment"
              + " variable TALLYSTICK_CERTIFICATE).")
  private Path certificate;

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "Folder for https: ca.crt contains the trusted CA; tls.crt and tls.key, if present, are"
              + " the client certificate (default: environment variable TALLYSTICK_TLS, else the"
              + " JDK's own CAs).")
  private Path tls;

  /** The command that these options belong to. */
  @Spec(Spec.Target.MIXEE)
  protected CommandSpec spec;

  /** Whether the command line sets the server. */
  public final boolean hasUrl() {
    return url != null;
  }

  /** The participant from the command line or the configuration. */
  public final Optional<String> participant() {
    return participant == null ? config().get("participant") : Optional.of(participant);
  }

  /**
   * The matching client options, which can be extended.
   *
   * @throws ParameterException if the options contradict each other
   */
  public final ClientOptions client() throws IOException {
    return clientAt(url);
  }

  /**
   * Refuses a key of another participant than the one on the command line. A default is not
   * checked, since {@code --key} alone overrides it.
   */
  public final void checkKeyOwner(LedgerClient connected, ClientOptions options) {
    Optional<String> other =
        participant == null
            ? Optional.empty()
            : new KeyOwner(connected.api(), options).ifNotNamed();
    if (other.isPresent()) {
      throw CommandLineError.PARTICIPANT_DIFFERS.error(
          "The key belongs to %s, but --participant is %s. Correct --key or --participant."
              .formatted(other.get(), participant));
    }
  }

  /** See {@link ClientTls#certificates}; empty without TLS files. */
  public final List<X509Certificate> certificates() {
    ConnectionChoice choice = choice(url);
    return ClientTls.certificates(choice.tls(), choice.certificate());
  }

  private ConnectionChoice choice(String server) {
    return ConnectionChoice.of(new ConnectionChoice.Typed(server, key, certificate, tls), config());
  }

  /** The key from the command line or the configuration. */
  public final Optional<Path> keyFile() {
    return Optional.ofNullable(key).or(() -> config().get("key").map(Path::of));
  }

  protected final Invocation invocation() {
    return Invocation.of(spec);
  }

  private ClientConfig config() {
    Invocation invocation = invocation();
    Map<String, String> environment = new HashMap<>(invocation.environment());
    for (String name : PATH_VARIABLES) {
      environment.computeIfPresent(
          name, (same, path) -> path.isBlank() ? path : invocation.path(path.strip()).toString());
    }
    return ClientConfig.load(environment);
  }

  /** Options with these credentials for another server. */
  public final ClientOptions clientAt(String server) throws IOException {
    try {
      return choice(server).options(ClientTls::of).participant(participant().orElse(""));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}

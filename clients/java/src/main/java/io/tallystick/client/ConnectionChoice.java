package io.tallystick.client;

import io.tallystick.protocol.key.KeyFile;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The server and credentials of a command, from its options and, for missing ones, from {@link
 * ClientConfig}.
 *
 * @param key private key; signs requests unless a certificate is used
 * @param certificate replaces signatures; requires https
 * @param tls folder with the trusted CAs; empty for the JDK's own
 * @param otherUrls further nodes of the same ledger
 */
public record ConnectionChoice(
    URI url,
    Optional<Path> key,
    Optional<Path> certificate,
    Optional<Path> tls,
    List<URI> otherUrls) {
  /** The default server. */
  public static final String DEFAULT_URL = "http://127.0.0.1:8080";

  /** A command's options; null if not given. */
  public record Typed(String url, Path key, Path certificate, Path tls) {}

  /** Reads the files of TLS. */
  @FunctionalInterface
  public interface TlsFiles {
    /**
     * Creates a context that trusts the CAs in a folder.
     *
     * @param certificate presented with its key; empty for the one in the folder
     */
    SSLContext read(Optional<Path> folder, Optional<Path> certificate, Optional<Path> key);
  }

  /**
   * Resolves the options.
   *
   * @throws IllegalArgumentException if the options contradict each other
   */
  public static ConnectionChoice of(Typed typed, ClientConfig config) {
    String text = typed.url == null ? config.get("url").orElse(DEFAULT_URL) : typed.url;
    List<URI> urls = ClientOptions.split(text).stream().map(ConnectionChoice::url).toList();
    Optional<Path> key = file(typed.key, config, "key");
    boolean shows =
        key.isPresent() && urls.stream().allMatch(url -> url.getScheme().equals("https"));
    if (typed.certificate != null && !shows) {
      throw new IllegalArgumentException(
          "--certificate requires its --key and a --url that starts with https");
    }
    // Plain HTTP has no certificates, so those requests are signed.
    return new ConnectionChoice(
        urls.get(0),
        key,
        shows ? file(typed.certificate, config, "certificate") : Optional.empty(),
        file(typed.tls, config, "tls").map(folder -> folder.toAbsolutePath().normalize()),
        urls.subList(1, urls.size()));
  }

  private static Optional<Path> file(Path typed, ClientConfig config, String name) {
    return typed == null ? config.get(name).map(Path::of) : Optional.of(typed);
  }

  private static URI url(String text) {
    try {
      URI url = new URI(ClientOptions.withoutFinalSlash(text));
      boolean http = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      if (http && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(noUrl(text), e);
    }
    throw new IllegalArgumentException(noUrl(text));
  }

  private static String noUrl(String text) {
    return "--url is no URL such as " + DEFAULT_URL + ": " + text;
  }

  /**
   * Reads the files.
   *
   * @throws io.tallystick.base.TallystickException INVALID, such as {@code key_file_exposed}
   */
  public ClientOptions options(TlsFiles files) throws IOException {
    ClientOptions options =
        ClientOptions.of(Stream.concat(Stream.of(url), otherUrls.stream()).toList());
    if (certificate.isPresent()) {
      KeyFile.read(key.orElseThrow());
      return options.byCertificate(files.read(tls, certificate, key));
    }
    if (key.isPresent()) {
      options = options.signedBy(key.get());
    }
    return tls.isEmpty()
        ? options
        : options.over(files.read(tls, Optional.empty(), Optional.empty()));
  }
}

package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionChoiceTest {
  private static final String HTTPS = "https://bank:8443";

  @TempDir Path folder;

  private static Path path(String text) {
    return text == null ? null : Path.of(text);
  }

  private ConnectionChoice choice(
      String url, String key, String certificate, String tls, Map<String, String> environment) {
    return ConnectionChoice.of(
        new ConnectionChoice.Typed(url, path(key), path(certificate), path(tls)),
        ClientConfig.load(environment::get, folder));
  }

  @Test
  void whatIsNotTypedIsLookedForInTheConfiguration() {
    Map<String, String> environment =
        Map.of("TALLYSTICK_URL", HTTPS + "/", "TALLYSTICK_KEY", "/k", "TALLYSTICK_TLS", "/a/../t");
    ConnectionChoice found = choice(null, null, null, null, environment);
    assertThat(found.url()).hasToString(HTTPS);
    assertThat(found.key()).contains(Path.of("/k"));
    assertThat(found.tls()).contains(Path.of("/t"));
    assertThat(choice("http://a:1", "/l", null, null, environment).key()).contains(Path.of("/l"));
    assertThat(choice(null, null, null, null, Map.of()).url())
        .hasToString(ConnectionChoice.DEFAULT_URL);
  }

  @ParameterizedTest(name = "{0} with the key {1}: shown {2}")
  @CsvSource({"https://a:1, /k, true", "http://a:1, /k, false", "https://a:1, , false"})
  void aCertificateIsShownOverHttpsWithItsKeyAlone(String url, String key, boolean shown) {
    assertThat(choice(url, key, null, null, Map.of("TALLYSTICK_CERTIFICATE", "/c")).certificate())
        .isEqualTo(shown ? Optional.of(Path.of("/c")) : Optional.empty());
    if (!shown) {
      assertThatThrownBy(() -> choice(url, key, "/c", null, Map.of()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("--certificate requires its --key");
    }
  }

  @ParameterizedTest
  @CsvSource({"bank", "ftp://bank", "http://", "'http://a b'"})
  void whatIsNoUrlIsRefused(String url) {
    assertThatThrownBy(() -> choice(url, null, null, null, Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("--url is no URL such as http://127.0.0.1:8080: " + url);
  }

  @Test
  void aCertificateStandsInForSignatures() throws IOException, NoSuchAlgorithmException {
    Path key = folder.resolve("k.pem");
    KeyFile.write(key, SigningKey.generate());
    SSLContext context = SSLContext.getDefault();
    List<Optional<Path>> read = new ArrayList<>();
    ConnectionChoice.TlsFiles files =
        (trust, certificate, itsKey) -> {
          read.addAll(List.of(trust, certificate, itsKey));
          return context;
        };
    ClientOptions signs = choice(HTTPS, key.toString(), null, null, Map.of()).options(files);
    assertThat(signs.signer()).isPresent();
    assertThat(signs.tls()).isEmpty();
    assertThat(read).isEmpty();
    ClientOptions shows = choice(HTTPS, key.toString(), "/c", "/t", Map.of()).options(files);
    assertThat(shows.signer()).isEmpty();
    assertThat(shows.certificateSpeaks()).isTrue();
    assertThat(shows.tls()).contains(context);
    assertThat(read)
        .containsExactly(Optional.of(Path.of("/t")), Optional.of(Path.of("/c")), Optional.of(key));
  }

  @Test
  void eachOptionChangesAlone() throws NoSuchAlgorithmException {
    BiConsumer<Exception, Long> none = (failure, pauseMs) -> {};
    ClientOptions all =
        ClientOptions.of(HTTPS)
            .byCertificate(SSLContext.getDefault())
            .onRetry(none::accept)
            .inFlight(3)
            .retryFor(Duration.ofSeconds(2))
            .answerWithin(Duration.ofSeconds(1))
            .participant("bank-a");
    assertThat(all.certificateSpeaks()).isTrue();
    ClientOptions signed = all.signedBy(SigningKey.generate());
    assertThat(signed.certificateSpeaks()).isFalse();
    assertThat(signed)
        .usingRecursiveComparison()
        .ignoringFields("signer", "certificateSpeaks")
        .isEqualTo(all);
    assertThat(List.of(all.bodiesInFlight(), all.retryFor().toSeconds(), all.participant()))
        .hasToString("[3, 2, bank-a]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http://a:1/,http://b:2   | [http://a:1, http://b:2]",
        "http://a:1, https://b/c/ | [http://a:1, https://b/c]",
        "http://a:1/b,c           | [http://a:1/b,c]"
      })
  void commasSeparateUrls(String text, String urls) throws IOException {
    ConnectionChoice found = choice(null, null, null, null, Map.of("TALLYSTICK_URL", text));
    assertThat(found.options((ca, certificate, key) -> null).urls()).hasToString(urls);
  }
}

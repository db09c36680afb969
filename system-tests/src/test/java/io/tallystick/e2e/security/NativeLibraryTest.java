package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SignedClient;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
class NativeLibraryTest {
  /** The provider then searches the system's folders, where it finds no library. */
  private static final String NOT_LOADABLE =
      " -Dcom.amazon.corretto.crypto.provider.useExternalLib=true";

  @Test
  void aNodeVerifiesSignaturesWithoutIt(@TempDir Path folder) throws Exception {
    SigningKey key = SigningKey.generate();
    KeyFile.write(folder.resolve("operator.pem"), key);
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    String options = Launcher.JAVA_OPTIONS + NOT_LOADABLE + " -Djava.io.tmpdir=" + temporary;
    String start =
        "start --without-cassandra --port 0 --data data --security signed --operator-key operator.pem";
    try (Running node =
        Launcher.in(folder)
            .with("TALLYSTICK_JAVA_OPTS", options)
            .start((Object[]) start.split(" "))) {
      URI url = URI.create(node.awaitOutput("Listening on (\\S+)").group(1));
      assertThat(new SignedClient(url, key).get("/v1/status").statusCode()).isEqualTo(200);
      assertThat(node.err()).contains("signatures are verified with Bouncy Castle, since");
      assertThat(temporary.toFile().list()).noneMatch(name -> name.contains("crypto"));
    }
  }
}

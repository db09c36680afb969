package io.tallystick.compatibility;

import io.tallystick.api.ApiServer;
import io.tallystick.base.compatibility.Surface;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that follow the last release's openapi.yaml still work. */
@Tag("verify")
final class HttpApiBaselineTest {
  @Test
  void theApiIsCompatibleWithTheLastRelease() throws IOException {
    current().checkAgainst(Path.of("src/test/baselines/http-api.txt"));
  }

  static Surface current() throws IOException {
    try (InputStream document = ApiServer.class.getResourceAsStream("openapi.yaml")) {
      return HttpSurface.of(new String(document.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}

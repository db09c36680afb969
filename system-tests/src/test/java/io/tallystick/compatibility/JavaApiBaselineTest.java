package io.tallystick.compatibility;

import io.tallystick.base.TallystickException;
import io.tallystick.base.compatibility.JavaSurface;
import io.tallystick.base.compatibility.Surface;
import io.tallystick.client.LedgerClient;
import io.tallystick.testkit.TestLedger;
import io.tallystick.toolkit.Toolkit;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Programs that use the last release's Java client, toolkit or test kit still compile and link. */
@Tag("verify")
final class JavaApiBaselineTest {
  private static final String INTERNAL = "io.tallystick.client.http.";

  @Test
  void theApiIsCompatibleWithTheLastRelease() throws IOException {
    current().checkAgainst(Path.of("src/test/baselines/java-api.txt"));
  }

  static Surface current() {
    // The exception is unchecked, so no signature has to name it.
    List<Class<?>> types = new ArrayList<>(List.of(TallystickException.class));
    for (Class<?> entry : List.of(LedgerClient.class, Toolkit.class, TestLedger.class)) {
      URI module = URI.create(entry.getProtectionDomain().getCodeSource().getLocation().toString());
      types.addAll(
          ReflectionSupport.findAllClassesInClasspathRoot(
              module, type -> true, name -> !name.startsWith(INTERNAL)));
    }
    return JavaSurface.of(types);
  }
}

package io.tallystick.gatling.command;

import io.tallystick.base.compatibility.JavaSurface;
import io.tallystick.gatling.SteadyState;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Simulations that were written for the last release still compile and link. */
final class SimulationApiBaselineTest {
  @Test
  void thePublicClassesAreCompatibleWithTheLastRelease() throws IOException, URISyntaxException {
    JavaSurface.of(
            ReflectionSupport.findAllClassesInClasspathRoot(
                SteadyState.class.getProtectionDomain().getCodeSource().getLocation().toURI(),
                type -> true,
                name -> name.startsWith(SteadyState.class.getPackageName())))
        .checkAgainst(Path.of("src/test/baselines/java-api.txt"));
  }
}

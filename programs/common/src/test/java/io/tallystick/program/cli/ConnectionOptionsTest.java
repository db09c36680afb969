package io.tallystick.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ConnectionOptionsTest {
  @Test
  void theParticipantThatOwnsTheKeyReachesTheClient() throws IOException {
    ConnectionOptions connection = new ConnectionOptions();
    new CommandLine(CommandLine.Model.CommandSpec.create())
        .addMixin("connection", connection)
        .parseArgs("--participant", "cards");
    assertThat(connection.client().participant()).isEqualTo("cards");
  }
}

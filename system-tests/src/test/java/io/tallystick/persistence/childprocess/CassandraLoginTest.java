package io.tallystick.persistence.childprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.process.CassandraJava;
import io.tallystick.config.CassandraChoice;
import io.tallystick.node.NodeFixture;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands against a Cassandra of the test's own, which requires a password. */
@Tag("recovery")
class CassandraLoginTest {
  @TempDir Path folder;

  @Test
  void aRefusedLoginIsNamed() throws Exception {
    SharedCassandra.assumeJava();
    CassandraChildSettings settings =
        CassandraChildSettings.in(folder.resolve("cassandra")).withSharedArchive(false);
    int port;
    try (CassandraChild first = CassandraChild.start(settings, StartProgress.SILENT)) {
      port = first.contactPoint().getPort();
    }
    try (ChildFolder files = ChildFolder.open(settings.folder())) {
      Files.writeString(
          files.run("cassandra.yaml"),
          "\nauthenticator: PasswordAuthenticator\n",
          StandardOpenOption.APPEND);
      ChildProcess child =
          ChildProcess.launch(
              files, new ChildPorts(port, 0), CassandraJava.onThisMachine().require().executable());
      try {
        child.awaitReady(settings.startTimeoutMs(), StartProgress.SILENT);
        commandsNameTheRefusal(port);
      } finally {
        child.process().destroyForcibly().waitFor();
      }
    }
  }

  private void commandsNameTheRefusal(int port) throws Exception {
    Path data = folder.resolve("data");
    CassandraChoice cassandra = CassandraChoice.external("127.0.0.1", port);
    assertThatThrownBy(() -> TestNode.in(data).cassandra(cassandra).embed())
        .hasFieldOrPropertyWithValue("code", "cassandra_login_refused");
    try (TestNode node = TestNode.in(data).embed()) {
      NodeFixture.begin(node.url());
    }

    Path wrong =
        Files.writeString(
            folder.resolve("wrong.conf"),
"""
datastax-java-driver.advanced.auth-provider { class = PlainTextAuthProvider, username = anna, password = mistyped }
""");
    for (String login : List.of("", " --config " + wrong)) {
      String options = " --data " + data + " --cassandra 127.0.0.1:" + port + login;
      assertThat(TestNode.command(("verify" + options).split(" ")).exits(3).out())
          .contains("Cassandra    refuses the login", "sudo tallystick-service")
          .doesNotContain("not respond", "mistyped");
      assertThat(TestNode.command(("recover" + options).split(" ")).out())
          .contains("Cassandra refuses the login");
    }
  }
}

package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.config.tls.MutualTls;
import io.tallystick.config.tls.RenewedContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RemotingTlsTest {
  @TempDir Path folder;
  private final AtomicLong nanos = new AtomicLong();
  private long renewals;

  private void renew(String file, Path from) throws Exception {
    Path to = folder.resolve("tls/node-1").resolve(file);
    Files.copy(from.resolve(file), to, StandardCopyOption.REPLACE_EXISTING);
    Files.setLastModifiedTime(to, FileTime.fromMillis(1_000 * ++renewals));
    nanos.addAndGet(RenewedContext.LOOK_NANOS);
  }

  @Test
  void aCertificateIsTakenWhenItsKeyIsThere() throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 2, List.of());
    ActorSystem system =
        ActorSystem.create(
            "tls",
            ConfigFactory.parseString(
                    "tallystick-tls.folder = \"" + folder.resolve("tls/node-1") + "\"")
                .withFallback(ConfigFactory.parseResources("tallystick-tls.conf"))
                .withFallback(ConfigFactory.load())
                .resolve());
    try {
      RemotingTls tls = new RemotingTls(system, nanos::get);
      MutualTls first = tls.current();
      assertThat(tls.createServerSSLEngine("localhost", 1).getNeedClientAuth()).isTrue();
      renew("tls.crt", folder.resolve("tls/node-2"));
      assertThat(tls.current()).as("the key is the old one yet").isSameAs(first);
      renew("tls.key", folder.resolve("tls/node-2"));
      assertThat(tls.current()).isNotSameAs(first);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }
}

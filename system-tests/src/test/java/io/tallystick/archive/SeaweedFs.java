package io.tallystick.archive;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.config.NodeSettings;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.RequiredPrograms;
import io.tallystick.system.Running;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A store that speaks S3: SeaweedFS on the loopback interface, with its telemetry off. */
final class SeaweedFs implements AutoCloseable {
  private static final String BUCKET = "ledger";
  private static final String ACCESS_KEY = "tallystick";
  private static final String SECRET_KEY = "only-for-this-test";
  private static final String IDENTITIES =
      """
      {"identities": [{"name": "ledger", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
      """
          .formatted(ACCESS_KEY, SECRET_KEY);

  private final Running process;
  private final String endpoint;

  private SeaweedFs(Running process, int port) {
    this.process = process;
    this.endpoint = "http://127.0.0.1:" + port;
  }

  /** Starts it with an empty bucket; skips the test if it is not installed. */
  static SeaweedFs start(Path folder) throws IOException {
    Optional<Path> weed =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(entry -> Path.of(entry, "weed"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(
        RequiredPrograms.check("weed", weed).isPresent(),
        "SeaweedFS (weed) is not on the PATH; .ci/run installs it");
    Files.createDirectories(folder);
    Path identities = Files.writeString(folder.resolve("identities.json"), IDENTITIES);
    int port = FreePorts.next();
    List<String> command = new ArrayList<>(List.of(weed.get().toString(), "server"));
    command.addAll(List.of("-dir=" + folder, "-ip=127.0.0.1", "-ip.bind=127.0.0.1"));
    command.addAll(List.of("-master.telemetry=false", "-master.volumeSizeLimitMB=64"));
    command.addAll(List.of("-volume.max=32", "-volume.minFreeSpace=0", "-s3.port.iceberg=0"));
    command.addAll(List.of("-s3", "-s3.config=" + identities, "-s3.port=" + port));
    for (String server : List.of("master", "volume", "filer")) {
      command.add("-" + server + ".port=" + FreePorts.next());
    }
    for (String server : List.of("master", "volume", "filer", "s3")) {
      command.add("-" + server + ".port.grpc=" + FreePorts.next());
    }
    SeaweedFs store =
        new SeaweedFs(Running.start(new ProcessBuilder(command).directory(folder.toFile())), port);
    try {
      store.createBucket();
    } catch (RuntimeException problem) {
      store.close();
      throw problem;
    }
    return store;
  }

  private void createBucket() {
    try (S3Client client =
        S3Client.builder()
            .httpClientBuilder(UrlConnectionHttpClient.builder())
            .endpointOverride(URI.create(endpoint))
            .forcePathStyle(true)
            .region(Region.US_EAST_1)
            .defaultsMode(DefaultsMode.STANDARD)
            .overrideConfiguration(all -> all.defaultProfileFile(ProfileFile.aggregator().build()))
            .credentialsProvider(
                StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY)))
            .build()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofMillis(500))
          .ignoreExceptions()
          .until(
              () ->
                  !client.listBuckets().buckets().isEmpty()
                      || client.createBucket(bucket -> bucket.bucket(BUCKET)) != null);
    }
  }

  InetSocketAddress socket() {
    return new InetSocketAddress("127.0.0.1", URI.create(endpoint).getPort());
  }

  String address(String prefix) {
    return "s3://" + BUCKET + '/' + prefix;
  }

  NodeSettings.S3 access() {
    return new NodeSettings.S3(endpoint, "us-east-1", ACCESS_KEY, SECRET_KEY, "", false);
  }

  /** For a node; they override whatever the developer's environment has. */
  Map<String, String> settings() {
    return Map.of(
        "archive.s3.endpoint", endpoint,
        "archive.s3.region", "us-east-1",
        "archive.s3.access-key-id", ACCESS_KEY,
        "archive.s3.secret-access-key", SECRET_KEY,
        "archive.s3.session-token", "");
  }

  /** The same for a command, in its environment. */
  Launcher given(Launcher launcher) {
    return launcher
        .with("AWS_ENDPOINT_URL", endpoint)
        .with("AWS_REGION", "us-east-1")
        .with("AWS_ACCESS_KEY_ID", ACCESS_KEY)
        .with("AWS_SECRET_ACCESS_KEY", SECRET_KEY)
        .with("AWS_SESSION_TOKEN", "");
  }

  @Override
  public void close() {
    process.kill();
  }
}

package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.cluster.NodeMembers;
import io.tallystick.node.cluster.NodeOrdering;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.pipeline.Members;
import io.tallystick.pipeline.PipelineParts;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.WallClock;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.query.EngineQueries;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Views.StatusRow;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A replica that leads a group of one: files, ordering, pipelines and queries, without HTTP. */
public final class ReplicaUnderTest implements AutoCloseable {
  private final Teardown teardown = new Teardown();
  private final Admission admission = new Admission();
  private final LocalStore store;
  private final Ordering ordering;
  private final Pipelines pipelines;
  private final EngineQueries queries;

  /**
   * Starts it; returns once it leads.
   *
   * @param around wraps the ordering that the pipelines use
   */
  public ReplicaUnderTest(ActorSystem<?> system, Path folder, UnaryOperator<Ordering> around) {
    this(system, folder, NodeSettings.defaults(), around, checkpoints -> checkpoints);
    join(pipelines.leading());
  }

  /**
   * The same with other settings; returns before it leads.
   *
   * @param where wraps the checkpoint files that the pipelines use
   */
  public ReplicaUnderTest(
      ActorSystem<?> system,
      Path folder,
      NodeSettings settings,
      UnaryOperator<Ordering> around,
      UnaryOperator<CheckpointTarget> where) {
    NodeFolder files = new NodeFolder(folder);
    GroupIdentity identity = DataFolders.create(files, "main", null);
    store = LocalStore.open(files, settings, identity, problem -> {});
    teardown.add("store", store);
    ordering =
        around.apply(new NodeOrdering(system, settings, files).alone(identity, store, step -> {}));
    teardown.add("ordering", ordering);
    join(ordering.ready());
    RecoveredLedger restored = store.restored(1);
    pipelines =
        new Pipelines(
            new PipelineParts(
                PipelineBounds.of(settings),
                restored,
                identity.termBase(),
                store.past(),
                store.store(),
                ordering,
                GroupFormat.alone(),
                where.apply(store.checkpoints()),
                admission,
                StampClock.alone(PipelineBounds.clock(settings, WallClock::nowNanos))));
    teardown.add("pipelines", pipelines);
    queries =
        new EngineQueries(
            identity.id(),
            pipelines,
            pipelines.ledgerReads(),
            store.index(),
            store.store(),
            store.columns(),
            this::status,
            Optional::empty);
    teardown.add("queries", queries);
  }

  private StatusRow status() {
    long height = pipelines.gauge().height();
    return new StatusRow(
        "1",
        "leader",
        1,
        "main",
        1,
        height,
        height,
        height,
        "",
        0,
        "none",
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        "test",
        List.of(),
        Map.of(),
        pipelines.holdShares(),
        Optional.empty());
  }

  /** A stage's result, with a timeout of one minute. */
  public static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }

  /** A body that declares one ledger of two decimal places. */
  public static Body ledger(int code, String name) {
    byte[] record = new byte[Body.RECORD_BYTES];
    LedgerRequest.write(record, 0, code, name, 2);
    return new Body(BodyKind.LEDGERS, 1, record, List.of(), false);
  }

  public Admission admission() {
    return admission;
  }

  public LocalStore store() {
    return store;
  }

  public Ordering ordering() {
    return ordering;
  }

  public Pipelines pipelines() {
    return pipelines;
  }

  public Members members() {
    return NodeMembers.alone(ordering);
  }

  public EngineQueries queries() {
    return queries;
  }

  @Override
  public void close() {
    teardown.run();
  }
}

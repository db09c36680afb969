package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.account.actor.Accounts;
import io.tallystick.account.actor.RingAccountEngine;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.api.ApiServer;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.pipeline.WallClock;
import io.tallystick.pipeline.ingress.Admission;
import io.tallystick.query.EngineQueries;
import io.tallystick.storage.folder.DiscardedPayOuts;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.CassandraMeters;
import io.tallystick.storage.journal.PolicyJournal;
import io.tallystick.storage.lifecycle.Teardown;
import io.tallystick.storage.publiclog.LogMeters;
import java.net.URI;
import java.util.concurrent.CompletionStage;

/** Starts a replica's queries, meters, account actors and public log, and then its HTTP ports. */
final class ReplicaApi {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final NodeOptions options;
  private final NodeSettings settings;
  private final NodeFolder folder;
  private final ReplicaParts parts;
  private final Teardown teardown;
  private final NodeEnd end;

  record Opened(URI url, EngineQueries queries) {}

  ReplicaApi(
      NodeOptions options,
      NodeSettings settings,
      NodeFolder folder,
      ReplicaParts parts,
      Teardown teardown,
      NodeEnd end) {
    this.options = options;
    this.settings = settings;
    this.folder = folder;
    this.parts = parts;
    this.teardown = teardown;
    this.end = end;
  }

  /** Call once. The teardown stops everything that this starts. */
  Opened open(Admission admission, NodePublicLog publicLog, ProcessParts process) {
    Pipelines pipelines = parts.pipelines();
    NodeStatus status = new NodeStatus(options.place(), folder, parts, admission);
    teardown.add("status", status);
    EngineQueries queries = queries(status);
    bindMeters(status);
    process.meters().bindTo(registry);
    EntityJournal journal =
        PolicyJournal.of(
            parts.cassandra(), options.place().isAlone(), folder, parts.identity(), teardown);
    EntityJournal policies = parts.archive().recovering(journal, pipelines);
    Accounts accounts =
        new NodeAccountActors(parts.system(), settings, policies, registry)
            .open(
                parts.ordering(),
                accountEngine(queries),
                pipelines,
                parts.group().links(),
                teardown);
    parts.group().meters().accept(registry);
    PublicLog log =
        publicLog.start(
            parts.store().store(), parts.journal(), parts.group().log(), pipelines, teardown);
    new LogMeters(registry, log).bind();
    parts.archive().attach(pipelines, policies, log, registry);
    return new Opened(listen(queries, accounts, log, process), queries);
  }

  private EngineQueries queries(NodeStatus status) {
    LocalStore store = parts.store();
    EngineQueries queries =
        new EngineQueries(
            parts.identity().id(),
            parts.pipelines(),
            parts.pipelines().ledgerReads(),
            store.index(),
            store.store(),
            store.columns(),
            status::row,
            status::notReadyBecause);
    teardown.add("queries", queries);
    return queries;
  }

  private void bindMeters(NodeStatus status) {
    Pipelines pipelines = parts.pipelines();
    NodeMeters.bind(
        registry,
        parts.store(),
        parts.ordering(),
        parts.group().replica(),
        pipelines,
        parts.journal());
    NodeMeters.bindLimits(registry, folder, settings);
    NodeMeters.bind(registry, status);
    CassandraMeters.bind(registry, parts.cassandra(), folder);
    BatchMeters.bind(registry, pipelines, parts.journal());
    HoldMeters.bind(registry, pipelines);
    CredentialMeters.bind(registry, pipelines.members().expiries(), WallClock::nowNanos);
    PositionMeters.bind(registry, pipelines);
  }

  private RingAccountEngine accountEngine(EngineQueries queries) {
    GroupComponents group = parts.group();
    return new RingAccountEngine(
        options.place().node(), group.intake(), group.format(), parts.pipelines(), queries);
  }

  private URI listen(
      EngineQueries queries, Accounts accounts, PublicLog log, ProcessParts process) {
    ActorSystem<Void> system = parts.system();
    NodeHttp http = new NodeHttp(options, settings);
    ApiServer server =
        NodeHttp.opened(
            ApiServer.start(
                system.classicSystem(),
                http.settings(),
                process.apiPort(),
                process.gates().create(settings.security(), parts.pipelines(), system, registry),
                parts.group().intake(),
                queries,
                parts.group().members(),
                accounts,
                log,
                () -> DiscardedPayOuts.read(folder),
                parts.group().clocks(),
                registry),
            "the HTTP port");
    teardown.add("http", () -> NodeHttp.closed(system, stop(server), "HTTP to stop"));
    http.serveHealth(system, process.healthPort(), queries, registry, teardown);
    return http.url(server.address().getPort());
  }

  /** The other nodes drop a removed node's messages, so its requests could only time out. */
  private CompletionStage<Void> stop(ApiServer server) {
    return end.wasDowned() ? server.abort() : server.stop();
  }
}

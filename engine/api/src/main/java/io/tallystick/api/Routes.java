package io.tallystick.api;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.ReadContext;
import io.tallystick.api.endpoint.account.AccountPolicies;
import io.tallystick.api.endpoint.account.AccountReads;
import io.tallystick.api.endpoint.account.ApprovalList;
import io.tallystick.api.endpoint.account.HoldReads;
import io.tallystick.api.endpoint.batch.BatchReads;
import io.tallystick.api.endpoint.batch.BatchStream;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.endpoint.batch.PublicLogReads;
import io.tallystick.api.endpoint.gateway.ReplicaProxy;
import io.tallystick.api.endpoint.node.Activity;
import io.tallystick.api.endpoint.node.ClusterEndpoints;
import io.tallystick.api.endpoint.node.ConsoleReads;
import io.tallystick.api.endpoint.node.IdentityReads;
import io.tallystick.api.endpoint.node.NodeReads;
import io.tallystick.api.endpoint.participant.Participants;
import io.tallystick.api.endpoint.submission.Writes;
import io.tallystick.api.endpoint.transfer.BulkReads;
import io.tallystick.api.endpoint.transfer.ChangeReads;
import io.tallystick.api.endpoint.transfer.DiscardedReads;
import io.tallystick.api.endpoint.transfer.Reversals;
import io.tallystick.api.endpoint.transfer.SubmittedRows;
import io.tallystick.api.endpoint.transfer.SumReads;
import io.tallystick.api.endpoint.transfer.TransferReads;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Router;
import io.tallystick.pipeline.Members;
import io.tallystick.settlement.DiscardedTransfers;
import io.tallystick.settlement.Queries;
import java.util.Set;

/** The routes for each type of node. */
final class Routes {
  /** The path for submitting transfers, which is matched before all others. */
  static final String TRANSFERS = "/v1/transfers";

  private static final String BALANCES = "/v1/accounts/balances";
  private static final String RESTRICTIONS = "/v1/accounts/restrictions";
  private static final String ACCOUNTS_BY_ID = "/v1/accounts/lookup";
  private static final String TRANSFERS_BY_ID = "/v1/transfers/lookup";
  private static final String LATEST_TRANSFERS = "/v1/accounts/transfers";
  private static final String HOLDS_OF_ACCOUNTS = "/v1/accounts/holds";
  private static final String STATE = "/v1/transfers/state";
  private static final String ABANDON = "/v1/transfers/abandon";
  private static final String REVERSAL = "/v1/transfers/{id}/reversal";
  private static final String ABANDON_REVERSAL = REVERSAL + "/abandon";
  private static final String IDENTITY = "/v1/identity";
  private static final String STREAM = "/v1/batches/stream";

  /** Queries that are sent with POST, because their ids or rows need a body. */
  private static final Set<String> POSTED_QUERIES =
      Set.of(BALANCES, ACCOUNTS_BY_ID, TRANSFERS_BY_ID, LATEST_TRANSFERS, HOLDS_OF_ACCOUNTS, STATE);

  private Routes() {}

  static boolean isWrite(String method, String path) {
    return method.equals("DELETE") || (method.equals("POST") && !POSTED_QUERIES.contains(path));
  }

  /** Routes of a node with a replica. */
  static Router ofReplica(
      EdgeContext context,
      Queries queries,
      BatchStream stream,
      Members members,
      PublicLog log,
      Activity activity,
      DiscardedTransfers discarded,
      PrometheusMeterRegistry registry) {
    ReadContext reads = new ReadContext(context, queries);
    AccountReads accounts = new AccountReads(reads);
    TransferReads transfers = new TransferReads(reads);
    HoldReads holds = new HoldReads(reads);
    BulkReads bulk = new BulkReads(reads);
    BatchReads batches = new BatchReads(reads);
    ClusterEndpoints cluster = new ClusterEndpoints(context, members);
    AccountPolicies policies = new AccountPolicies(reads);
    ApprovalList approvals = new ApprovalList(reads);
    Participants participants = new Participants(context, queries);
    Router router = own(writes(new Writes(context, queries)), context, log, registry);
    afterSubmission(router, new SubmittedRows(reads), new Reversals(reads));
    return new PublicLogReads(log, context.edge().aside())
        .addTo(router)
        .post("/v1/participants", participants::change)
        .get("/v1/participants", participants::list)
        .get("/v1/participants/{code}", participants::one)
        .get("/v1/participants/{code}/keys", participants::keys)
        .post("/v1/participants/{code}/keys", participants::changeKeys)
        .get("/v1/ledgers", accounts::ledgers)
        .get("/v1/ledgers/{id}/proof", transfers::ledgerProof)
        .get("/v1/accounts", accounts::accounts)
        .post(BALANCES, accounts::balances)
        .post(ACCOUNTS_BY_ID, bulk::accounts)
        .post(TRANSFERS_BY_ID, bulk::transfers)
        .post(LATEST_TRANSFERS, bulk::latestTransfers)
        .post(HOLDS_OF_ACCOUNTS, bulk::holds)
        .get("/v1/accounts/{id}", accounts::account)
        .get("/v1/accounts/{id}/policy", policies::show)
        .post("/v1/accounts/{id}/policy", policies::set)
        .get("/v1/accounts/{id}/approvals", policies::waiting)
        .post("/v1/accounts/{id}/approvals/{what}", policies::approve)
        .post("/v1/accounts/{id}/declines/{what}", policies::decline)
        .get("/v1/escrows", holds::escrows)
        .get("/v1/holds", holds::holds)
        .get("/v1/refusals", transfers::refusals)
        .get("/v1/approvals", approvals::list)
        .get("/v1/accounts/{id}/transfers", accounts::accountTransfers)
        .get("/v1/accounts/{id}/balances", accounts::accountBalances)
        .get(TRANSFERS, transfers::transfers)
        .get("/v1/transfers/{id}", transfers::transfer)
        .get("/v1/transfers/{id}/proof", transfers::proof)
        .get("/v1/transfers/{id}/chain", transfers::chain)
        .get("/v1/sums", new SumReads(reads)::sums)
        .get("/v1/changes", new ChangeReads(reads)::changes)
        .get("/v1/batches", batches::batches)
        .get(STREAM, stream::open)
        .get("/v1/batches/{height}", batches::batch)
        .get("/v1/batches/{height}/records", batches::batchRecords)
        .get("/v1/activity", activity::read)
        .get("/v1/discarded", new DiscardedReads(reads, discarded)::payOuts)
        .get(IDENTITY, new IdentityReads(queries)::identity)
        .get("/v1/cluster", cluster::view)
        .post("/v1/cluster/members", cluster::add)
        .delete("/v1/cluster/members/{node}", cluster::remove)
        .post("/v1/cluster/leader", cluster::lead);
  }

  /**
   * Routes of a gateway that accepts bodies with several rows itself; a replica answers all other
   * requests.
   */
  static Router ofGateway(
      EdgeContext context, ReplicaProxy proxy, PrometheusMeterRegistry registry) {
    Router router = writes(new Writes(context, proxy::send));
    return passed(own(router, context, PublicLog.OFF, registry), proxy);
  }

  /** Routes of a gateway that forwards everything except requests about its own health. */
  static Router ofRelay(ReplicaProxy proxy, NodeReads node, ApiSettings.Console console) {
    Router router =
        new Router()
            .post(TRANSFERS, proxy::rows)
            .post("/v1/accounts", proxy::rows)
            .post(RESTRICTIONS, proxy::rows)
            .post("/v1/ledgers", proxy::rows)
            .get("/v1/status", proxy.ifLet(node::statusForAll))
            .get("/metrics", proxy.ifLet(node::metricsForAll));
    return passed(open(router, node, console), proxy);
  }

  private static Router passed(Router router, ReplicaProxy proxy) {
    return router
        .post("/v1/participants", proxy::rows)
        .get("/v1/participants", proxy::get)
        .get("/v1/participants/{code}", proxy::get)
        .get("/v1/participants/{code}/keys", proxy::get)
        .post("/v1/participants/{code}/keys", proxy::rows)
        .get("/v1/ledgers", proxy::get)
        .get("/v1/ledgers/{id}/proof", proxy::get)
        .get("/v1/accounts", proxy::get)
        .post(BALANCES, proxy::rows)
        .post(ACCOUNTS_BY_ID, proxy::query)
        .post(TRANSFERS_BY_ID, proxy::query)
        .post(LATEST_TRANSFERS, proxy::query)
        .post(HOLDS_OF_ACCOUNTS, proxy::query)
        .get("/v1/accounts/{id}", proxy::get)
        .get("/v1/accounts/{id}/policy", proxy::get)
        .post("/v1/accounts/{id}/policy", proxy::change)
        .get("/v1/accounts/{id}/approvals", proxy::get)
        .post("/v1/accounts/{id}/approvals/{what}", proxy::change)
        .post("/v1/accounts/{id}/declines/{what}", proxy::change)
        .get("/v1/escrows", proxy::get)
        .get("/v1/holds", proxy::get)
        .get("/v1/refusals", proxy::get)
        .get("/v1/approvals", proxy::get)
        .get("/v1/accounts/{id}/transfers", proxy::get)
        .get("/v1/accounts/{id}/balances", proxy::get)
        .get(TRANSFERS, proxy::get)
        .post("/v1/transfers/{id}/reverse", proxy::rows)
        .get(REVERSAL, proxy::get)
        .post(ABANDON_REVERSAL, proxy::rows)
        .post(STATE, proxy::query)
        .post(ABANDON, proxy::rows)
        .get("/v1/transfers/{id}", proxy::get)
        .get("/v1/transfers/{id}/proof", proxy::get)
        .get("/v1/transfers/{id}/chain", proxy::get)
        .get("/v1/sums", proxy::get)
        .get("/v1/changes", proxy::get)
        .get("/v1/batches", proxy::get)
        .get(STREAM, proxy::open)
        .get("/v1/batches/{height}", proxy::get)
        .get("/v1/batches/{height}/records", proxy::get)
        .get("/v1/activity", proxy::get)
        .get("/v1/discarded", proxy::get)
        .get(IDENTITY, proxy::get)
        .get("/v1/cluster", proxy::get)
        .open("/log/checkpoint", proxy::get)
        .open("/log/keys", proxy::get)
        .open("/log/former", proxy::get)
        .open("/log/receipt.html", proxy::get)
        .getRest("/log/tile/{level}/{number}", /* open= */ true, proxy::get)
        .post("/v1/cluster/members", proxy::change)
        .delete("/v1/cluster/members/{node}", proxy::remove)
        .post("/v1/cluster/leader", proxy::change);
  }

  private static void afterSubmission(Router router, SubmittedRows rows, Reversals reversals) {
    router
        .post(STATE, rows::state)
        .post(ABANDON, rows::abandon)
        .post("/v1/transfers/{id}/reverse", reversals::reverse)
        .get(REVERSAL, reversals::state)
        .post(ABANDON_REVERSAL, reversals::abandon);
  }

  private static Router writes(Writes writes) {
    return new Router()
        .post(TRANSFERS, writes::transfers)
        .post("/v1/accounts", writes::accounts)
        .post(RESTRICTIONS, writes::restrictions)
        .post("/v1/ledgers", writes::ledgers);
  }

  private static Router own(
      Router router, EdgeContext context, PublicLog log, PrometheusMeterRegistry registry) {
    NodeReads node = new NodeReads(context.lookups(), log, registry, context.edge().aside());
    return open(
        router.get("/v1/status", node::status).get("/metrics", node::metrics),
        node,
        context.edge().settings().console());
  }

  private static Router open(Router router, NodeReads node, ApiSettings.Console console) {
    return new ConsoleReads(console)
        .addTo(router)
        .open("/health/live", node::live)
        .open("/health/ready", node::ready)
        .open("/openapi.yaml", node::openApi)
        .open("/", node::index);
  }
}

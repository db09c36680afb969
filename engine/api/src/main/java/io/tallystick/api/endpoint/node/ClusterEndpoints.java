package io.tallystick.api.endpoint.node;

import io.tallystick.account.error.AccountError;
import io.tallystick.api.decode.NodeOrder;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.status.ClusterDocument;
import io.tallystick.api.status.StatusMapper;
import io.tallystick.pipeline.Members;
import io.tallystick.protocol.member.Roles;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The endpoints for the cluster's members, available on every node. */
public final class ClusterEndpoints {
  private static final String VERSION = "version";

  private final EdgeContext context;
  private final Members members;

  public ClusterEndpoints(EdgeContext context, Members members) {
    this.context = context;
    this.members = members;
  }

  /** {@code GET /v1/cluster}. */
  public CompletionStage<Answer> view(ApiRequest request) {
    request.require(Roles.READ | Roles.AUDITOR);
    request.parameters();
    return CompletableFuture.completedFuture(answer());
  }

  /** {@code POST /v1/cluster/members}. */
  public CompletionStage<Answer> add(ApiRequest request) {
    return order(request, true, order -> members.add(order.node(), order.address()));
  }

  /** {@code POST /v1/cluster/leader}. */
  public CompletionStage<Answer> lead(ApiRequest request) {
    return order(request, false, order -> members.lead(order.node()));
  }

  /** {@code DELETE /v1/cluster/members/{node}}. */
  public CompletionStage<Answer> remove(ApiRequest request) {
    request.require(Roles.OPERATOR);
    String version = request.parameters(VERSION).text(VERSION);
    int node = NodeOrder.number("node", request.pathValue(0));
    return unchangedSince(request, version)
        .thenCompose(unchanged -> members.remove(node))
        .thenApply(done -> answer());
  }

  private interface Act {
    CompletionStage<Void> on(NodeOrder order);
  }

  private CompletionStage<Answer> order(ApiRequest request, boolean address, Act act) {
    return context
        .jsonBody(request)
        .thenCompose(
            body -> {
              request.require(Roles.OPERATOR);
              NodeOrder order = NodeOrder.read(body, address);
              return unchangedSince(request, order.version())
                  .thenCompose(unchanged -> act.on(order));
            })
        .thenApply(done -> answer());
  }

  /**
   * Checks that a signed change contains the current version of the membership. A replayed request
   * contains an old version and is refused by every node.
   */
  private CompletionStage<Void> unchangedSince(ApiRequest request, String version) {
    if (version == null) {
      if (request.submitter().isNobody()) {
        return CompletableFuture.completedFuture(null);
      }
      throw ApiError.FIELD_MISSING.field(
          VERSION, "", "is required for authenticated changes: the version from GET /v1/cluster");
    }
    return members
        .settledView()
        .thenAccept(
            view -> {
              if (!view.version().equals(version)) {
                throw AccountError.VERSION_CONFLICT.field(
                    VERSION,
                    version,
                    "must be "
                        + view.version()
                        + ": members or leader have changed; read them again");
              }
            });
  }

  private Answer answer() {
    Members.View view = members.view();
    ClusterDocument cluster =
        new ClusterDocument(
            view.self(),
            view.leader(),
            view.term(),
            view.version(),
            view.commitIndex(),
            view.nodes().stream().map(ClusterEndpoints::member).toList());
    return Answers.json(json -> StatusMapper.write(json, cluster));
  }

  private static ClusterDocument.Member member(Members.Row row) {
    return new ClusterDocument.Member(
        row.node(),
        row.role(),
        row.voter(),
        row.address(),
        row.url(),
        row.matchIndex() == Members.Row.UNKNOWN ? Optional.empty() : Optional.of(row.matchIndex()),
        row.active(),
        row.commit().isEmpty() ? Optional.empty() : Optional.of(row.commit()));
  }
}

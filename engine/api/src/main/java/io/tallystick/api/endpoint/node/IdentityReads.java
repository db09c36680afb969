package io.tallystick.api.endpoint.node;

import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.status.IdentityDocument;
import io.tallystick.api.status.StatusMapper;
import io.tallystick.settlement.Queries;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.settlement.Views.StatusRow;
import java.util.concurrent.CompletionStage;

/**
 * {@code GET /v1/identity}: which history a node serves. It requires no role, since every client
 * checks it before it moves to another URL.
 */
public final class IdentityReads {
  private final Queries queries;

  public IdentityReads(Queries queries) {
    this.queries = queries;
  }

  public CompletionStage<Answer> identity(ApiRequest request) {
    request.parameters();
    StatusRow status = queries.status();
    IdentityDocument identity =
        new IdentityDocument(
            queries.groupId().toString(),
            status.group(),
            status.epoch(),
            status.recovery().filter(RecoveryState::isDrill).isPresent());
    return Answers.jsonNow(json -> StatusMapper.write(json, identity));
  }
}

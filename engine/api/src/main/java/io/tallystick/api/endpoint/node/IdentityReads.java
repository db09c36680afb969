package io.tallystick.api.endpoint.node;

import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Answers;
import io.tallystick.api.http.ApiRequest;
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
    return Answers.jsonNow(
        json -> {
          json.writeStartObject();
          json.writeStringField("cluster_id", queries.groupId().toString());
          json.writeStringField("group", status.group());
          json.writeNumberField("epoch", status.epoch());
          json.writeBooleanField(
              "drill", status.recovery().filter(RecoveryState::isDrill).isPresent());
          json.writeEndObject();
        });
  }
}

package io.tallystick.api.http;

import java.util.concurrent.CompletionStage;

/** Handles the requests of one route. Exceptions become problem documents. */
@FunctionalInterface
public interface Endpoint {
  /** Responds without blocking. */
  CompletionStage<Answer> handle(ApiRequest request);
}

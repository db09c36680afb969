package io.tallystick.api.http;

import akka.http.javadsl.model.HttpResponse;

/**
 * A response to a request. It is encoded by the connection's thread, never by the engine thread
 * that completed it.
 */
@FunctionalInterface
public interface Answer {
  HttpResponse toResponse();
}

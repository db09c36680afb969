package io.tallystick.api.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes each request to its endpoint; every exception becomes a problem document. */
public final class RequestHandler {
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final int REQUEST_TIMEOUT = 408;

  /** Memory for unread responses, as a multiple of that for bodies. */
  private static final int ANSWERS_TO_BODIES = 2;

  private static final Router.Match HOT = new Router.Match(null, List.of(), List.of());

  private final Router router;
  private final Router.Route hotRoute;
  private final List<String> hotSegments;
  private final RequestGuard guard;
  private final Bodies bodies;
  private final UnreadAnswers unread;
  private final HttpMetrics metrics;
  private final StageMetrics stages;
  private final Map<Router.Route, HttpMetrics.RouteTimers> timers = new HashMap<>();
  private final HttpMetrics.RouteTimers unmatched;
  private final ErrorLog errors = new ErrorLog(System::nanoTime);
  private final AtomicInteger inFlight = new AtomicInteger();
  private volatile boolean draining;

  /**
   * @param hotPath the path whose POST is matched before all others
   * @param binding where it listens, and under which names it answers
   * @param port the server's port
   */
  public RequestHandler(
      Router router,
      String hotPath,
      ApiSettings.Binding binding,
      int port,
      Bodies bodies,
      StageMetrics stages,
      MeterRegistry registry) {
    this.stages = stages;
    this.router = router;
    this.hotSegments = List.of(hotPath.substring(1).split("/"));
    this.guard = new RequestGuard(binding.allowedHosts(), port, binding.tls().isPresent());
    this.bodies = bodies;
    this.unread = new UnreadAnswers(ANSWERS_TO_BODIES * bodies.budget().bytesMax());
    this.metrics = new HttpMetrics(registry);
    this.unmatched = metrics.route("any", "unmatched");
    Router.Route hot = null;
    for (Router.Route route : router.routes()) {
      timers.put(route, metrics.route(route.method(), route.template()));
      if (route.takesBody() && route.template().equals(hotPath)) {
        hot = route;
      }
    }
    this.hotRoute = hot;
  }

  /** A request's response, and the timer to record it. */
  record Pending(ApiRequest request, Answer answer, HttpMetrics.RouteTimers timers) {}

  /** Handles a request; never fails. */
  CompletionStage<Pending> handle(RequestHead head, ArrivingBody body, Client client) {
    inFlight.incrementAndGet();
    long startNanos = System.nanoTime();
    String method = head.method();
    List<String> segments = head.uri().segments();
    if (hotRoute != null && segments.equals(hotSegments) && hotRoute.method().equals(method)) {
      return dispatch(hotRoute, new ApiRequest(head, body, HOT, startNanos, client));
    }
    Router.Match match = router.find(method.equals("HEAD") ? "GET" : method, segments);
    ApiRequest request = new ApiRequest(head, body, match, startNanos, client);
    if (match.route() != null) {
      return dispatch(match.route(), request);
    }
    return refuseUnread(request, notMatched(match), unmatched);
  }

  private CompletionStage<Pending> dispatch(Router.Route route, ApiRequest request) {
    HttpMetrics.RouteTimers routeTimers = timers.get(route);
    try {
      guard.check(request);
    } catch (TallystickException e) {
      return refuseUnread(request, Problem.from(e), routeTimers);
    }
    CompletionStage<Answer> answer;
    try {
      answer = answer(route, request);
    } catch (RuntimeException e) {
      return refuseUnread(request, problem(e), routeTimers);
    }
    return answer.handle(
        (done, failure) -> ended(request, failure == null ? done : problem(failure), routeTimers));
  }

  /** Endpoints with a body authenticate the request together with its body. */
  private CompletionStage<Answer> answer(Router.Route route, ApiRequest request) {
    if (route.takesBody()) {
      return route.endpoint().handle(request);
    }
    CompletionStage<Void> dropped = request.body().drop();
    CompletionStage<Void> admitted =
        route.open() ? dropped : dropped.thenCompose(ignored -> bodies.admit(request, null));
    return admitted.thenCompose(ignored -> route.endpoint().handle(request));
  }

  private CompletionStage<Pending> refuseUnread(
      ApiRequest request, Answer refusal, HttpMetrics.RouteTimers routeTimers) {
    return request.body().drop().thenApply(ignored -> ended(request, refusal, routeTimers));
  }

  /**
   * Releases the request's resources. Not left to rendering, which a lost connection never reaches.
   */
  private Pending ended(ApiRequest request, Answer answer, HttpMetrics.RouteTimers routeTimers) {
    bodies.release(request);
    inFlight.decrementAndGet();
    if (answer instanceof Problem problem) {
      errors.failed(routeTimers.route(), request::header, problem);
    }
    return new Pending(request, answer, routeTimers);
  }

  private static Problem problem(Throwable failure) {
    Problem problem = Problem.from(failure);
    if (problem.code().equals(ApiError.BODY_TIMEOUT.code())) {
      return Problem.of(REQUEST_TIMEOUT, problem.code(), problem.detail());
    }
    return problem;
  }

  private static Answer notMatched(Router.Match match) {
    if (match.allowed().isEmpty()) {
      return Problem.from(
          ProtocolError.PATH_UNKNOWN.error("There is no such path. GET / lists the paths."));
    }
    String allowed = String.join(", ", match.allowed());
    Problem problem =
        Problem.of(
            METHOD_NOT_ALLOWED,
            ProtocolError.METHOD_NOT_ALLOWED.code(),
            "This path accepts only " + allowed + ".");
    return () -> problem.toResponse().withField("Allow", allowed);
  }

  /** Encodes and records a response; never fails. {@link #sent} must follow. */
  Response render(Pending pending) {
    Response response;
    try {
      response = pending.answer().toResponse();
    } catch (RuntimeException e) {
      response = replaced(pending, Problem.from(e));
    }
    Problem problem = unread.take(response, pending.request().head().reads());
    if (problem != null) {
      response = replaced(pending, problem);
    } else if (pending.answer() instanceof Problem answered) {
      problem = answered;
    }
    if (problem != null) {
      metrics.problem(problem.code());
    }
    int status = response.status();
    long endNanos = System.nanoTime();
    pending.timers().record(status, endNanos - pending.request().startNanos());
    stages.record(pending.request().times(), endNanos);
    return response;
  }

  private Response replaced(Pending pending, Problem problem) {
    errors.failed(pending.timers().route(), pending.request()::header, problem);
    return problem.toResponse();
  }

  /** The operating system has accepted the response, or the response was lost. */
  void sent(Response response) {
    unread.sent(response);
  }

  /** Number of requests without a response yet. */
  public int inFlight() {
    return inFlight.get();
  }

  /** From now on every response closes its connection. */
  public void drain() {
    draining = true;
  }

  boolean isDraining() {
    return draining;
  }
}

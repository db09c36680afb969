package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import io.tallystick.api.endpoint.Edge;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.endpoint.batch.BatchStream;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.endpoint.gateway.ReplicaProxy;
import io.tallystick.api.endpoint.gateway.ReplicaWatch;
import io.tallystick.api.endpoint.node.Activity;
import io.tallystick.api.endpoint.node.NodeReads;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Router;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.settlement.DiscardedTransfers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The OpenAPI document matches the running server: paths, statuses and schemas. */
@Tag("ci")
final class OpenApiTest {

  private static ServerUnderTest server;
  private static ServerUnderTest signed;
  private static JsonNode document;
  private static SchemaCheck schemas;
  private static ProvokedAnswers answers;

  @BeforeAll
  static void start() throws Exception {
    ApiSettings.Timeouts t = ApiSettings.Timeouts.defaults();
    ApiSettings settings =
        ApiSettings.development(0)
            .withLimits(
                new ApiSettings.Limits(64, ProvokedAnswers.BODY_BYTES_MAX, 8 << 20, 1_000, 100))
            .withTimeouts(
                new ApiSettings.Timeouts(
                    t.requestTimeoutMs(),
                    t.requestTimeoutMsMax(),
                    t.outcomeLookupMs(),
                    t.headTimeoutMs(),
                    1_500,
                    t.idleTimeoutMs(),
                    t.stopGraceMs()));
    server = new ServerUnderTest(settings);
    server.addAccounts();
    server.post("/v1/transfers", ProvokedAnswers.TRANSFER.formatted(0));
    server.post("/v1/participants", "{\"code\":\"bank-a\",\"name\":\"A\",\"roles\":[\"read\"]}");
    server.post("/v1/participants/bank-a/keys", ProvokedAnswers.keyOf(SigningKey.generate()));
    signed = new ServerUnderTest(ApiSettings.development(0), SignedServer::gate);
    answers = new ProvokedAnswers(server, signed);
    String yaml = server.get("/openapi.yaml").body();
    document = new ObjectMapper(new YAMLFactory()).readTree(yaml);
    schemas = new SchemaCheck(document);
  }

  @AfterAll
  static void stop() {
    server.close();
    signed.close();
  }

  @AfterEach
  void heal() {
    server.engine.intake = null;
    server.engine.queriesFail = null;
    server.engine.notReady = null;
  }

  @Test
  void the_document_is_valid_openapi() throws Exception {
    ParseOptions options = new ParseOptions();
    options.setResolve(true);
    SwaggerParseResult result =
        new OpenAPIV3Parser().readContents(server.get("/openapi.yaml").body(), null, options);
    assertThat(result.getMessages()).isEmpty();
    assertThat(result.getOpenAPI().getPaths()).isNotEmpty();
  }

  private static EdgeContext context() {
    return EdgeContext.of(
        new Edge(server.system, null, ApiSettings.development(0), null, List.of()),
        server.engine,
        server.engine);
  }

  private static Router replica(EdgeContext context) {
    return Routes.ofReplica(
        context,
        server.engine,
        new BatchStream(context, server.engine),
        TestMembers.alone(),
        PublicLog.OFF,
        new Activity(server.engine, server.registry, InstantSource.system()),
        DiscardedTransfers.NONE,
        server.registry);
  }

  @Test
  void the_security_page_lists_exactly_the_paths_that_need_no_signature() throws IOException {
    String page = Files.readString(Path.of("../../docs/operate/security/access.md"));
    String list = page.split("These paths need no signature:", -1)[1].split("\\.\\s", -1)[0];
    assertThat(Pattern.compile("`([^`]+)`").matcher(list).results().map(path -> path.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            replica(context()).routes().stream()
                .filter(Router.Route::open)
                .map(Router.Route::template)
                .toList());
  }

  @Test
  void it_names_every_route_of_the_server_and_no_other() {
    EdgeContext context = context();
    Set<String> served = routes(replica(context));
    Set<String> documented = new TreeSet<>();
    document
        .get("paths")
        .properties()
        .forEach(
            path ->
                path.getValue()
                    .fieldNames()
                    .forEachRemaining(
                        method ->
                            documented.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));
    assertThat(documented).isEqualTo(served);
    ReplicaProxy proxy = new ReplicaProxy(context.edge(), new ReplicaWatch(List::of, null), null);
    assertThat(routes(Routes.ofGateway(context, proxy, server.registry))).isEqualTo(served);
    NodeReads node = new NodeReads(server.engine, PublicLog.OFF, server.registry, Runnable::run);
    assertThat(routes(Routes.ofRelay(proxy, node, ApiSettings.development(0).console())))
        .isEqualTo(served);
  }

  /** Generated clients refuse fields that a schema does not allow. */
  @Test
  void answers_are_open_to_new_fields_and_requests_are_closed() {
    List<String> wrong = new ArrayList<>();
    for (JsonNode path : document.get("paths")) {
      for (JsonNode method : path) {
        checkAdditional(method.path("requestBody"), false, new TreeSet<>(), wrong);
        checkAdditional(method.path("responses"), true, new TreeSet<>(), wrong);
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static void checkAdditional(
      JsonNode node, boolean open, Set<String> seen, List<String> wrong) {
    if (node.has("$ref")) {
      if (seen.add(node.get("$ref").asText())) {
        checkAdditional(schemas.resolve(node), open, seen, wrong);
      }
      return;
    }
    JsonNode additional = node.path("additionalProperties");
    if (node.has("properties") && (!additional.isBoolean() || additional.asBoolean() != open)) {
      wrong.add((open ? "answer: " : "request: ") + node.path("properties"));
    }
    node.forEach(child -> checkAdditional(child, open, seen, wrong));
  }

  @Test
  void every_operation_has_a_successful_answer() {
    List<String> without = new ArrayList<>();
    document
        .get("paths")
        .properties()
        .forEach(
            path ->
                path.getValue()
                    .properties()
                    .forEach(
                        method -> {
                          Set<String> statuses = new TreeSet<>();
                          method
                              .getValue()
                              .get("responses")
                              .fieldNames()
                              .forEachRemaining(statuses::add);
                          if (statuses.stream().noneMatch(status -> status.startsWith("2"))) {
                            without.add(method.getKey() + " " + path.getKey());
                          }
                        }));
    assertThat(without).isEmpty();
  }

  private static Set<String> routes(Router router) {
    Set<String> routes = new TreeSet<>();
    router.routes().forEach(route -> routes.add(route.method() + " " + route.template()));
    return routes;
  }

  @Test
  void every_documented_answer_is_given_and_has_its_shape() throws Exception {
    List<String> failures = new ArrayList<>();
    var paths = document.get("paths").properties().iterator();
    while (paths.hasNext()) {
      var path = paths.next();
      var methods = path.getValue().properties().iterator();
      while (methods.hasNext()) {
        var method = methods.next();
        Set<String> statuses = new TreeSet<>();
        method.getValue().get("responses").fieldNames().forEachRemaining(statuses::add);
        statuses.remove("default");
        statuses.removeIf(status -> needsActors(path.getKey(), status));
        for (String status : statuses) {
          check(method.getKey(), path.getKey(), status, failures);
          heal();
        }
      }
    }
    assertThat(failures).isEmpty();
  }

  /** Responses of guarded accounts' actors, which GuardedDocumentsTest checks with a real node. */
  private static boolean needsActors(String path, String status) {
    return status.equals("202")
        || (status.equals("200")
            && (path.matches(".*/(approvals|declines).*") || path.endsWith("/policy")));
  }

  private static void check(String method, String path, String status, List<String> failures)
      throws Exception {
    String what = method + " " + path + " " + status;
    ProvokedAnswers.Answer answer = answers.provoke(method, path, Integer.parseInt(status));
    if (answer.status() != Integer.parseInt(status)) {
      failures.add(what + ": answered " + answer.status() + " " + answer.body());
      return;
    }
    JsonNode response =
        schemas
            .resolve(document.at("/paths/" + path.replace("/", "~1") + "/" + method))
            .get("responses")
            .get(status);
    JsonNode content = schemas.resolve(response).get("content");
    String type = answer.type().replaceAll(";.*", "").trim();
    if (!content.has(type)) {
      failures.add(what + ": type " + type + " is not documented");
    } else if (type.endsWith("json")) {
      String problem =
          schemas.check(content.get(type).get("schema"), Json.mapper().readTree(answer.body()), "");
      if (problem != null) {
        failures.add(what + ": " + problem + " in " + answer.body());
      }
    }
  }
}

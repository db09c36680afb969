package io.tallystick.api.endpoint.batch;

import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ContentTypes;
import io.tallystick.api.http.Response;
import io.tallystick.api.http.Router;
import io.tallystick.protocol.member.Roles;
import io.tallystick.transparency.log.Tile;
import io.tallystick.transparency.log.Tile.Request;
import io.tallystick.transparency.receipt.ReceiptPage;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code GET /log/…}: public checkpoints and keys; access to tiles depends on a setting. */
public final class PublicLogReads {
  private static final int OK = 200;

  /** Checkpoints are signed once a second at most. */
  private static final String BRIEFLY = "max-age=1";

  /**
   * Tiles never change under one origin. A new origin after a restore may have others at the same
   * address, so they are not cached for ever.
   */
  private static final String A_DAY = "max-age=86400";

  private final PublicLog log;
  private final Executor aside;

  /**
   * @param aside reads the store
   */
  public PublicLogReads(PublicLog log, Executor aside) {
    this.log = log;
    this.aside = aside;
  }

  public Router addTo(Router router) {
    return router
        .open("/log/checkpoint", this::checkpoint)
        .open("/log/keys", this::keys)
        .open("/log/former", this::former)
        .open("/log/receipt.html", this::page)
        .getRest("/log/tile/{level}/{number}", log.hasPublicTiles(), this::tile);
  }

  private CompletionStage<Answer> checkpoint(ApiRequest request) {
    request.parameters();
    String checkpoint =
        log.checkpoint()
            .orElseThrow(
                () -> ApiError.CHECKPOINT_MISSING.error("no checkpoint: " + log.status().text()));
    return CompletableFuture.completedFuture(
        () -> plain(checkpoint).withField("Cache-Control", BRIEFLY));
  }

  private CompletionStage<Answer> former(ApiRequest request) {
    request.parameters();
    return text(
        log.former()
            .orElseThrow(
                () -> ApiError.FORMER_LOG_MISSING.error("the log never had another origin")));
  }

  private CompletionStage<Answer> keys(ApiRequest request) {
    request.parameters();
    return text(log.keys());
  }

  private CompletionStage<Answer> page(ApiRequest request) {
    request.parameters();
    byte[] page = ReceiptPage.html().getBytes(StandardCharsets.UTF_8);
    return CompletableFuture.completedFuture(() -> Response.of(OK, ContentTypes.HTML, page));
  }

  private static CompletionStage<Answer> text(String text) {
    return CompletableFuture.completedFuture(() -> plain(text));
  }

  private static Response plain(String text) {
    return Response.of(OK, ContentTypes.TEXT, text.getBytes(StandardCharsets.UTF_8));
  }

  private CompletionStage<Answer> tile(ApiRequest request) {
    if (!log.hasPublicTiles()) {
      request.require(Roles.AUDITOR);
    }
    request.parameters();
    Request asked =
        Tile.parse(request.pathValue(0) + '/' + request.pathValue(1))
            .orElseThrow(() -> ApiError.TILE_MALFORMED.error("this path is not a tile"));
    String kept = (log.hasPublicTiles() ? "public, " : "private, ") + A_DAY;
    return CompletableFuture.supplyAsync(
        () -> {
          Tile tile = asked.tile();
          Optional<byte[]> found = asked.isOfEntries() ? log.records(tile) : log.hashes(tile);
          byte[] bytes =
              found.orElseThrow(
                  () ->
                      ApiError.TILE_NOT_FOUND.error(
                          "the newest checkpoint does not cover this tile"));
          return () -> Response.of(OK, ContentTypes.BYTES, bytes).withField("Cache-Control", kept);
        },
        aside);
  }
}

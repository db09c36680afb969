package io.tallystick.api.endpoint;

import io.tallystick.api.http.ApiRequest;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Detects ambiguous paths. {@code /v1/accounts/fees/transfers} refers to the transfers of {@code
 * fees}, but a proxy that decodes {@code %2F} also produces it from a request for the account
 * {@code fees/transfers}. If that account exists too, the request is refused.
 */
public final class AmbiguousPath {
  private AmbiguousPath() {}

  /**
   * Fails with {@code path_ambiguous} (CONFLICT) if the path has another possible meaning.
   *
   * @param rest the path's last segment, such as {@code transfers}
   * @param find looks up an id
   */
  public static <T> CompletionStage<Void> check(
      ApiRequest request, String rest, Function<Id, CompletionStage<Optional<T>>> find) {
    Id other = request.isNamedInQuery() ? null : other(request, rest);
    if (other == null) {
      return CompletableFuture.completedStage(null);
    }
    return find.apply(other)
        .thenAccept(
            found -> {
              if (found.isPresent()) {
                throw ambiguous(request.pathValue(0), rest);
              }
            });
  }

  private static Id other(ApiRequest request, String rest) {
    try {
      return Id.parse(request.pathValue(0) + "/" + rest, request.submitter().scope());
    } catch (TallystickException noName) {
      return null;
    }
  }

  private static TallystickException ambiguous(String name, String rest) {
    return ProtocolError.PATH_AMBIGUOUS.field(
        "path",
        name + "/" + rest,
        "since "
            + name
            + "/"
            + rest
            + " also exists, pass the name in the query: /-?id="
            + name
            + "/"
            + rest
            + " or /-/"
            + rest
            + "?id="
            + name);
  }
}

package io.tallystick.cli.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Retries;
import java.time.Duration;
import java.util.function.Consumer;

/** Requests changes of a cluster's members and leader. */
public final class MemberChanges {
  /** A node responds to a handover only when it is over, which takes longer than a status. */
  public static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(15);

  private static final long LOOK_FOR_MS = 10_000;
  private static final int ATTEMPTS_MAX = 5;

  private MemberChanges() {}

  /**
   * Sends a change based on the current members and leader. If these have changed meanwhile, sends
   * it again based on the new ones, since the intended result is the same.
   */
  public static void send(ApiClient api, Consumer<String> change) {
    for (int attempt = 1; ; attempt++) {
      String version = Members.read(api, Retries.of(LOOK_FOR_MS)).version();
      try {
        change.accept(version);
        return;
      } catch (TallystickException refused) {
        if (!refused.is(AccountError.VERSION_CONFLICT) || attempt == ATTEMPTS_MAX) {
          throw refused;
        }
      }
    }
  }

  public static void handOverTo(ApiClient api, int node) {
    send(
        api,
        version ->
            api.post(
                "/v1/cluster/leader",
                JsonNodeFactory.instance.objectNode().put("node", node).put("version", version)));
  }
}

package io.tallystick.cli.command.log;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.ServerHead;
import io.tallystick.cli.console.Remedies;
import io.tallystick.client.ApiClient;
import io.tallystick.client.error.ClientError;
import io.tallystick.options.Failure;
import io.tallystick.recovery.verify.KnownBatch;
import java.util.Optional;
import java.util.UUID;

/**
 * The head reported by the server that runs on a data folder.
 *
 * @param head empty if the server has no batch yet or did not respond
 * @param problem why there is no answer, with the remedy
 */
record StatedHead(Optional<KnownBatch> head, Optional<String> problem) {
  static final StatedHead NOT_ASKED = new StatedHead(Optional.empty(), Optional.empty());

  private static StatedHead unknown(String reason) {
    return new StatedHead(
        Optional.empty(),
        Optional.of("missing batches at the end may go unnoticed, since " + reason));
  }

  /**
   * Asks a server for its head, which matters only if the server has the folder's ledger.
   *
   * @param expected whether a server must respond; otherwise a closed port is no problem
   * @param group the folder's ledger group; empty if it has none
   */
  static StatedHead ask(ApiClient api, boolean expected, Optional<UUID> group) {
    try {
      Optional<KnownBatch> head = ServerHead.of(StatusDocument.of(api.get("/v1/status")));
      if (head.isPresent() && group.isPresent()) {
        UUID served = ServerHead.group(api.get("/v1/batches/" + head.get().height()));
        if (!served.equals(group.get())) {
          return unknown(
              "the server at "
                  + api.base()
                  + " serves another ledger; set --url to the folder's own server, "
                  + "or --expect to a known head");
        }
      }
      return new StatedHead(head, Optional.empty());
    } catch (TallystickException failure) {
      if (failure.is(ClientError.UNREACHABLE) && !expected) {
        return NOT_ASKED;
      }
      Failure explained = Remedies.explain(failure);
      String why = (explained.message() + " " + explained.next()).strip();
      return unknown("the server at " + api.base() + " did not report its head: " + why);
    }
  }
}

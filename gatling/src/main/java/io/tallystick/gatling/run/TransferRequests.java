package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.exec;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.Session;
import io.tallystick.gatling.feed.FedTransfers;
import io.tallystick.gatling.transfer.Answer;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Transfer;
import io.tallystick.gatling.transfer.TransferFlag;
import io.tallystick.gatling.transfer.TransferId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Requests with transfers from the session. A request fails unless every row returns {@code
 * created}, since a run uses each id once.
 */
public final class TransferRequests {
  private static final String FIRST = "tallystick.first";
  private static final String SECOND = "tallystick.second";

  private final BodyFormat format;
  private final MeasuredRequests requests;

  TransferRequests(BodyFormat format, MeasuredRequests requests) {
    this.format = format;
    this.requests = requests;
  }

  /**
   * @param name of the request in the report
   * @param key session attribute with the {@code List<Transfer>}
   * @param rows number of transfers in the list
   */
  public ChainBuilder post(String name, String key, int rows) {
    return post(name, key, session -> rows);
  }

  /** Sends a list of any length. */
  public ChainBuilder post(String name, String key) {
    return post(name, key, session -> size(session, key));
  }

  /**
   * Sends a list of any length. Chains with a post or void follow in a second request, once the
   * first has created their holds.
   */
  public ChainBuilder postHoldsFirst(String name, String key) {
    return exec(session -> split(session, FedTransfers.in(session, key)))
        .doIf(session -> size(session, FIRST) > 0)
        .then(post(name, FIRST))
        .doIf(
            session ->
                size(session, SECOND) > 0
                    && (size(session, FIRST) == 0
                        || MeasuredRequests.responseMs(session).isPresent()))
        .then(post(name, SECOND));
  }

  private static Session split(Session session, List<Transfer> rows) {
    List<Transfer> first = new ArrayList<>();
    List<Transfer> second = new ArrayList<>();
    int from = 0;
    boolean resolves = false;
    for (int row = 0; row < rows.size(); row++) {
      resolves |= !rows.get(row).pendingId().equals(TransferId.NONE);
      if (!rows.get(row).has(TransferFlag.LINKED) || row == rows.size() - 1) {
        (resolves ? second : first).addAll(rows.subList(from, row + 1));
        from = row + 1;
        resolves = false;
      }
    }
    return session.set(FIRST, first).set(SECOND, second);
  }

  private static int size(Session session, String key) {
    return FedTransfers.in(session, key).size();
  }

  private ChainBuilder post(String name, String key, ToIntFunction<Session> rows) {
    return requests.send(
        name,
        requests.post(name, format, session -> FedTransfers.in(session, key)),
        rows,
        (session, body) ->
            Answer.toTransfers(
                MeasuredRequests.statusOf(session), body, format, rows.applyAsInt(session)));
  }
}

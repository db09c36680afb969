package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads an account's transfers, oldest first. The server returns them newest first, from the
 * account's own records. For a long history only the cursors are kept, and most pages are read
 * twice.
 */
final class AccountHistory {
  /** Maximum number of pages in memory, about 30 MB. */
  private static final int PAGES_MAX = 50;

  private final ApiClient api;
  private final String path;

  /** Cursors of the pages, newest first. */
  private final List<String> cursors = new ArrayList<>();

  /** The oldest pages read, newest first. */
  private final Deque<List<SettledTransfer>> oldest = new ArrayDeque<>();

  /**
   * Part of an account's history.
   *
   * @param fromNs not before, in nanoseconds since 1970
   * @param toNs not after
   */
  AccountHistory(ApiClient api, String account, long fromNs, long toNs) {
    this.api = api;
    this.path =
        "/v1/accounts/%s/transfers?from=%d&to=%d&limit=%d"
            .formatted(ApiClient.encode(account), fromNs, toNs, Pages.PAGE_ROWS);
  }

  /** Passes on the transfers, without those that settle meanwhile. */
  void forEach(Consumer<SettledTransfer> each) {
    JsonNode page = api.get(path);
    // Kept, since a second read would include transfers settled meanwhile.
    List<SettledTransfer> newest = rows(page);
    for (String cursor = cursor(page); !cursor.isEmpty(); cursor = cursor(page)) {
      page = api.get(at(cursor));
      cursors.add(cursor);
      oldest.addLast(rows(page));
      if (oldest.size() > PAGES_MAX) {
        oldest.removeFirst();
      }
    }
    for (int at = cursors.size() - 1; at >= 0; at--) {
      give(oldest.isEmpty() ? rows(api.get(at(cursors.get(at)))) : oldest.removeLast(), each);
    }
    give(newest, each);
  }

  private static void give(List<SettledTransfer> newestFirst, Consumer<SettledTransfer> each) {
    Collections.reverse(newestFirst);
    newestFirst.forEach(each);
  }

  private String at(String cursor) {
    return path + "&cursor=" + ApiClient.encode(cursor);
  }

  private static String cursor(JsonNode page) {
    return Json.text(page, "cursor");
  }

  private static List<SettledTransfer> rows(JsonNode page) {
    List<SettledTransfer> rows = new ArrayList<>();
    page.path("transfers").forEach(row -> rows.add(SettledTransfer.of(row)));
    return rows;
  }
}

package io.tallystick.program.remote;

import io.tallystick.client.ApiClient;
import io.tallystick.client.Page;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Reads an account's transfers, oldest first. The server returns them newest first, from the
 * account's own records. For a long history only the cursors are kept, and most pages are read
 * twice.
 */
final class AccountHistory {
  /** Maximum number of pages in memory, about 30 MB. */
  private static final int PAGES_MAX = 50;

  private AccountHistory() {}

  /** The path of an account's transfers from a time on, in nanoseconds since 1970. */
  static String path(String account, long fromNs) {
    return "/v1/accounts/"
        + ApiClient.encode(account)
        + "/transfers?from="
        + OldestFirst.from(fromNs);
  }

  /** Passes on the transfers, without those that settle meanwhile. */
  static void forEach(ApiClient api, String path, Consumer<SettledTransfer> each) {
    // Kept, since a second read would include transfers settled meanwhile.
    Page<SettledTransfer> newest = Pages.transferPage(api, path, "");
    Deque<String> cursors = new ArrayDeque<>();
    Deque<Page<SettledTransfer>> oldest = new ArrayDeque<>();
    for (Page<SettledTransfer> page = newest; !page.isLast(); page = oldest.getFirst()) {
      cursors.addFirst(page.cursor());
      oldest.addFirst(Pages.transferPage(api, path, page.cursor()));
      if (oldest.size() > PAGES_MAX) {
        oldest.removeLast();
      }
    }
    for (String cursor : cursors) {
      give(oldest.isEmpty() ? Pages.transferPage(api, path, cursor) : oldest.removeFirst(), each);
    }
    give(newest, each);
  }

  private static void give(Page<SettledTransfer> newestFirst, Consumer<SettledTransfer> each) {
    Collections.reverse(newestFirst.rows());
    newestFirst.rows().forEach(each);
  }
}

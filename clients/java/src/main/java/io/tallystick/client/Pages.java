package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads paginated lists. */
public final class Pages {
  /** Maximum number of rows per request. */
  public static final int PAGE_ROWS = 1_000;

  private Pages() {}

  /**
   * The first rows of a list.
   *
   * @param path may have parameters
   * @param list name of the list in the response
   */
  public static List<JsonNode> first(ApiClient api, String path, String list, int rows) {
    List<JsonNode> all = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page = api.get(page(path, Math.min(PAGE_ROWS, rows - all.size()), cursor));
      page.path(list).forEach(all::add);
      cursor = Json.text(page, "cursor");
    } while (!cursor.isEmpty() && all.size() < rows);
    return all;
  }

  /** Passes on all rows of a list. */
  public static void forEach(ApiClient api, String path, String list, Consumer<JsonNode> row) {
    rows(api, path, list).forEach(row);
  }

  /** All rows of a list, of which one page is in memory. */
  public static Stream<JsonNode> rows(ApiClient api, String path, String list) {
    return PageStream.of(api, path, list, each -> each);
  }

  /**
   * All transfers of a search or of an account's history, with the ids that their senders wrote.
   *
   * @param firstRows size of the first page; later ones grow. A small one spares the server work if
   *     the caller stops early
   */
  public static Stream<SettledTransfer> transfers(ApiClient api, String path, int firstRows) {
    return PageStream.of(api, path, Page.ofTransfers("transfers", ListedIds.AS_SENT), firstRows);
  }

  /**
   * One full page of the same.
   *
   * @param after the cursor of the previous page; empty for the first one
   */
  public static Page<SettledTransfer> transferPage(ApiClient api, String path, String after) {
    return api.stream(
        page(path, PAGE_ROWS, after), Page.ofTransfers("transfers", ListedIds.AS_SENT));
  }

  /**
   * Passes on all following pages.
   *
   * @param after the cursor of the previous page; empty for all pages
   */
  public static void from(ApiClient api, String path, String after, Consumer<JsonNode> each) {
    String cursor = after;
    do {
      JsonNode page = api.get(page(path, PAGE_ROWS, cursor));
      each.accept(page);
      cursor = Json.text(page, "cursor");
    } while (!cursor.isEmpty());
  }

  static String page(String path, int rows, String cursor) {
    String limited = path + (path.contains("?") ? "&" : "?") + "limit=" + rows;
    return cursor.isEmpty() ? limited : limited + "&cursor=" + ApiClient.encode(cursor);
  }
}

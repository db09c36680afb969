package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The rows of a list, loaded lazily page by page. Not thread-safe. */
final class PageStream<T> implements Iterator<T> {
  private static final int GROWTH = 8;

  private final ApiClient api;
  private final String path;
  private final JsonStream.Reader<Page<T>> reader;
  private Iterator<T> rows = Collections.emptyIterator();
  private int pageRows;
  private String cursor = "";
  private boolean last;

  private PageStream(ApiClient api, String path, JsonStream.Reader<Page<T>> reader, int firstRows) {
    this.api = api;
    this.path = path;
    this.reader = reader;
    this.pageRows = Math.max(1, Math.min(Pages.PAGE_ROWS, firstRows));
  }

  /**
   * Creates a stream that keeps one page in memory.
   *
   * @param list field with the rows in each response
   */
  static <T> Stream<T> of(ApiClient api, String path, String list, Function<JsonNode, T> row) {
    return of(
        api, path, Page.reader(list, json -> row.apply(json.readValueAsTree())), Pages.PAGE_ROWS);
  }

  /** The same with pages that grow from {@code firstRows} to {@link Pages#PAGE_ROWS}. */
  static <T> Stream<T> of(
      ApiClient api, String path, JsonStream.Reader<Page<T>> reader, int firstRows) {
    int traits = Spliterator.ORDERED | Spliterator.NONNULL;
    Iterator<T> rows = new PageStream<>(api, path, reader, firstRows);
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(rows, traits), false);
  }

  @Override
  public boolean hasNext() {
    // An empty page is not necessarily the last.
    while (!rows.hasNext() && !last) {
      Page<T> page = api.stream(Pages.page(path, pageRows, cursor), reader);
      rows = page.rows().iterator();
      cursor = page.cursor();
      last = page.isLast();
      pageRows = Math.min(Pages.PAGE_ROWS, GROWTH * pageRows);
    }
    return rows.hasNext();
  }

  @Override
  public T next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the list has ended");
    }
    return rows.next();
  }
}

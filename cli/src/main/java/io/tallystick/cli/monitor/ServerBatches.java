package io.tallystick.cli.monitor;

import io.tallystick.base.LittleEndian;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.ApiClient;
import java.util.Optional;

/**
 * Fetches sealed batches from a server, a few MiB per response. Only one response is kept in
 * memory.
 */
final class ServerBatches implements SealedBatchSource {
  private static final String TYPE = "application/vnd.tallystick.batches";

  private final ApiClient api;
  private final long recordsMax;

  /** Height and start of the hash after which the next response begins. */
  private String after;

  private long height;
  private long records;
  private byte[] page = new byte[0];
  private int at;

  /**
   * The batches after a known one.
   *
   * @param recordsMax stops after the first batch that reaches this number of records in the log
   */
  ServerBatches(ApiClient api, Optional<BatchHead> known, long recordsMax) {
    this.api = api;
    this.recordsMax = recordsMax;
    this.height = known.map(BatchHead::height).orElse(0L);
    this.records = known.map(BatchHead::recordCount).orElse(0L);
    this.after = known.map(head -> eventId(head.height(), head.hash().toString())).orElse("0");
  }

  private static String eventId(long height, String hash) {
    return height + "-" + hash.substring(0, 8);
  }

  @Override
  public Optional<SourcedBatch> next() {
    if (records >= recordsMax) {
      return Optional.empty();
    }
    if (at == page.length) {
      page = api.getBytes("/v1/batches?after=" + after, TYPE);
      at = 0;
    }
    if (page.length == 0) {
      return Optional.empty();
    }
    int length = page.length - at < Integer.BYTES ? -1 : LittleEndian.getInt(page, at);
    int from = at + Integer.BYTES;
    if (length < SealedBatch.PREAMBLE_BYTES || length > page.length - from) {
      throw CommandError.BATCH_CUT.error("the answer ends within a batch");
    }
    at = from + length;
    height++;
    // Not verified yet; an invalid batch ends the verification before the next request.
    SealedBatch batch = SealedBatch.ofChecked(page, from);
    records = batch.header().recordsThrough();
    after = eventId(height, batch.hash().toString());
    return Optional.of(new SourcedBatch(page, from, length, place(), 0));
  }

  @Override
  public String place() {
    return api.base() + "/v1/batches/" + height;
  }

  @Override
  public long placeOffset() {
    return 0;
  }
}

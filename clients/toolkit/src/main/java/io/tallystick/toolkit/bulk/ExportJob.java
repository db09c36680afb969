package io.tallystick.toolkit.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.batch.BatchLimits;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.client.Retries;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.tables.DiskFailure;
import io.tallystick.tables.TableWriter;
import io.tallystick.toolkit.changes.ChangeExport;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Progress;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Exports accounts and transfers as CSV, both as of one batch, transfers in settlement order. A
 * file gets its final name only once it is complete.
 */
public final class ExportJob {
  /** Id prefix of the void that represents an expired hold. */
  static final String EXPIRED = "expired:";

  private static final int BATCHES_AT_ONCE = 1_000;
  private static final int CHANGES_AT_ONCE = 10_000;
  private static final int RECORDS_OF_BATCH_MAX = BatchLimits.RECORDS_MAX;
  private static final long NANOS_PER_MS = 1_000_000L;
  private static final String CLOSED = AccountFlags.names(AccountFlags.CLOSED).get(0);
  private static final String RESTRICTED = AccountFlag.RESTRICTED.wireName();
  private static final String GUARDED = AccountFlags.names(AccountFlags.GUARDED).get(0);

  private final ApiClient first;
  private final ApiClient api;
  private final Retries retries;
  private final Progress progress;
  private final LongSupplier nanoTime;
  private long accounts;
  private long guarded;
  private long transfers;

  /**
   * @param retries for all requests but the first ones, which show whether a server is reachable
   */
  public ExportJob(ApiClient api, Retries retries, Progress progress, LongSupplier nanoTime) {
    this.first = api;
    this.api = api.askingAgain(retries);
    this.retries = retries;
    this.progress = progress;
    this.nanoTime = nanoTime;
  }

  public Summary run(ExportOptions files) throws IOException {
    if (files.accounts().isPresent() && files.transfers().isPresent()) {
      SameFile.refuse(files.accounts().get(), files.transfers());
      SameFile.refuse(partOf(files.accounts().get()), files.transfers());
      SameFile.refuse(partOf(files.transfers().get()), files.accounts());
    }
    long start = nanoTime.getAsLong();
    Ledgers ledgers = Ledgers.read(first);
    // A search waits until all that any node has acknowledged is sealed here; the status does not.
    first.get("/v1/transfers?limit=1");
    long height = Json.number(first.get("/v1/status"), "sealed_height");
    if (files.accounts().isPresent()) {
      write(
          files.accounts().get(),
          files.spreadsheet(),
          AccountColumns.EXPORTED,
          out -> exportAccounts(out, ledgers, height));
    }
    if (files.transfers().isPresent()) {
      write(
          files.transfers().get(),
          files.spreadsheet(),
          TransferColumns.EXPORTED,
          out -> exportTransfers(out, ledgers, height, start));
    }
    return new Summary(accounts, guarded, transfers, height, nanoTime.getAsLong() - start);
  }

  /**
   * Result of an export.
   *
   * @param guarded number of guarded accounts; an import cannot debit them
   */
  public record Summary(
      long accounts, long guarded, long transfers, long height, long elapsedNanos) {
    public ObjectNode toJson() {
      return JsonNodeFactory.instance
          .objectNode()
          .put("accounts", accounts)
          .put("guarded_accounts", guarded)
          .put("transfers", transfers)
          .put("height", height)
          .put("elapsed_ms", elapsedNanos / NANOS_PER_MS);
    }
  }

  @FunctionalInterface
  private interface Export {
    void writeTo(TableWriter out) throws IOException;
  }

  /** Temporary name of a file that is still being written. */
  public static Path partOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".partial");
  }

  private static void write(Path file, boolean spreadsheet, List<String> columns, Export export)
      throws IOException {
    Path partial = partOf(file);
    Writer text = Files.newBufferedWriter(partial, StandardCharsets.UTF_8);
    try (text;
        TableWriter out =
            spreadsheet
                ? TableWriter.forSpreadsheet(text)
                : TableWriter.withFreeText(text, columns.indexOf(TransferColumns.NOTE))) {
      out.row(columns.toArray(String[]::new));
      export.writeTo(out);
    } catch (UncheckedIOException e) {
      throw DiskFailure.notWritten(partial, e.getCause());
    } catch (IOException e) {
      throw DiskFailure.notWritten(partial, e);
    }
    WholeFile.publish(partial, file);
  }

  private void exportAccounts(TableWriter out, Ledgers ledgers, long height) {
    long timestampNs = height == 0 ? 0 : Json.number(batchesAfter(height - 1).get(0), "timestamp");
    new AccountsAtTime(first, retries, timestampNs)
        .forEach(
            (row, balances) -> {
              List<String> flags = flagsAtCreation(row);
              writeRow(out, accountRow(row, balances, flags, ledgers.ofAnswer(row)));
              accounts++;
              guarded += flags.contains(GUARDED) ? 1 : 0;
              progress.update(() -> "accounts  " + Quantities.count(accounts));
            });
    progress.finish("accounts  " + Quantities.count(accounts));
  }

  /**
   * Flags for creating the account again. An account that a transfer closed must be created open so
   * that its transfers can settle; the last of them closes it. An account created closed has no
   * transfers.
   */
  private List<String> flagsAtCreation(JsonNode row) {
    List<String> flags = Json.texts(row, "flags");
    if (flags.contains(CLOSED)) {
      String path = "/v1/accounts/" + ApiClient.encode(Json.text(row, "id")) + "/transfers";
      if (!Pages.first(api, path, "transfers", 1).isEmpty()) {
        flags.remove(CLOSED);
      }
    }
    if (row.path("restricted").asBoolean()) {
      flags.add(RESTRICTED);
    }
    return flags;
  }

  private void exportTransfers(TableWriter out, Ledgers ledgers, long lastHeight, long start) {
    ExportedChains chains =
        new ExportedChains(row -> writeRow(out, transferRow(row, ledgers.ofAnswer(row))));
    try {
      exportChanges(chains, lastHeight, start);
    } catch (TallystickException e) {
      if (!e.is(ProtocolError.PATH_UNKNOWN) || transfers > 0) {
        throw e;
      }
      exportBatches(chains, lastHeight, start);
    }
    chains.finish();
    progress.finish(transfersText(lastHeight, lastHeight, start));
  }

  /** A request covers thousands of batches, of which a member sees only its own transfers. */
  private void exportChanges(ExportedChains out, long lastHeight, long start) {
    String cursor = ChangeExport.START;
    for (boolean isMore = true; isMore; ) {
      JsonNode page =
          api.get("/v1/changes?limit=" + CHANGES_AT_ONCE + "&after=" + ApiClient.encode(cursor));
      for (JsonNode row : page.path("changes")) {
        long height = Json.number(row, "height");
        if (height > lastHeight) {
          return;
        }
        export(out, row);
        progress.update(() -> transfersText(height, lastHeight, start));
      }
      cursor = Json.text(page, "cursor");
      isMore = page.path("more").asBoolean();
    }
  }

  /** For nodes of releases without {@code /v1/changes}. */
  private void exportBatches(ExportedChains out, long lastHeight, long start) {
    long height = 0;
    while (height < lastHeight) {
      for (JsonNode batch : batchesAfter(height)) {
        height = Json.number(batch, "height");
        if (height > lastHeight) {
          break;
        }
        if (Json.number(batch, "count") > 0) {
          recordsOf(height).forEach(row -> export(out, row));
        }
        long done = height;
        progress.update(() -> transfersText(done, lastHeight, start));
      }
    }
  }

  /**
   * At least one batch. In a cluster, the next node asked may not have sealed what the previous one
   * had.
   */
  private JsonNode batchesAfter(long height) {
    String path = "/v1/batches?after=" + height + "&limit=" + BATCHES_AT_ONCE;
    return sealed(
        () -> {
          JsonNode batches = first.get(path).path("batches");
          return batches.isEmpty() ? Optional.empty() : Optional.of(batches);
        });
  }

  private JsonNode recordsOf(long height) {
    String path = "/v1/batches/" + height + "/records?limit=" + RECORDS_OF_BATCH_MAX;
    return sealed(
        () -> {
          try {
            return Optional.of(first.get(path).path("records"));
          } catch (TallystickException e) {
            if (e.kind() != ErrorKind.NOT_FOUND) {
              throw e;
            }
            return Optional.empty();
          }
        });
  }

  private JsonNode sealed(Supplier<Optional<JsonNode>> read) {
    return retries.run(
        () ->
            read.get()
                .orElseThrow(
                    () ->
                        ToolkitError.BATCH_NOT_SEALED.error(
                            "The node that answered lacks settled batches; the export is"
                                + " incomplete.")));
  }

  private void export(ExportedChains out, JsonNode row) {
    String type = Json.text(row, "type");
    if (type.equals("transfer_created") || type.equals("pending_expired")) {
      out.add(type.equals("pending_expired") ? asVoid(row) : row);
      transfers++;
    }
  }

  /**
   * Writes an expiry as an equivalent void. Otherwise an import would hold the amount again and
   * refuse transfers that settled with the released funds.
   */
  private static JsonNode asVoid(JsonNode expired) {
    ObjectNode row = expired.deepCopy();
    row.put("id", EXPIRED + Json.text(expired, "pending_id"));
    row.putArray("flags").add("void_pending_transfer");
    return row;
  }

  private String transfersText(long height, long lastHeight, long start) {
    long elapsed = nanoTime.getAsLong() - start;
    return "transfers "
        + Progress.bar(height, lastHeight)
        + "  "
        + Quantities.count(transfers)
        + " rows, "
        + Quantities.rate(transfers, elapsed)
        + Progress.remaining(height, lastHeight, elapsed);
  }

  private static String[] accountRow(
      JsonNode row, JsonNode balances, List<String> flags, LedgerInfo ledger) {
    return new String[] {
      Json.text(row, "id"),
      ledger.code(),
      Json.text(row, "code"),
      String.join("|", flags),
      ledger.amount(Json.text(balances, "debits_pending")),
      ledger.amount(Json.text(balances, "debits_posted")),
      ledger.amount(Json.text(balances, "credits_pending")),
      ledger.amount(Json.text(balances, "credits_posted")),
      unlessZero(row, "user_data_128"),
      unlessZero(row, "user_data_64"),
      unlessZero(row, "user_data_32"),
      Json.text(row, "timestamp"),
      Long.toString(ledger.unsignedNumber()),
      Integer.toString(ledger.scale()),
      ledger.issueAccount(),
      ledger.registrar(),
      ledger.registrar().isEmpty() ? "" : Json.text(row, "owner")
    };
  }

  private static String[] transferRow(JsonNode row, LedgerInfo ledger) {
    int userData32 = (int) Json.number(row, "user_data_32");
    boolean date = Times.isValueDate(userData32);
    return new String[] {
      Json.text(row, "id"),
      unlessZero(row, "debit_account_id"),
      unlessZero(row, "credit_account_id"),
      requested(row, ledger),
      ledger.code(),
      Json.text(row, "code"),
      date ? Times.formatValueDate(userData32) : "",
      flags(row),
      unlessZero(row, "pending_id"),
      unlessZero(row, "timeout"),
      unlessZero(row, "user_data_128"),
      unlessZero(row, "user_data_64"),
      date ? "" : unlessZero(row, "user_data_32"),
      ledger.amount(Json.text(row, "amount")),
      Json.text(row, "timestamp"),
      Json.text(row, "note"),
      Json.text(row, "name"),
      Json.text(row, "submitter"),
      Json.text(row, "key"),
      Json.text(row, "agent"),
      Json.text(row, "condition"),
      Json.text(row, "fulfilment")
    };
  }

  /**
   * With the flag of an escrow, so that an earlier release cannot import it as an ordinary hold.
   */
  private static String flags(JsonNode row) {
    List<String> flags = Json.texts(row, "flags");
    int terms =
        (row.has("agent") ? TransferFlags.ESCROW : 0)
            | (row.has("condition") ? TransferFlags.HASHLOCK : 0);
    flags.addAll(TransferFlags.names(terms));
    return String.join("|", flags);
  }

  /** The requested amount; empty for a post of the full held amount. */
  private static String requested(JsonNode row, LedgerInfo ledger) {
    String minor = Json.text(row, "requested_amount");
    boolean all =
        Json.texts(row, "flags").contains("post_pending_transfer")
            && minor.equals(Long.toString(Amounts.AMOUNT_MAX));
    return all ? "" : ledger.amount(minor);
  }

  private static String unlessZero(JsonNode row, String field) {
    String text = Json.text(row, field);
    return text.equals("0") ? "" : text;
  }

  private static void writeRow(TableWriter out, String[] fields) {
    try {
      out.row(fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

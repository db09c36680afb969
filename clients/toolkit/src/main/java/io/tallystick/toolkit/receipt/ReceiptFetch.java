package io.tallystick.toolkit.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.receipt.ReceiptExtra.Proved;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.receipt.LogProof;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Fetches a payment's receipt from a node, once a checkpoint covers the payment. */
public final class ReceiptFetch {
  private static final String CHECKPOINT = "/log/checkpoint";

  /** A checkpoint is signed every second; the journal may lag behind it. */
  private static final long CHECKPOINT_S_MAX = 60;

  private static final long BETWEEN_ATTEMPTS_MS = 200;

  private final ApiClient api;
  private final BooleanSupplier pause;
  private final String participant;

  /** Waits up to a minute from now for a checkpoint. */
  public static ReceiptFetch patient(ApiClient api, String participant) {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(CHECKPOINT_S_MAX);
    return new ReceiptFetch(
        api,
        participant,
        () -> {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BETWEEN_ATTEMPTS_MS));
          return System.nanoTime() < until;
        });
  }

  /**
   * @param participant owner of the names that the server shows; empty for an operator
   * @param pause waits before the next attempt; returns false to give up
   */
  public ReceiptFetch(ApiClient api, String participant, BooleanSupplier pause) {
    this.api = api;
    this.participant = participant;
    this.pause = pause;
  }

  /**
   * The receipt of a transfer.
   *
   * @param path of the transfer in the API
   * @param shown the API's response for the transfer
   */
  public LogProof fetch(String path, JsonNode shown) {
    SignedNote checkpoint = covering(path);
    long size = CheckpointText.read(checkpoint.text()).size();
    JsonNode proof = proof(path, size);
    byte[] record = record(proof);
    Optional<Proved> hold =
        StoredRecord.related(record, 0) == StoredRecord.NONE
            ? Optional.empty()
            : Optional.of(proved("/v1/transfers/" + pendingId(record), size));
    byte[] accounts = hold.map(Proved::record).orElse(record);
    String id = Json.text(shown, shown.has("name") ? "name" : "id");
    String submitter = shown.has("submitter") ? Json.text(shown, "submitter") : participant;
    ReceiptExtra extra =
        new ReceiptExtra(
            record,
            name(id, submitter, RecordIds.transfer(record)),
            name(Json.text(shown, "debit_account_id"), participant, RecordIds.debit(accounts)),
            name(Json.text(shown, "credit_account_id"), participant, RecordIds.credit(accounts)),
            ledger(TransferRequest.ledger(accounts, 0), size),
            hold);
    LogProof receipt =
        new LogProof(extra.write(), Json.number(proof, "number"), path(proof), checkpoint);
    if (!receipt.proves(CheckedReceipt.leaf(record))) {
      requireSigning();
      throw ToolkitError.RECORD_NOT_IN_LOG.error(
          "The server's signed checkpoint does not contain the record that it shows.");
    }
    return receipt;
  }

  /** Empty for a refused transfer that names no ledger, or one that does not exist. */
  private Optional<Proved> ledger(int number, long size) {
    try {
      return number == 0
          ? Optional.empty()
          : Optional.of(proved("/v1/ledgers/" + Integer.toUnsignedString(number), size));
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Waits for a checkpoint that covers the transfer; returns the newest one. */
  SignedNote covering(String path) {
    while (true) {
      TallystickException missing;
      try {
        SignedNote checkpoint = SignedNote.read(api.getBytes(CHECKPOINT, "text/plain"));
        proof(path, CheckpointText.read(checkpoint.text()).size());
        return checkpoint;
      } catch (TallystickException e) {
        if (e.kind() != ErrorKind.UNAVAILABLE) {
          requireSigning();
        }
        if (e.kind() != ErrorKind.NOT_FOUND) {
          throw e;
        }
        missing = e;
      }
      if (!pause.getAsBoolean()) {
        throw ToolkitError.CHECKPOINT_BEHIND.error(
            "The transfer is recorded, but no signed checkpoint covers it yet.", missing);
      }
    }
  }

  /** Fails if the log signs nothing more, so that waiting is of no use. */
  private void requireSigning() {
    LogState state = LogState.of(api);
    if (state.isForked() || state.lacksKeys()) {
      throw (state.isForked() ? ToolkitError.LOG_FORKED : ToolkitError.LOG_UNSIGNED)
          .error(
              "The transfer is recorded, but has no receipt. The public log reports "
                  + state.text());
    }
  }

  private JsonNode proof(String path, long size) {
    return api.get(path + "/proof?tree_size=" + size);
  }

  private static String pendingId(byte[] record) {
    return "0x"
        + HexFormat.of().toHexDigits(TransferRequest.pendingIdHigh(record, 0))
        + HexFormat.of().toHexDigits(TransferRequest.pendingIdLow(record, 0));
  }

  Proved proved(String path, long size) {
    return proved(proof(path, size));
  }

  /** The record that ended the hold at a path. */
  Proved provedResolution(String path, long size) {
    return proved(api.get(path + "/proof?resolution=true&tree_size=" + size));
  }

  private static Proved proved(JsonNode proof) {
    return new Proved(record(proof), Json.number(proof, "number"), path(proof));
  }

  private static byte[] record(JsonNode proof) {
    return HexFormat.of().parseHex(Json.text(proof, "record"));
  }

  private static List<Hash> path(JsonNode proof) {
    List<Hash> path = new ArrayList<>();
    Json.texts(proof, "path").forEach(hex -> path.add(Hash.parse(hex)));
    return path;
  }

  /**
   * The name in a form that third parties can check; empty if it does not match the record's id.
   */
  private static String name(String shown, String scope, Id id) {
    return Stream.of(shown, "@" + scope + '/' + shown)
        .filter(name -> RecordIds.isNameOf(name, id))
        .findFirst()
        .orElse("");
  }
}

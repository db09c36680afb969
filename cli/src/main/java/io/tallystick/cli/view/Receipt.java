package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.client.Json;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.InclusionProof;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.tables.TextTable;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A transfer's receipt: its record, the header of a batch whose Merkle root covers it, and the path
 * between them (RFC 6962). It is verified here, from the bytes. Only the header's hash is taken
 * from the server; compare it with a head from another source.
 */
public final class Receipt {
  private final byte[] record;
  private final InclusionProof proof;
  private final BatchHeader header;
  private final Hash statedHash;
  private final boolean ofAnother;

  private Receipt(
      byte[] record, InclusionProof proof, BatchHeader header, Hash statedHash, boolean ofAnother) {
    this.record = record;
    this.proof = proof;
    this.header = header;
    this.statedHash = statedHash;
    this.ofAnother = ofAnother;
  }

  /**
   * Reads a server's proof.
   *
   * @throws TallystickException code {@code answer_not_understood}
   */
  public static Receipt of(JsonNode json) {
    try {
      List<Hash> path = new ArrayList<>();
      Json.texts(json, "path").forEach(hex -> path.add(Hash.parse(hex)));
      JsonNode batch = json.path("batch");
      byte[] headerBytes = HexFormat.of().parseHex(Json.text(batch, "header"));
      if (headerBytes.length != BatchHeader.BYTES) {
        throw notUnderstood(null);
      }
      return new Receipt(
          HexFormat.of().parseHex(Json.text(json, "record")),
          new InclusionProof(Json.number(json, "number"), Json.number(json, "tree_size"), path),
          BatchHeader.decode(headerBytes, 0),
          Hash.parse(Json.text(batch, "hash")),
          false);
    } catch (IllegalArgumentException e) {
      throw notUnderstood(e);
    }
  }

  /**
   * The receipt of a transfer shown by a server. It holds only if the record has the same id,
   * settlement time, requested and moved amounts, and accounts.
   *
   * @param asked the requested id
   * @param ownScope whether names may have different numbers than here, so that only numbers from
   *     the server can be compared
   */
  public Receipt of(String asked, JsonNode shown, boolean ownScope) {
    String id = ownScope ? Json.text(shown, "id") : asked;
    boolean refused = TransferView.isRefused(shown);
    boolean same =
        record.length == StoredRecord.BYTES
            && is(id, TransferRequest.idHigh(record, 0), TransferRequest.idLow(record, 0))
            && StoredRecord.timestamp(record, 0) == Json.number(shown, "timestamp")
            && TransferRequest.amount(record, 0) == Json.number(shown, "requested_amount")
            && refused == isRefused()
            && (refused || StoredRecord.actualAmount(record, 0) == Json.number(shown, "amount"))
            && (ownScope || namesTheAccountsOf(shown));
    return new Receipt(record, proof, header, statedHash, !same);
  }

  /**
   * Whether the record and the response have the same accounts. A post or void may inherit them
   * from its pending transfer's record.
   */
  private boolean namesTheAccountsOf(JsonNode shown) {
    long debitHigh = TransferRequest.debitAccountIdHigh(record, 0);
    long debitLow = TransferRequest.debitAccountIdLow(record, 0);
    long creditHigh = TransferRequest.creditAccountIdHigh(record, 0);
    long creditLow = TransferRequest.creditAccountIdLow(record, 0);
    return ((debitHigh | debitLow) == 0
            || is(Json.text(shown, "debit_account_id"), debitHigh, debitLow))
        && ((creditHigh | creditLow) == 0
            || is(Json.text(shown, "credit_account_id"), creditHigh, creditLow));
  }

  private static boolean is(String text, long high, long low) {
    return Id.parse(text, Id.OPERATOR).equals(new Id(high, low));
  }

  /**
   * Whether the record leads to the header's Merkle root, the header has the stated hash, and the
   * record matches the shown transfer, if any.
   */
  public boolean holds() {
    return !ofAnother
        && record.length == StoredRecord.BYTES
        && header.hash().equals(statedHash)
        && header.recordsThrough() == proof.size()
        && proof.proves(new MerkleHasher().leaf(record, 0, record.length), header.merkleRoot());
  }

  /** Whether the record is a refusal, which proves no payment. */
  private boolean isRefused() {
    return record.length == StoredRecord.BYTES
        && StoredRecord.type(record, 0) == RecordType.TRANSFER_REFUSED;
  }

  private String finding() {
    if (!holds()) {
      return ofAnother ? "IS OF ANOTHER TRANSFER" : "IS INVALID";
    }
    return isRefused()
        ? "of a refusal, no money moved: verified here, from the bytes"
        : "valid: verified here, from the bytes";
  }

  public TextTable facts() {
    TextTable table = TextTable.facts();
    table.fact("receipt", finding());
    table.fact("record", proof.index() + " of " + proof.size());
    table.fact("leaf hash", new MerkleHasher().leaf(record, 0, record.length));
    table.fact("path", proof.path().size() + " hashes");
    table.fact("Merkle root", header.merkleRoot());
    table.fact("batch", header.height());
    table.fact("batch hash", header.hash());
    return table;
  }

  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("holds", holds());
    json.put("refused", isRefused());
    json.put("record", HexFormat.of().formatHex(record));
    json.put("number", proof.index());
    json.put("tree_size", proof.size());
    ArrayNode path = json.putArray("path");
    proof.path().forEach(hash -> path.add(hash.toString()));
    json.put("merkle_root", header.merkleRoot().toString());
    json.put("height", header.height());
    json.put("batch_hash", header.hash().toString());
    return json;
  }

  private static TallystickException notUnderstood(Throwable cause) {
    return ProtocolError.ANSWER_NOT_UNDERSTOOD.error(
        "The server's proof has a form that this client does not know.", cause);
  }
}

package io.tallystick.client;

import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.protocol.member.ValueKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A batch with all its records in the format of docs/reference/record-layouts.md. The header's hash
 * has been checked. {@code ./tallystick verify} also checks its link to the batch before.
 */
public final class SealedBatch {
  static final int HEADER_BYTES = 224;
  static final int RECORD_BYTES = 176;

  /** Offsets in the header. */
  static final int HEIGHT = 32;

  static final int TIME = 56;
  static final int RECORDS = 64;
  static final int SIDE_BYTES = 72;

  /** Offsets in a record, after the request. */
  static final int ACTUAL_AMOUNT = 128;

  static final int RESULT = 168;
  static final int TYPE = 172;

  private static final int PREAMBLE_BYTES = HEADER_BYTES + Hash.BYTES;

  /** A name or note after the records: its kind, record and length, then the text. */
  private static final int ITEM_BYTES = 7;

  private static final int NAME = 1;
  private static final int NOTE = 7;

  /** Names of transfer records, by type. */
  private static final Map<Integer, String> TRANSFERS =
      Map.of(3, "transfer_created", 4, "transfer_refused", 5, "pending_expired");

  private final byte[] bytes;
  private final BatchHeader header;

  private final ListedIds ids;

  private SealedBatch(byte[] bytes, BatchHeader header, ListedIds ids) {
    this.ids = ids;
    this.bytes = bytes;
    this.header = header;
  }

  /**
   * Parses a batch. Its transfers get the ids that their senders wrote.
   *
   * @param bytes are not copied, and must not change
   * @throws TallystickException {@code sealed_batch_damaged} (DAMAGED) if length or hash differ
   */
  public static SealedBatch of(byte[] bytes) {
    return of(bytes, ListedIds.AS_SENT);
  }

  static SealedBatch of(byte[] bytes, ListedIds ids) {
    if (bytes.length < PREAMBLE_BYTES) {
      throw damaged("it ends within its header");
    }
    long records = LittleEndian.getUnsignedInt(bytes, RECORDS);
    long length =
        PREAMBLE_BYTES + records * RECORD_BYTES + LittleEndian.getUnsignedInt(bytes, SIDE_BYTES);
    if (bytes.length != length) {
      throw damaged(bytes.length + " bytes were received, but its header contains " + length);
    }
    Hash hash = Sha256.of(bytes, 0, HEADER_BYTES);
    if (!hash.equals(Hash.of(bytes, HEADER_BYTES))) {
      throw damaged("its header has another hash");
    }
    return new SealedBatch(
        bytes,
        new BatchHeader(
            LittleEndian.getLong(bytes, HEIGHT),
            HexFormat.of().formatHex(hash.toBytes()),
            (int) records,
            LittleEndian.getLong(bytes, TIME)),
        ids);
  }

  private static TallystickException damaged(String why) {
    return ProtocolError.SEALED_BATCH_DAMAGED.error(
        "These bytes are not a sealed batch: " + why + ".");
  }

  /** Its height, hash and time. */
  public BatchHeader header() {
    return header;
  }

  /** All bytes; not to be changed. */
  public byte[] bytes() {
    return bytes;
  }

  /**
   * Its transfers in order, as in their records: with internal account ids and ledger numbers,
   * without values inherited by posts and voids.
   */
  public List<SettledTransfer> transfers() {
    Map<Integer, String> names = texts(NAME);
    Map<Integer, String> notes = texts(NOTE);
    Map<Integer, String> secrets = texts(ValueKind.FULFILMENT);
    List<SettledTransfer> transfers = new ArrayList<>();
    for (int record = 0; record < header.records(); record++) {
      int at = PREAMBLE_BYTES + record * RECORD_BYTES;
      String type = TRANSFERS.get(LittleEndian.getShort(bytes, at + TYPE));
      if (type != null) {
        transfers.add(
            transfer(
                at,
                type,
                names.getOrDefault(record, ""),
                notes.getOrDefault(record, ""),
                secrets.getOrDefault(record, "")));
      }
    }
    return transfers;
  }

  /** Names, notes, or fulfilments as hex digits, by the record's position. */
  private Map<Integer, String> texts(int kind) {
    Map<Integer, String> texts = new HashMap<>();
    int at = PREAMBLE_BYTES + header.records() * RECORD_BYTES;
    while (at < bytes.length) {
      int length = LittleEndian.getShort(bytes, at + 1 + Integer.BYTES);
      if (bytes[at] == kind) {
        texts.put(
            LittleEndian.getInt(bytes, at + 1),
            kind == ValueKind.FULFILMENT
                ? HexFormat.of().formatHex(bytes, at + ITEM_BYTES, at + ITEM_BYTES + length)
                : new String(bytes, at + ITEM_BYTES, length, StandardCharsets.UTF_8));
      }
      at += ITEM_BYTES + length;
    }
    return texts;
  }

  private SettledTransfer transfer(int at, String type, String name, String note, String secret) {
    boolean escrow = Escrows.isEscrow(bytes, at);
    int ledger = TransferRequest.ledger(bytes, at);
    Transfer transfer =
        Transfer.withId(listed(id(at, TransferRequest.ID), name))
            .debit(account(at, TransferRequest.DEBIT_ACCOUNT_ID))
            .credit(account(at, TransferRequest.CREDIT_ACCOUNT_ID))
            .amount(LittleEndian.getLong(bytes, at + ACTUAL_AMOUNT))
            .ledger(ledger == 0 ? null : Integer.toUnsignedString(ledger))
            .code(TransferRequest.code(bytes, at))
            .flagBits(TransferRequest.flags(bytes, at) & ~Escrows.FLAGS)
            .pendingId(escrow ? TransferId.NONE : listed(id(at, TransferRequest.PENDING_ID), ""))
            .timeoutSeconds(TransferRequest.timeout(bytes, at))
            .userData(
                new UserData(
                    Escrows.hasCondition(bytes, at)
                        ? Id.ZERO
                        : id(at, TransferRequest.USER_DATA_128),
                    TransferRequest.userData64(bytes, at),
                    TransferRequest.userData32(bytes, at)))
            .note(note)
            .escrow(escrow || !secret.isEmpty() ? terms(at, secret) : EscrowTerms.NONE)
            .build();
    return new SettledTransfer(
        transfer,
        id(at, TransferRequest.ID).toHex(),
        type,
        TransferResult.of(LittleEndian.getInt(bytes, at + RESULT)).wireName(),
        "",
        TransferRequest.timestamp(bytes, at),
        header.height(),
        "",
        "",
        name,
        "",
        Optional.empty(),
        /* reversedBy= */ "",
        /* reversedAmount= */ 0);
  }

  private TransferId listed(Id id, String name) {
    if (id.equals(Id.ZERO)) {
      return TransferId.NONE;
    }
    return ids.of(name.isEmpty() ? TransferId.of(id) : TransferId.of(name), id, "");
  }

  private EscrowTerms terms(int at, String secret) {
    return new EscrowTerms(
        Escrows.hasAgent(bytes, at) ? Escrows.agent(bytes, at).toHex() : "",
        Escrows.hasCondition(bytes, at)
            ? HexFormat.of().formatHex(Escrows.condition(bytes, at).toBytes())
            : "",
        secret);
  }

  private String account(int at, int field) {
    Id id = id(at, field);
    return id.equals(Id.ZERO) ? null : id.toHex();
  }

  private Id id(int at, int field) {
    return new Id(
        LittleEndian.getLong(bytes, at + field + TransferRequest.HIGH),
        LittleEndian.getLong(bytes, at + field));
  }
}

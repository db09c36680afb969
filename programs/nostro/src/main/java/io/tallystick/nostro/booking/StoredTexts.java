package io.tallystick.nostro.booking;

import io.tallystick.base.Checks;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.event.entry.PageStored;
import io.tallystick.nostro.match.StoredLine;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The bank's entries in the ledger, so that a line can be booked without its file. Not thread-safe.
 */
final class StoredTexts {
  private final NostroAccount account;
  private final Map<String, List<byte[]>> entries = new HashMap<>();

  StoredTexts(NostroAccount account) {
    this.account = account;
  }

  /** Idempotent, provided that the key identifies the text. */
  void write(String key, String text) {
    List<String> parts = NoteText.split(text);
    for (int from = 0; from < parts.size(); from += EntryBatch.ROWS_MAX) {
      List<Posting> rows =
          IntStream.range(from, Math.min(parts.size(), from + EntryBatch.ROWS_MAX))
              .mapToObj(number -> new EntryRows(account).pagePart(key, number, parts.get(number)))
              .toList();
      Checks.that(
          account.ledger().submit(rows).join().stream().allMatch(RowResult::isSettled),
          "a text is stored");
    }
  }

  String read(String key) {
    return PageStored.join(
        account.findNumbered(number -> PageStored.id(account.ids(), key, number)));
  }

  /** Stores a statement's {@linkplain PackedEntry packed} entries, and returns their key. */
  String writeEntries(List<byte[]> packed) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      out.writeInt(packed.size());
      for (byte[] entry : packed) {
        out.writeInt(entry.length);
        out.write(entry);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String text = Base64.getEncoder().encodeToString(bytes.toByteArray());
    String key = account.nostro().name() + "/entries/" + KeyedIds.hex(account.ids().digest(text));
    write(key, text);
    entries.put(key, packed);
    return key;
  }

  BankEntry entry(StoredLine line) {
    String key = line.statement().head().content().entries();
    return PackedEntry.unpack(entries.computeIfAbsent(key, this::readEntries).get(line.position()));
  }

  private List<byte[]> readEntries(String key) {
    byte[] bytes = Base64.getDecoder().decode(read(key));
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
      List<byte[]> packed = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        packed.add(in.readNBytes(in.readInt()));
      }
      return packed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

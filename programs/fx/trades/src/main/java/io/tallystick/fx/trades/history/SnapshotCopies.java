package io.tallystick.fx.trades.history;

import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.trades.event.SnapshotPart;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.NumberedTransfers.Numbered;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Copies of the desk's snapshot in notes on the ledger, for desks whose own file is missing or old.
 * They are numbered from 1, and only the newest is read. Not thread-safe.
 *
 * <p>The parts are settled first. The copy's own transfer follows: {@code user_data_128} is the
 * digest of the parts, {@code user_data_64} the time after which they were sent.
 */
final class SnapshotCopies {
  /** Fills a note in Base64 without padding, so that the notes join to one text. */
  private static final int PART_BYTES = Posting.NOTE_BYTES_MAX / 4 * 3;

  /** Half of the limit leaves room for the bytes that the ledger adds to each note. */
  private static final int PARTS_OF_BODY = Body.NOTES_BYTES_MAX / Posting.NOTE_BYTES_MAX / 2;

  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final NumberedTransfers copies;

  SnapshotCopies(Ledger ledger) {
    this.ledger = ledger;
    this.copies = new NumberedTransfers(ledger, ids::snapshot);
  }

  /**
   * A copy.
   *
   * @param number from 1
   * @param sinceNs no transfer after this time is part of its state
   */
  record Copy(int number, Id digest, long sinceNs, long settledNs) {}

  /**
   * The newest copy if its number is higher than a known one.
   *
   * @param number 0 for any copy
   */
  Optional<Copy> after(int number) {
    if (copies.find(number + 1).isEmpty()) {
      return Optional.empty();
    }
    Numbered newest = copies.last();
    Settled copy = newest.transfer();
    UserData content = copy.data();
    return Optional.of(
        new Copy(newest.number(), content.data128(), content.data64(), copy.timestampNs()));
  }

  /** The snapshot in a copy; empty if parts are missing. */
  Optional<byte[]> read(Copy copy) {
    StringBuilder text = new StringBuilder();
    ledger.transfersOf(
        Accounts.SNAPSHOTS,
        copy.sinceNs(),
        copy.settledNs(),
        part -> {
          if (part.code() == Code.SNAPSHOT_PART && isOf(part.data(), copy)) {
            text.append(SnapshotPart.of(part).base64());
          }
        });
    return ids.digest(text.toString()).equals(copy.digest())
        ? Optional.of(Base64.getDecoder().decode(text.toString()))
        : Optional.empty();
  }

  /**
   * Adds a copy unless another desk has added one with this number.
   *
   * @return whether a copy with this number exists now
   */
  boolean add(int number, byte[] snapshot) {
    if (copies.find(number).isPresent()) {
      return true;
    }
    UserData content = new UserData(digest(snapshot), ledger.newestNs(), 0);
    // A large desk has no room for the whole text beside its book, so one body is built at a time.
    for (int first = 0; first < partsOf(snapshot); first += PARTS_OF_BODY) {
      List<Posting> body =
          IntStream.range(first, Math.min(partsOf(snapshot), first + PARTS_OF_BODY))
              .mapToObj(index -> part(snapshot, index, content))
              .toList();
      if (!ledger.submit(body).join().stream().allMatch(RowResult::isSettled)) {
        return false;
      }
    }
    Posting copy =
        Posting.of(
                ids.snapshot(number), Code.SNAPSHOT, Ops.none(Accounts.SNAPSHOTS, Accounts.TURNED))
            .with(content);
    RowResult result = ledger.submit(List.of(copy)).join().get(0);
    return result.isSettled() || result.isTakenOtherwise();
  }

  /** Parts of equal copies that were sent at other times are not of this one. */
  private static boolean isOf(UserData part, Copy copy) {
    return part.data128().equals(copy.digest()) && part.data64() == copy.sinceNs();
  }

  private static int partsOf(byte[] snapshot) {
    return (snapshot.length + PART_BYTES - 1) / PART_BYTES;
  }

  private static Id digest(byte[] snapshot) {
    MessageDigest sha = KeyedIds.sha256();
    IntStream.range(0, partsOf(snapshot)).forEach(index -> sha.update(base64(snapshot, index)));
    return KeyedIds.ofDigest(sha.digest());
  }

  private static Posting part(byte[] snapshot, int index, UserData content) {
    return new SnapshotPart(new String(base64(snapshot, index), StandardCharsets.US_ASCII))
        .posting(content, index);
  }

  private static byte[] base64(byte[] snapshot, int part) {
    int from = part * PART_BYTES;
    return Base64.getEncoder()
        .encode(Arrays.copyOfRange(snapshot, from, Math.min(snapshot.length, from + PART_BYTES)));
  }
}

package io.tallystick.fx.desk.history;

import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.NumberedTransfers.Numbered;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Copies of the desk's snapshot in notes on the ledger, for desks whose own file is missing or old.
 * They are numbered from 1, and only the newest is read. Not thread-safe.
 *
 * <p>The parts are settled first. The copy's own transfer follows: {@code user_data_128} is the
 * digest of the parts, {@code user_data_64} the time after which they were sent.
 */
final class SnapshotCopies {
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
            text.append(part.note());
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
    String text = Base64.getEncoder().encodeToString(snapshot);
    UserData content = new UserData(ids.digest(text), ledger.newestNs(), 0);
    for (Body body : Body.of(parts(text, content))) {
      if (!ledger.submit(body.rows()).join().stream().allMatch(RowResult::isSettled)) {
        return false;
      }
    }
    Posting copy = row(ids.snapshot(number), Code.SNAPSHOT, content);
    RowResult result = ledger.submit(List.of(copy)).join().get(0);
    return result.isSettled() || result.isTakenOtherwise();
  }

  /** Parts of equal copies that were sent at other times are not of this one. */
  private static boolean isOf(UserData part, Copy copy) {
    return part.data128().equals(copy.digest()) && part.data64() == copy.sinceNs();
  }

  private List<List<Posting>> parts(String text, UserData content) {
    List<List<Posting>> parts = new ArrayList<>();
    for (String note : NoteText.split(text)) {
      String key =
          "snapshot/%s/%d/%d"
              .formatted(KeyedIds.hex(content.data128()), content.data64(), parts.size());
      parts.add(List.of(row(ids.of(key), Code.SNAPSHOT_PART, content).with(note)));
    }
    return parts;
  }

  private static Posting row(Id id, int code, UserData content) {
    return Posting.of(id, code, Ops.none(Accounts.SNAPSHOTS, Accounts.TURNED)).with(content);
  }
}

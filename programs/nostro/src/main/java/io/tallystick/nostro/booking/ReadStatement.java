package io.tallystick.nostro.booking;

import io.tallystick.nostro.event.entry.LinesStored;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.match.StatementLine;
import io.tallystick.nostro.match.StatementSequence;
import io.tallystick.program.ledger.KeyedIds;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A statement of a file that is being loaded.
 *
 * @param entries of its lines, {@linkplain PackedEntry packed}
 */
public record ReadStatement(
    StatementHead head,
    StatementSequence sequence,
    List<StatementLine> lines,
    List<byte[]> entries) {
  /**
   * Equal for exact copies, whatever the order of their lines. It is stored, so it never changes.
   */
  long digest() {
    MessageDigest sha256 = KeyedIds.sha256();
    long content =
        entries.stream()
            .mapToLong(
                entry -> ByteBuffer.wrap(sha256.digest(PackedEntry.identity(entry))).getLong())
            .sum();
    return LongStream.of(
            Hashes.of(sequence.format().name()),
            sequence.number(),
            sequence.firstPage(),
            sequence.hasNextPage() ? 1 : 0,
            content)
        .reduce(head.digest(), Hashes::of);
  }

  /** Each line, followed by its details. */
  List<LinesStored.Line> reports() {
    return lines.stream()
        .flatMap(
            line ->
                Stream.concat(
                    Stream.of(new LinesStored.Line(line.report(), false)),
                    line.details().stream().map(detail -> new LinesStored.Line(detail, true))))
        .toList();
  }

  /** The first day whose gap it may fill. A page may continue one of the previous day. */
  LocalDate firstDay() {
    return sequence.followsPage()
        ? sequence.previousDay()
        : LocalDate.ofEpochDay(
            lines.stream()
                .mapToLong(line -> line.report().earliestDay())
                .reduce(head.closed().toEpochDay(), Math::min));
  }
}

package io.tallystick.nostro.load;

import io.tallystick.nostro.booking.ReportedEntry;
import io.tallystick.nostro.booking.ReportedEntry.Message;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.Payers;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.ReportHead;
import io.tallystick.nostro.message.ReportKind;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A notice or an intraday report. Any two of its entries are two payments.
 *
 * <p>A notice's entry is known by its message and its position. A later intraday report may list an
 * entry again, anywhere. So such an entry is known by its content, and by how many equal ones
 * precede it in its report.
 *
 * @param head of the first page
 * @param packed the booked entries
 */
record NoticeMessage(ReportHead head, List<byte[]> packed) {
  /**
   * Joins the pages of a camt.052 that follow each other in a file. Each MT942 stands alone, since
   * nothing in it tells a further page from the next cumulative report.
   */
  static List<NoticeMessage> of(List<Page> pages) {
    List<NoticeMessage> messages = new ArrayList<>();
    int first = 0;
    for (int end = 1; end <= pages.size(); end++) {
      ReportHead last = pages.get(end - 1).head();
      if (end == pages.size() || !continues(last, pages.get(end).head())) {
        ReportHead head = pages.get(first).head();
        List<byte[]> packed =
            pages.subList(first, end).stream().flatMap(page -> page.entries().stream()).toList();
        messages.add(new NoticeMessage(head, packed));
        first = end;
      }
    }
    return messages;
  }

  private static boolean continues(ReportHead before, ReportHead page) {
    return page.kind() == ReportKind.INTRADAY
        && source(page) == source(before)
        && before.hasMorePages()
        && page.id().equals(before.id())
        && page.number().equals(before.number())
        && page.page() == before.page() + 1;
  }

  private static Source source(ReportHead head) {
    if (head.kind() == ReportKind.INTRADAY) {
      return head.isIso() ? Source.ISO_INTRADAY : Source.MT_INTRADAY;
    }
    return head.isIso() ? Source.ISO_NOTICE : Source.MT_NOTICE;
  }

  /**
   * @param first position of the first entry in its file
   */
  Supplier<Stream<ReportedEntry>> entries(
      int first, Function<byte[], BankEntry> unpack, LocalDate today, Payers members) {
    Message message = new Message(source(head), today, members);
    return () -> read(first, unpack, message);
  }

  private Stream<ReportedEntry> read(
      int first, Function<byte[], BankEntry> unpack, Message message) {
    IntStream positions = IntStream.range(0, packed.size());
    if (head.kind() == ReportKind.NOTICE) {
      long id = Hashes.of(Hashes.of(head.id()), head.page());
      return positions.mapToObj(
          at -> message.entry(first + at, unpack.apply(packed.get(at)), Hashes.of(id, at) | 1));
    }
    long format = Hashes.of(message.source().name());
    Map<Long, Integer> equal = new HashMap<>();
    return positions.mapToObj(
        at -> {
          BankEntry entry = unpack.apply(packed.get(at));
          ReportedEntry alone = message.entry(first + at, entry, format);
          int count = equal.merge(alone.report().fingerprint(), 1, Integer::sum);
          return count == 1
              ? alone
              : message.entry(first + at, entry, Hashes.of(format, count) | 1);
        });
  }
}

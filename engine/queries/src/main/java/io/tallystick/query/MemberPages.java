package io.tallystick.query;

import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.member.MemberReads;
import io.tallystick.settlement.Views.ListedMember;
import io.tallystick.settlement.Views.MemberRow;
import io.tallystick.settlement.Views.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads participants for queries. For the apply thread. */
final class MemberPages {
  private static final char CURSOR = 'p';

  private MemberPages() {}

  /** The participant after which a page starts; 0 without a cursor. */
  static int after(String cursor) {
    return cursor == null ? 0 : (int) Cursors.position(CURSOR, cursor, Integer.MAX_VALUE - 1);
  }

  static Optional<MemberRow> participant(LedgerReads ledger, String code) {
    MemberReads members = ledger.members();
    return members
        .participant(code)
        .map(
            found ->
                new MemberRow(
                    found, members.keysOf(found.number()), ledger.positions().of(found.number())));
  }

  /** At most {@code limit} participants after the number {@code after}. */
  static Page<ListedMember> participants(LedgerReads ledger, int after, int limit) {
    MemberReads members = ledger.members();
    int end = (int) Math.min(members.participantCount(), (long) after + limit);
    List<ListedMember> rows = new ArrayList<>();
    for (int number = after + 1; number <= end; number++) {
      rows.add(new ListedMember(members.participant(number), ledger.positions().of(number)));
    }
    return new Page<>(rows, end < members.participantCount() ? Cursors.of(CURSOR, end) : null);
  }
}

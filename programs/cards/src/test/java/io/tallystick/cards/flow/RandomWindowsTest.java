package io.tallystick.cards.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.window.Nets;
import io.tallystick.cards.window.StateChange;
import io.tallystick.cards.window.WindowState;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Random payments, closes, settlements, collateral draws, covers and carries. Every member ends
 * with the balance that results from its payments, and each net position follows the
 * specification's formula: the position at the mark less the nets of earlier windows that were
 * neither settled nor carried then.
 */
class RandomWindowsTest {
  private static final List<String> MEMBERS = List.of("A", "B", "C", "NETWORK");
  private static final int STEPS = 60;

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final WindowClosing closing = new WindowClosing(ledger);
  private final WindowDesk desk = new WindowDesk(ledger);
  private final WindowReads reads = new WindowReads(ledger);
  private final Ids ids = new Ids();
  private final Map<String, Long> owed = new HashMap<>();
  private final Map<String, Long> paidIn = new HashMap<>();
  private final Map<Integer, Nets> open = new TreeMap<>();
  private int transfers;

  @Property(tries = 150, seed = "32", shrinking = ShrinkingMode.OFF)
  void everyMemberEndsWhereItsPaymentsPutIt(@ForAll long seed) {
    // The test runner uses one instance for all tries.
    new RandomWindowsTest().run(new Random(seed));
  }

  private void run(Random random) {
    Clearer.load(ledger);
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> pay(random);
        case 3 -> payIn(MEMBERS.get(random.nextInt(4)), random.nextInt(500));
        case 4 -> close();
        default -> touch(random);
      }
    }
    end();
  }

  private void pay(Random random) {
    int payer = random.nextInt(MEMBERS.size());
    int payee = (payer + 1 + random.nextInt(MEMBERS.size() - 1)) % MEMBERS.size();
    long amount = random.nextInt(1_000);
    move("pos:" + MEMBERS.get(payer), "pos:" + MEMBERS.get(payee), amount);
    owed.merge(MEMBERS.get(payer), -amount, Long::sum);
    owed.merge(MEMBERS.get(payee), amount, Long::sum);
  }

  private void payIn(String member, long amount) {
    move("ext:" + member, (amount % 3 == 0 ? "col:" : "set:") + member, amount);
    paidIn.merge(member, amount, Long::sum);
  }

  private void move(String debit, String credit, long amount) {
    transfers++;
    Movement movement = new Movement(debit + ":EUR", credit + ":EUR", amount, "EUR");
    Posting posting = Posting.of(ids.of("test/" + transfers), Code.CORRECTION, movement);
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
  }

  private void close() {
    int window = closing.close("test");
    Nets nets = reads.nets(window, "EUR");
    long markNs = reads.mark(window).orElseThrow().timestampNs();
    Map<String, Balances> positions =
        ledger.balances(MEMBERS.stream().map(member -> "pos:" + member + ":EUR").toList(), markNs);
    for (String member : MEMBERS) {
      long earlier = open.values().stream().mapToLong(other -> other.of(member)).sum();
      assertThat(nets.of(member))
          .isEqualTo(positions.get("pos:" + member + ":EUR").net() - earlier);
    }
    open.put(window, nets);
  }

  private void touch(Random random) {
    if (open.isEmpty()) {
      return;
    }
    List<Integer> windows = List.copyOf(open.keySet());
    int window = windows.get(random.nextInt(windows.size()));
    StateChange state = reads.states(window).get("EUR");
    int what = random.nextInt(10);
    if (what == 0) {
      desk.carry(window, "EUR", "test");
    } else if (what < 3 && state.state() == WindowState.HELD) {
      desk.cover(window, "EUR", "test");
    } else if (what < 6 && state.state() == WindowState.HELD) {
      desk.settle(window, "EUR", "test").shortfalls().stream()
          .filter(one -> one.draw() > 0)
          .findFirst()
          .ifPresent(one -> desk.draw(window, "EUR", one.member(), "test"));
    }
    if (random.nextBoolean()) {
      ledger.approveAll();
    }
    desk.settle(window, "EUR", "test");
    forgetEnded();
  }

  private void forgetEnded() {
    open.keySet().removeIf(window -> reads.states(window).get("EUR").state().isLast());
  }

  /** All members pay what they owe, until no window is open and all positions are zero. */
  private void end() {
    ledger.approveAll();
    forgetEnded();
    close();
    for (int window : List.copyOf(open.keySet())) {
      for (String member : MEMBERS) {
        long lacks = -open.get(window).of(member) - ledger.net("set:" + member + ":EUR");
        if (lacks > 0) {
          move("ext:" + member, "set:" + member, lacks);
          paidIn.merge(member, lacks, Long::sum);
        }
      }
      assertThat(desk.settle(window, "EUR", "test").state().state()).isEqualTo(WindowState.SETTLED);
    }
    for (String member : MEMBERS) {
      assertThat(ledger.net("pos:" + member + ":EUR")).as("position of %s", member).isZero();
      long money =
          Stream.of("set:", "col:", "cards-owes:")
              .mapToLong(kind -> ledger.net(kind + member + ":EUR"))
              .sum();
      if (member.equals("NETWORK")) {
        money +=
            MEMBERS.stream().mapToLong(one -> ledger.net("cards-covered:" + one + ":EUR")).sum();
      }
      assertThat(money)
          .as("money of %s", member)
          .isEqualTo(paidIn.getOrDefault(member, 0L) + owed.getOrDefault(member, 0L));
    }
  }
}

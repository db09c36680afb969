package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.cards.settlement.audit.Audit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Random messages through two acceptors, and random records, against a card in plain numbers. */
class CardModelTest {
  private static final int STEPS = Seeds.size(100, 400);

  private static final class Hold {
    final String name;
    final Map<String, Long> increments = new HashMap<>();
    long held;
    long authorised;
    long presented;
    boolean isAdvised;

    /** The most that clears while the acquirer is suspended. */
    long approved = Long.MAX_VALUE;

    int daysLeft = 7;
    String state = "open";

    Hold(String name, long held, long authorised) {
      this.name = name;
      this.held = held;
      this.authorised = authorised;
    }

    boolean isOpen() {
      return state.equals("open");
    }

    void end(String how) {
      state = how;
      held = 0;
    }
  }

  /** Returns each step as a line of a script, with the response that the rules require. */
  private static final class PlainCard {
    final Random random;
    final List<Hold> holds = new ArrayList<>();
    final List<Supplier<String>> repeats = new ArrayList<>();
    long balance = 9_000;
    long owed;
    boolean isSuspended;

    PlainCard(Random random) {
      this.random = random;
    }

    long held() {
      return holds.stream().mapToLong(hold -> hold.held).sum();
    }

    long spendable() {
      return Math.max(0, balance - held() - owed);
    }

    void repay() {
      long amount = Math.min(owed, balance - held());
      balance -= amount;
      owed -= amount;
    }

    String step(int number) {
      long amount = 1L + random.nextInt(3_000);
      String name = "m" + number;
      Hold hold =
          holds.isEmpty() ? null : holds.get(Math.max(0, holds.size() - 1 - random.nextInt(4)));
      if (isSuspended) {
        return switch (random.nextInt(6)) {
          case 0 -> reinstate();
          case 1 -> overtake(name, amount);
          case 2 -> complete(name, hold, amount);
          case 3 -> reverse(name, hold, amount);
          default -> present(number, hold, 1 + amount / 2);
        };
      }
      return switch (hold == null ? 0 : random.nextInt(18)) {
        case 0, 1, 2 -> request(name, amount);
        case 3, 4 -> increment(name, hold, amount);
        case 5, 6 -> reverse(name, hold, random.nextBoolean() ? 0 : amount);
        case 7, 8 -> present(number, hold, amount);
        case 9 -> repeats.get(random.nextInt(repeats.size())).get();
        case 10 -> credit(number, 2 * amount);
        case 11 -> complete(name, hold, amount);
        case 12 -> overtake(name, amount);
        case 13 -> adviseLate(number, amount);
        case 14 -> suspend();
        case 15, 16 ->
            present(number, hold, 1 + amount / 8)
                + "; "
                + reverse(name, hold, 1L + random.nextInt(1_000));
        default -> pass();
      };
    }

    String suspend() {
      isSuspended = true;
      return "suspend A";
    }

    String reinstate() {
      isSuspended = false;
      holds.forEach(hold -> hold.approved = Long.MAX_VALUE);
      return "reinstate A";
    }

    void advise(String name, long amount) {
      repay();
      Hold hold = new Hold(name, Math.min(amount, spendable()), amount);
      hold.isAdvised = true;
      hold.approved = isSuspended ? 0 : Long.MAX_VALUE;
      holds.add(hold);
    }

    String request(String name, long amount) {
      String type = List.of("0100 %d", "0100 %d 48=PA", "0120 %d 38=A").get(random.nextInt(3));
      String line = name + " " + type.formatted(amount) + " -> ";
      boolean isAdvice = type.startsWith("0120");
      long held = Math.min(amount, spendable());
      String code =
          isAdvice || held == amount ? "00" : held > 0 && type.endsWith("PA") ? "10" : "51";
      if (!code.equals("51") || type.endsWith("PA")) {
        repay();
      }
      Hold hold = new Hold(name, held, isAdvice ? amount : held);
      hold.isAdvised = isAdvice;
      if (!code.equals("51")) {
        holds.add(hold);
      }
      repeats.add(() -> line + (!isAdvice && hold.state.matches("reversed|expired") ? "12" : code));
      return line + code;
    }

    String increment(String name, Hold hold, long amount) {
      String line = name + " 0100 " + amount + " raises=" + hold.name + " -> ";
      String code = !hold.isOpen() ? "12" : amount > spendable() ? "51" : "00";
      if (code.equals("00")) {
        repay();
        hold.held += amount;
        hold.authorised += amount;
        hold.increments.put(name, amount);
      }
      repeats.add(
          () ->
              line
                  + (code.equals("00")
                          && (hold.state.matches("reversed|expired")
                              || !hold.increments.containsKey(name))
                      ? "12"
                      : code));
      return line + code;
    }

    String complete(String name, Hold hold, long amount) {
      String line = name + " 0120 " + amount + " 38=A raises=" + hold.name + " -> 00";
      repeats.add(() -> line);
      if (hold.presented > 0) {
        return line;
      }
      if (!hold.isOpen()) {
        advise(name, amount);
        return line;
      }
      hold.held = Math.min(amount, hold.held + spendable());
      if (isSuspended && hold.approved == Long.MAX_VALUE) {
        hold.approved = hold.authorised;
      }
      hold.authorised = amount;
      hold.increments.clear();
      repay();
      return line;
    }

    /** A completion, and then its request. */
    String overtake(String name, long amount) {
      String line =
          "%1$s 0120 %2$d 38=A of=late%1$s -> 00; late%1$s 0100 7500 -> 94".formatted(name, amount);
      repeats.add(() -> line);
      advise(name, amount);
      return line;
    }

    /** A presentment, and then its advice. */
    String adviseLate(int arn, long amount) {
      owed += amount;
      repay();
      return "present %1$d %2$d RRN=LATE%1$d -> unmatched; m%1$d 0120 %2$d 38=A 37=LATE%1$d -> 00"
          .formatted(arn, amount);
    }

    String reverse(String name, Hold hold, long total) {
      Optional<String> increment =
          total == 0 ? hold.increments.keySet().stream().sorted().findFirst() : Optional.empty();
      String nextDay =
          random.nextBoolean() ? " sent=1221180000 7=1221230010 12=000010 13=1222" : "";
      String line =
          name + " 0420 1 of=" + increment.orElse(hold.name) + nextDay + " 95=" + total + " -> 00";
      repeats.add(() -> line);
      if (!hold.isOpen()) {
        return line;
      }
      long left = hold.authorised - hold.presented;
      long stays = Math.max(0, total - hold.presented);
      long removed = increment.map(hold.increments::remove).orElse(Math.max(0, left - stays));
      hold.authorised -= removed;
      hold.held =
          increment.isPresent() ? Math.max(0, hold.held - removed) : Math.min(hold.held, stays);
      if (removed >= left && hold.held == 0) {
        boolean isFull = total == 0 && increment.isEmpty();
        hold.end(hold.presented > 0 && !isFull ? "presented" : "reversed");
      }
      if (removed > 0) {
        repay();
      }
      return line;
    }

    String present(int arn, Hold hold, long amount) {
      boolean hasMore = random.nextBoolean();
      String line =
          "present %d %d id=%s%s -> ".formatted(arn, amount, hold.name, hasMore ? " more" : "");
      if (isSuspended
          && (!hold.isOpen()
              || hold.presented + amount > Math.min(hold.authorised, hold.approved))) {
        return line + "member_suspended";
      }
      hold.presented += amount;
      String mark =
          switch (hold.state) {
            case "open" -> hold.presented > hold.authorised ? "over" : "matched";
            case "expired" -> "late";
            default -> "unmatched";
          };
      long remainder = hasMore ? hold.held - amount : 0;
      long posted = Math.min(hold.held, amount);
      balance -= posted;
      owed += amount - posted;
      if (hold.isOpen()) {
        hold.end("presented");
      }
      repay();
      if (remainder > 0) {
        hold.held = Math.min(remainder, spendable());
        hold.state = "open";
      }
      return line + mark + (hold.isAdvised ? " advised" : "");
    }

    String credit(int arn, long amount) {
      balance += amount;
      repay();
      return random.nextBoolean()
          ? "fund " + amount
          : "refund " + arn + " " + amount + " -> unmatched";
    }

    String pass() {
      for (Hold hold : holds) {
        hold.daysLeft -= 2;
        if (hold.isOpen() && hold.daysLeft < 0) {
          hold.end("expired");
        }
      }
      return "pass P2D";
    }
  }

  @Property(tries = 6, seed = "8583", shrinking = ShrinkingMode.OFF)
  void everyResponseMarkAndBalanceAgrees(@ForAll long seed) throws IOException {
    PlainCard card = new PlainCard(new Random(seed));
    try (Issuing issuing = new Issuing()) {
      issuing.signOn(issuing.ledger);
      issuing.signOn(issuing.ledger);
      for (int step = 1; step <= STEPS; step++) {
        String line = card.step(step);
        issuing.play(line);
        assertThat(issuing.card())
            .as(step + ": " + line)
            .isEqualTo(card.balance + " " + card.held() + " " + card.owed);
      }
      assertThat(new Audit(issuing.ledger).unbacked()).isEmpty();
    }
  }
}

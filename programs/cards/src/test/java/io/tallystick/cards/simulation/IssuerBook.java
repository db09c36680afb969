package io.tallystick.cards.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bank's holds on its cards. It knows only the messages that it has received, and applies each
 * once. Holds never expire here, so that a missing reversal stays visible. Amounts are minor units.
 */
final class IssuerBook {
  private final Map<String, Hold> holds = new LinkedHashMap<>();

  /** One authorisation. Each of its messages has a step of its own. */
  static final class Hold {
    final String sale;
    final String networkId;
    long total;

    private final Map<String, Message> answers = new HashMap<>();
    private final Map<String, Long> increments = new HashMap<>();
    private final Set<String> reversed = new HashSet<>();
    private String first = "";

    private Hold(Message message) {
      sale = message.sale();
      networkId = message.get(63);
    }

    private void approve(Message request, long amount) {
      total += amount;
      if (request.get(90).isEmpty()) {
        first = request.step();
      } else {
        increments.put(request.step(), amount);
      }
    }

    private void advise(Message advice) {
      total = advice.amount(4);
      increments.clear();
      if (first.isEmpty()) {
        first = advice.step();
      }
    }

    private void reverse(String original, long remains) {
      reversed.add(original);
      if (original.equals(first)) {
        total = Math.min(total, remains);
      } else if (increments.getOrDefault(original, 0L) > remains) {
        total = Math.max(0, total - increments.put(original, remains) + remains);
      }
    }
  }

  private Hold hold(Message message) {
    return holds.computeIfAbsent(
        message.get(2) + '/' + message.get(32) + '/' + message.get(63), key -> new Hold(message));
  }

  /** The answer that an earlier copy of a message got. */
  Optional<Message> answerTo(Message message) {
    return Optional.ofNullable(hold(message).answers.get(message.step()));
  }

  boolean hasReversalOf(Message request) {
    return hold(request).reversed.contains(request.step());
  }

  /** Books a message that has no answer yet. */
  void enter(Message message, Message answer) {
    Hold hold = hold(message);
    hold.answers.put(message.step(), answer);
    if (message.is(0x420)) {
      hold.reverse(message.get(119).substring(6, 12), message.amount(95));
    } else if (message.is(0x120) && (message.get(39).isEmpty() || message.isApproval())) {
      hold.advise(message);
    } else if (message.is(0x100) && answer.isApproval()) {
      hold.approve(message, answer.amount(4));
    }
  }

  /** Whether the bank gave an approval that an acquirer got. A repeat has no chip data. */
  boolean gave(Message approval) {
    return holds(approval.sale())
        .flatMap(hold -> hold.answers.values().stream())
        .filter(own -> approval.get(55).isEmpty() || approval.get(55).equals(own.get(55)))
        .filter(own -> own.amount(4) == approval.amount(4))
        .anyMatch(
            own -> Stream.of(38, 39, 49, 63).allMatch(at -> own.get(at).equals(approval.get(at))));
  }

  Stream<Hold> holds(String sale) {
    return holds().filter(hold -> hold.sale.equals(sale));
  }

  Stream<Hold> holds() {
    return holds.values().stream();
  }
}

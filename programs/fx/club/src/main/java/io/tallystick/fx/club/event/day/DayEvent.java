package io.tallystick.fx.club.event.day;

import io.tallystick.client.UserData;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A record of a scheduled value date. It moves nothing, and its id follows from its key. */
public sealed interface DayEvent extends Event {
  /** Empty for the other rows with the code of pay-outs. */
  static Optional<DayEvent> read(TransferRow row) {
    String[] words = row.note().split(" ", -1);
    if (row.code() != Codes.FX_PAY_OUT) {
      return Optional.empty();
    }
    return switch (words[0]) {
      case "scheduled" -> Optional.of(new Scheduled(LocalDate.parse(words[2])));
      case "held" -> Optional.of(new Held(LocalDate.parse(words[2])));
      case "ended" -> Optional.of(new PayOutEnded(words[1], words[2]));
      case "due", "owed", "kept" -> Optional.of(BalancesFixed.of(row));
      default -> Optional.empty();
    };
  }

  @Override
  default int code() {
    return Codes.FX_PAY_OUT;
  }

  /** Pay-outs follow the close of this value date. */
  record Scheduled(LocalDate valueDate) implements DayEvent {
    public String key() {
      return valueDate + "/scheduled";
    }

    @Override
    public String note() {
      return "scheduled day " + valueDate;
    }

    @Override
    public String text() {
      return "The server pays out after the close of " + valueDate + '.';
    }
  }

  /** The first round begins while a short bank keeps the value date open. */
  record Held(LocalDate valueDate) implements DayEvent {
    public String key() {
      return valueDate + "/held";
    }

    @Override
    public String note() {
      return "held day " + valueDate;
    }

    @Override
    public String text() {
      return "Value date " + valueDate + " stays open, so a second round of pay-outs follows.";
    }
  }

  /** An automatic pay-out is booked, or never will be. */
  record PayOutEnded(String reference, String currency) implements DayEvent {
    public static PayOutEnded of(PayOut payOut) {
      return new PayOutEnded(payOut.reference(), payOut.currency());
    }

    public String key() {
      return "ended/" + reference + '/' + currency;
    }

    @Override
    public String note() {
      return "ended " + reference + ' ' + currency;
    }

    @Override
    public String text() {
      return "The pay-out %s in %s is no longer due.".formatted(reference, currency);
    }
  }

  /** As many of a round's amounts as fit into one note. */
  record BalancesFixed(Kind kind, List<LongBalance> balances) implements DayEvent {
    /** The names are stored in notes. */
    public enum Kind {
      DUE("to be paid out"),
      OWED("owed in full, but not payable in full"),
      KEPT("kept back for the next settlement day");

      private final String meaning;

      Kind(String meaning) {
        this.meaning = meaning;
      }

      public String key(Round round) {
        return switch (this) {
          case DUE -> round.key();
          case OWED -> round.key() + "/owed";
          case KEPT -> round.valueDate() + "/kept";
        };
      }

      private String word() {
        return name().toLowerCase(Locale.ROOT);
      }
    }

    /** At least one event, also without any balance. */
    public static List<BalancesFixed> parts(Kind kind, List<LongBalance> balances) {
      if (balances.isEmpty()) {
        return List.of(new BalancesFixed(kind, balances));
      }
      return NoteText.ofWords(kind.word(), balances.stream().map(BalancesFixed::words).toList())
          .stream()
          .map(BalancesFixed::parse)
          .toList();
    }

    public static BalancesFixed of(TransferRow row) {
      return parse(row.note());
    }

    private static BalancesFixed parse(String note) {
      String[] words = note.split(" ", -1);
      List<LongBalance> balances = new ArrayList<>();
      for (int at = 1; at < words.length; at += 3) {
        balances.add(new LongBalance(words[at], words[at + 1], Long.parseLong(words[at + 2])));
      }
      return new BalancesFixed(Kind.valueOf(words[0].toUpperCase(Locale.ROOT)), balances);
    }

    private static String words(LongBalance one) {
      return one.bank() + ' ' + one.currency() + ' ' + one.amount();
    }

    @Override
    public String note() {
      return kind.word()
          + balances.stream().map(one -> ' ' + words(one)).collect(Collectors.joining());
    }

    @Override
    public String text() {
      return "Long balances that are " + kind.meaning + ": " + balances.size() + '.';
    }
  }

  /**
   * The row of one part of a record. It has the attempt in {@code user_data_64}, and the number of
   * parts in {@code user_data_32}.
   */
  default Posting posting(Id id, Movement none, int attempt, int parts) {
    return Posting.of(id, code(), none).with(new UserData(Id.ZERO, attempt, parts)).with(note());
  }
}

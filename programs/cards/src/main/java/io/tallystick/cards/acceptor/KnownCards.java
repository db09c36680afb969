package io.tallystick.cards.acceptor;

import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardState;
import io.tallystick.cards.card.CardStatus;
import io.tallystick.cards.ledger.Code;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.YearMonth;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The latest state of every card. One thread applies changes; any may read. */
final class KnownCards implements Projection.State {
  private final Map<String, CardState> byToken = new ConcurrentHashMap<>();

  static final class Definition implements Projection.Definition<KnownCards> {
    @Override
    public String name() {
      return "card-states-2";
    }

    @Override
    public Feed feed() {
      return Feed.ofCodes(Code.CARD_STATE);
    }

    @Override
    public KnownCards empty() {
      return new KnownCards();
    }

    @Override
    public KnownCards read(DataInput in) throws IOException {
      KnownCards cards = empty();
      for (int left = in.readInt(); left > 0; left--) {
        cards.put(
            new CardState(
                new CardAccounts(in.readUTF(), in.readUTF(), in.readUTF()),
                in.readInt(),
                readMonth(in),
                in.readBoolean() ? Optional.of(readMonth(in)) : Optional.empty(),
                CardStatus.valueOf(in.readUTF())));
      }
      return cards;
    }

    private static YearMonth readMonth(DataInput in) throws IOException {
      return YearMonth.of(in.readShort(), in.readByte());
    }
  }

  @Override
  public void apply(Settled change) {
    put(CardState.of(change));
  }

  private void put(CardState read) {
    CardAccounts own = read.accounts();
    // Saves a third of the memory.
    CardAccounts shared =
        new CardAccounts(own.token(), own.issuer().intern(), own.currency().intern());
    byToken.put(
        read.token(),
        new CardState(shared, read.number(), read.expiry(), read.oldExpiry(), read.status()));
  }

  @Override
  public void write(DataOutput out) throws IOException {
    out.writeInt(byToken.size());
    for (CardState card : byToken.values()) {
      out.writeUTF(card.token());
      out.writeUTF(card.accounts().issuer());
      out.writeUTF(card.accounts().currency());
      out.writeInt(card.number());
      write(out, card.expiry());
      out.writeBoolean(card.oldExpiry().isPresent());
      if (card.oldExpiry().isPresent()) {
        write(out, card.oldExpiry().get());
      }
      out.writeUTF(card.status().name());
    }
  }

  private static void write(DataOutput out, YearMonth month) throws IOException {
    out.writeShort(month.getYear());
    out.writeByte(month.getMonthValue());
  }

  /** Null for an unknown card. */
  CardState get(String token) {
    return byToken.get(token);
  }

  int size() {
    return byToken.size();
  }
}

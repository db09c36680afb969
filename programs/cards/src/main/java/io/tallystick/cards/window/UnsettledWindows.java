package io.tallystick.cards.window;

import io.tallystick.cards.ledger.Code;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The windows whose records have yet to settle in one currency. Those of a carried window settle
 * with the window that was open when it was carried.
 */
public final class UnsettledWindows implements Projection.State {
  private final String currency;

  /** Of each netted window that has not settled: the window with which it will. */
  private final NavigableMap<Integer, Integer> settlesWith = new TreeMap<>();

  private int closed;
  private int netted;

  public record Definition(String currency) implements Projection.Definition<UnsettledWindows> {
    @Override
    public String name() {
      return "unsettled-windows-1/" + currency;
    }

    @Override
    public Feed feed() {
      return Feed.ofCodes(Code.MARK, Code.WINDOW_STATE);
    }

    @Override
    public UnsettledWindows empty() {
      return new UnsettledWindows(currency);
    }

    @Override
    public UnsettledWindows read(DataInput in) throws IOException {
      UnsettledWindows windows = empty();
      windows.closed = in.readInt();
      windows.netted = in.readInt();
      for (int left = in.readInt(); left > 0; left--) {
        windows.settlesWith.put(in.readInt(), in.readInt());
      }
      return windows;
    }
  }

  private UnsettledWindows(String currency) {
    this.currency = currency;
  }

  @Override
  public void apply(Settled row) {
    if (row.code() == Code.MARK) {
      closed = (int) row.data().data64();
      return;
    }
    StateChange change = StateChange.of(row);
    int window = change.window();
    if (change.currency().equals(currency)) {
      switch (change.state()) {
        case NETTED -> {
          netted = Math.max(netted, window);
          settlesWith.put(window, window);
        }
        case CARRIED -> settlesWith.replaceAll((own, with) -> with == window ? closed + 1 : with);
        case SETTLED -> settlesWith.values().removeIf(with -> with == window);
        case FUNDING, HELD -> {}
      }
    }
  }

  @Override
  public void write(DataOutput out) throws IOException {
    out.writeInt(closed);
    out.writeInt(netted);
    out.writeInt(settlesWith.size());
    for (Map.Entry<Integer, Integer> window : settlesWith.entrySet()) {
      out.writeInt(window.getKey());
      out.writeInt(window.getValue());
    }
  }

  public boolean includes(int window) {
    return window > netted || settlesWith.containsKey(window);
  }

  public int oldest() {
    return settlesWith.isEmpty() ? netted + 1 : settlesWith.firstKey();
  }
}

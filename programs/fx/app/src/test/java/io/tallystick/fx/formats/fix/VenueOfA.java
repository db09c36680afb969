package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.FixSession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A FIX session of bank A with any kind of desk. */
public final class VenueOfA implements FixEvents {
  private VenueOfA() {}

  /** Sends reports, and returns the acknowledgements. */
  public static List<String> send(Desk desk, String... reports) throws Exception {
    return send(desk, new FixSession("A", "VENUE", 1, "", FixSession.SideOf.BASE), reports);
  }

  public static List<String> send(Desk desk, FixSession row, String... reports) throws Exception {
    List<String> answers = new ArrayList<>();
    try (SimulatedSession session =
        new SimulatedSession(
            row,
            new SimulatedGateway(desk.rules(), any -> desk),
            Path.of(FixDictionary.NAME),
            new VenueOfA(),
            answers::add)) {
      session.deliver();
      // One at a time: an unreadable report blocks this thread until the earlier ones are answered.
      for (String report : reports) {
        session.report(report);
        boolean isBusy = true;
        while (isBusy) {
          isBusy = session.deliver();
        }
      }
    }
    return answers;
  }

  @Override
  public void session(FixSession session, String state) {}

  @Override
  public void problem(FixSession session, String text) {}

  @Override
  public void misread(FixSession session, String trade, String refusal) {}
}

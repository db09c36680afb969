package io.tallystick.fx.app.console.own;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.OrderReference;
import io.tallystick.nostro.console.ProgramTerms;
import io.tallystick.nostro.order.PayOut;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The treasury's pages at a bank's own desk. */
public record OwnTerms(String bank, List<String> folderOption) implements ProgramTerms {
  @Override
  public Optional<String> ownBank() {
    return Optional.of(bank);
  }

  @Override
  public List<String> payingCommand(PayOut payOut, BigDecimal amount) {
    FixingName fixing =
        OrderReference.parse(payOut.member(), payOut.reference()).orElseThrow().fixing();
    List<String> words =
        new ArrayList<>(List.of("fx", "fixing", "pay", fixing.toString(), payOut.currency()));
    words.addAll(folderOption);
    return words;
  }

  @Override
  public String withoutNostro() {
    return "nothing is paid";
  }

  /** The task of the order's payable states why it waits. */
  @Override
  public boolean explainsUnbookedOrders() {
    return true;
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.FixingName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A match that needs two people. It changes nothing until then.
 *
 * @param choices one for each counterparty that the entry fits; at least one
 */
public record ReceiptProposal(Reason reason, List<ReceiptMatch> choices) {
  public enum Reason {
    OTHER_PAYER("another party has paid it"),
    AMOUNT_ALONE("only the amount fits"),
    SEVERAL_COUNTERPARTIES("its reference fits several counterparties"),
    OTHER_REFERENCE("its reference names something else"),
    OTHER_AMOUNT("the reference fits, but the amount differs"),
    SHARED_NOSTRO("only the amount and the payer fit, and the nostro may have other business"),
    MANUAL_PAYMENT("treasury may have paid it manually");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  public UnappliedEntry entry() {
    return choices.get(0).entry();
  }

  public String text() {
    return "%s may settle %s: %s"
        .formatted(
            entry().describe(),
            choices.stream()
                .map(
                    one ->
                        one.names().stream()
                            .map(FixingName::toString)
                            .collect(Collectors.joining(" and ")))
                .collect(Collectors.joining(" or ")),
            reason.text);
  }
}

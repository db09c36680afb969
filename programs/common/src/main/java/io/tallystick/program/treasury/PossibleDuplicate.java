package io.tallystick.program.treasury;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.EvidenceStated;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The doubt about a manual pay-out that equals others, as both people read it.
 *
 * @param equal names those pay-outs
 */
public record PossibleDuplicate(String equal) {
  private static final int NAMED_MAX = 3;

  public static PossibleDuplicate of(Stream<String> references) {
    return new PossibleDuplicate(references.limit(NAMED_MAX).collect(Collectors.joining(", ")));
  }

  /**
   * For a requester without {@code --further}.
   *
   * @param amount with its currency
   */
  public TallystickException refusal(String amount, String member) {
    return ProgramError.POSSIBLE_DUPLICATE.error(
        ("a pay-out of %s to %s was made in the last four days, or is under way (%s). If this is a"
                + " further payment, repeat the command with --further")
            .formatted(amount, member, equal));
  }

  /** For the approver. */
  public String warning() {
    return EvidenceStated.DUPLICATE
        + ": an equal pay-out to this member is recent or under way (%s). The requester states that this is a further payment."
            .formatted(equal);
  }
}

package io.tallystick.nostro.table;

import java.util.List;

/**
 * Standard settlement instruction of a member.
 *
 * @param member short name
 * @param currency three letters
 * @param bic of the member
 * @param agent the bank that keeps its account; empty if the member keeps it itself
 * @param account IBAN or account number without blanks
 * @param intermediary the bank through which the agent is reached; empty for none
 */
public record Instruction(
    String member, String currency, String bic, String agent, String account, String intermediary) {
  public Instruction(String member, String currency, String bic, String agent, String account) {
    this(member, currency, bic, agent, account, "");
  }

  /** The cells of its row, in the order of {@link BankRow#INSTRUCTION_COLUMNS}. */
  public List<String> texts() {
    return List.of(member, currency, bic, agent, account, intermediary);
  }
}

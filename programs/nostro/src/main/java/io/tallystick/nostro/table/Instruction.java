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
 */
public record Instruction(
    String member, String currency, String bic, String agent, String account) {
  /** The cells of its row, in the order of {@link BankRow#INSTRUCTION_COLUMNS}. */
  public List<String> texts() {
    return List.of(member, currency, bic, agent, account);
  }
}

package io.tallystick.nostro.table;

import java.util.List;
import java.util.Optional;

/**
 * Standard settlement instruction of a member.
 *
 * @param member short name
 * @param currency three letters
 * @param bic of the member
 * @param agent the bank that keeps its account; empty if the member keeps it itself
 * @param account IBAN or account number without blanks
 * @param intermediary the bank through which the agent is reached; empty for none
 * @param agentCode the agent's national clearing code
 */
public record Instruction(
    String member,
    String currency,
    String bic,
    String agent,
    String account,
    String intermediary,
    Optional<ClearingCode> agentCode) {
  public Instruction(String member, String currency, String bic, String agent, String account) {
    this(member, currency, bic, agent, account, "", Optional.empty());
  }

  /** The cell {@code agent}, such as {@code CHASUS33 //FW021000021}. */
  public String agentText() {
    return agent + agentCode.map(code -> ' ' + code.text()).orElse("");
  }

  /** The cells of its row, in the order of {@link BankRow#INSTRUCTION_COLUMNS}. */
  public List<String> texts() {
    return List.of(member, currency, bic, agentText(), account, intermediary);
  }
}

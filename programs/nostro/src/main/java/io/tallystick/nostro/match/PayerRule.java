package io.tallystick.nostro.match;

import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.table.Instruction;
import java.util.Collection;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds the member that paid a credit: by the payer's account, by its BIC, or by a reference that
 * begins with {@code MEMBER/}. If these name several members, there is no match.
 *
 * @param instructions of one currency
 * @param members short names of all members
 */
public record PayerRule(Collection<Instruction> instructions, Collection<String> members)
    implements Payers {
  /** A BIC of eight characters names the same bank as one with the branch XXX. */
  private static final int BANK_CODE = 8;

  private static final String HEAD_OFFICE = "XXX";

  /** The member, if exactly one is named. */
  @Override
  public Optional<String> payer(BankEntry entry) {
    NavigableSet<String> named = new TreeSet<>();
    for (Instruction instruction : instructions) {
      String account = entry.counterparty().account();
      String bic = entry.counterparty().bic();
      if ((!account.isEmpty() && account.equalsIgnoreCase(instruction.account()))
          || (!bic.isEmpty() && bank(bic).equals(bank(instruction.bic())))) {
        named.add(instruction.member());
      }
    }
    for (String reference : entry.references()) {
      int slash = reference.indexOf('/');
      String member = slash < 0 ? "" : reference.substring(0, slash).strip();
      members.stream().filter(member::equalsIgnoreCase).forEach(named::add);
    }
    return named.size() == 1 ? Optional.of(named.first()) : Optional.empty();
  }

  private static String bank(String bic) {
    String plain = bic.toUpperCase(Locale.ROOT);
    return plain.length() > BANK_CODE && plain.endsWith(HEAD_OFFICE)
        ? plain.substring(0, BANK_CODE)
        : plain;
  }
}

package io.tallystick.nostro.payout;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.order.Creditor;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Instruction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The payee of a returned credit whose payer the bank has stated by the BIC ACMEDEFF. */
class ReturnPayeeTest {
  private static final String ACCOUNT = "DE02120300000000202051";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # stated as | at       | typed name | typed town | pacs.008 | BIC      | name    | agent
          bank        | ''       | ''         | ''         | false    | ACMEDEFF | ''      | ''
          bank        | BYLADEM1 | ''         | ''         | false    | ACMEDEFF | ''      | BYLADEM1
          company     | BYLADEM1 | ''         | ''         | true     | ACMEDEFF | ''      | BYLADEM1
          company     | BYLADEM1 | Acme AG    | ''         | true     | ''       | Acme AG | BYLADEM1
          bank        | ''       | Acme AG    | ''         | true     | ''       | Acme AG | ACMEDEFF
          bank        | ''       | ''         | Berlin     | true     | ''       | Acme    | ACMEDEFF
          """)
  void aTypedNameOrAddressReplacesTheBic(
      String statedAs,
      String statedAgent,
      String typedName,
      String typedTown,
      boolean isCustomer,
      String bic,
      String name,
      String agent) {
    Counterparty stated =
        new Counterparty(
            ACCOUNT,
            "ACMEDEFF",
            "Acme",
            statedAgent,
            PostalAddress.NONE,
            statedAs.equals("company"));
    PostalAddress address =
        typedTown.isEmpty() ? PostalAddress.NONE : new PostalAddress("", "", typedTown, "DE");
    Counterparty typed = new Counterparty("", "", typedName, "", address, /* isCompany= */ false);

    ReturnPayee payee = ReturnPayee.of(stated, typed, "EUR");

    assertThat(payee.creditor()).isEqualTo(new Creditor(isCustomer, name, address));
    assertThat(payee.instruction())
        .isEqualTo(new Instruction(PaymentOrder.PAYER, "EUR", bic, agent, ACCOUNT));
  }
}

package io.tallystick.cards.app.demo;

import io.tallystick.cards.scheme.table.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Fictitious members and tables for the demonstration, with card ranges reserved for tests. */
final class DemoNetwork {
  /** The only currency. */
  static final String CURRENCY = "EUR";

  /**
   * A member.
   *
   * @param code short name
   * @param bic as in the table of members
   * @param bin of its cards and, as an acquirer, of its ARNs; 6 digits
   * @param country of its cards and merchants
   */
  record Bank(String code, String bic, String bin, String country) {}

  static final List<Bank> BANKS =
      List.of(
          new Bank("ALPHA", "ALPHATWW", "411111", "AT"),
          new Bank("BRAVO", "BRAVDEFF", "422222", "DE"),
          new Bank("CEDAR", "CEDAATWW", "555555", "AT"),
          new Bank("DELTA", "DELTFRPP", "510510", "FR"));

  private static final Map<TableName, String> TABLES =
      Map.of(
          TableName.MEMBERS,
          """
          member,name,bic,currencies
          ALPHA,Alpha Bank,ALPHATWW,EUR
          BRAVO,Bravo Bank,BRAVDEFF,EUR
          CEDAR,Cedar Bank,CEDAATWW,EUR
          DELTA,Delta Bank,DELTFRPP,EUR
          NETWORK,The network,,EUR
          """,
          TableName.CAPS,
          """
          member,currency,stop_at
          ALPHA,EUR,none
          BRAVO,EUR,none
          CEDAR,EUR,none
          DELTA,EUR,none
          """,
          TableName.INTERCHANGE,
          """
          kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max
          sale,EUR,,,domestic,,,2000,0,1,500
          sale,EUR,,,cross,,,3000,0,1,900
          sale,EUR,,5411,,,,1000,0,1,300
          refund,EUR,,,,,,0,0,,
          cash,EUR,,,,,,0,65,,
          """,
          TableName.SCHEME_FEES,
          """
          rule,kind,currency,region,payer,valid_from,ppm
          acquiring,sale,EUR,,acquirer,,130
          issuing,sale,EUR,,issuer,,90
          """,
          TableName.REASONS,
          """
          reason,stage,days,fee,currency
          fraud,chargeback,120,0,EUR
          fraud,representment,45,0,EUR
          fraud,pre-arbitration,30,1500,EUR
          fraud,arbitration,30,25000,EUR
          """,
          TableName.CLOSES,
          """
          weekdays,at,zone
          ,08:00,Europe/Brussels
          ,13:00,Europe/Brussels
          ,18:00,Europe/Brussels
          """,
          TableName.FUNDING,
          """
          currency,days,at,pay_out
          EUR,1,14:00,yes
          """);

  private DemoNetwork() {}

  /**
   * Writes the tables of the settlement bank. The opening balance pays the bank's charges.
   *
   * @param from the first day of the account
   */
  static void writeBankTables(Path folder, LocalDate from) throws IOException {
    StringBuilder instructions = new StringBuilder("member,currency,bic,account\n");
    instructions.append("NETWORK,EUR,NETWATWW,ACCOUNT-NETWORK\n");
    for (Bank bank : BANKS) {
      instructions.append(
          "%s,%s,%s,%s%n".formatted(bank.code(), CURRENCY, bank.bic(), "ACCOUNT-" + bank.code()));
    }
    Files.writeString(folder.resolve(TableName.SETTLEMENT_INSTRUCTIONS.fileName()), instructions);
    Files.writeString(
        folder.resolve(TableName.NOSTROS.fileName()),
        """
        nostro,currency,use,bic,account,own_bic,from,opening_balance
        EUR-1,EUR,settlement,SETTDEFF,DEMO-1,NETWATWW,%s,100000.00
        """
            .formatted(from));
  }

  /** Writes the tables as files. */
  static void writeTables(Path folder) throws IOException {
    Files.createDirectories(folder);
    StringBuilder bins = new StringBuilder("from,to,member,product,country\n");
    for (Bank bank : BANKS) {
      String range = bank.bin() + ',' + bank.bin() + ',' + bank.code();
      bins.append(range).append(",,").append(bank.country()).append('\n');
    }
    Files.writeString(folder.resolve(TableName.BINS.fileName()), bins);
    for (Map.Entry<TableName, String> table : TABLES.entrySet()) {
      Files.writeString(folder.resolve(table.getKey().fileName()), table.getValue());
    }
  }
}

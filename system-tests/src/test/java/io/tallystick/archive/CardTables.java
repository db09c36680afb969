package io.tallystick.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/** The tables and statements of examples/nostro: member A, and one nostro account. */
final class CardTables {
  private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
  private static final String DAY = TODAY.format(DateTimeFormatter.ofPattern("yyMMdd"));

  private CardTables() {}

  /** The tables of a currency desk with the banks A and B. */
  static Path writeDesk(Path folder) throws IOException {
    return write(
        folder,
        Map.of(
            "members", "member,name,aggregate_limit_usd\nA,Bank A,0.00\nB,Bank B,0.00",
            "rates",
                "currency,usd_rate,haircut_ppm,valid_from\nSGD,0.7800,0,2026-01-01\nHKD,0.1280,0,2026-01-01",
            "currencies", "currency,cut_off,zone,instalments\nSGD,23:59,UTC,1\nHKD,23:59,UTC,1",
            "limits", "member,currency,short_limit"));
  }

  /** The tables of bank A's own desk, which may pay B first. */
  static Path writeOwnDesk(Path folder) throws IOException {
    return write(
        writeDesk(folder),
        Map.of(
            "members",
            "member,name,aggregate_limit_usd,bic\nA,Bank A,,TALYDEFF\nB,Bank B,1000.00,BBBBATWW",
            "own-bank",
            "member\nA",
            "currencies",
            "currency,cut_off,zone,instalments\nSGD,23:59,UTC,\nHKD,23:59,UTC,"));
  }

  static Path write(Path folder) throws IOException {
    Map<String, String> tables =
        Map.of(
            "members",
            "member,name,bic,currencies\nA,Bank A,AAAAATWW,EUR\nNETWORK,The network,,EUR",
            "caps",
            "member,currency,stop_at\nA,EUR,none",
            "bins",
            "from,to,member,product,country\n541333,541333,A,,AT",
            "interchange",
            "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\n"
                + "sale,,,,,,,2000,,,",
            "nostros",
            "nostro,currency,use,bic,account,own_bic,from,opening_balance\n"
                + "EUR-1,EUR,settlement,DEUTDEFF,DE89370400440532013000,TALYDEFF,%s,0.00"
                    .formatted(TODAY),
            "settlement-instructions",
            "member,currency,bic,account\nA,EUR,AAAAATWW,AT611904300234573201");
    return write(folder, tables);
  }

  private static Path write(Path folder, Map<String, String> tables) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<String, String> table : tables.entrySet()) {
      Files.writeString(folder.resolve(table.getKey() + ".csv"), table.getValue() + '\n');
    }
    return folder;
  }

  /** An MT940 with one line, such as {@code C1000,00NTRFA/funding}. */
  static Path statement(Path folder, int number, String opening, String line, String closing)
      throws IOException {
    String text =
        """
        {1:F01TALYDEFFAXXX0000000000}{2:O9400900%1$sDEUTDEFFAXXX0000000000%1$s0900N}{4:
        :20:STATEMENT%2$d
        :25:DE89370400440532013000
        :28C:%2$d/1
        :60F:C%1$sEUR%3$s
        :61:%1$s%4$s//BANK-%2$d
        :62F:C%1$sEUR%5$s
        -}
        """
            .formatted(DAY, number, opening, line, closing);
    return Files.writeString(folder.resolve("statement-" + number + ".txt"), text);
  }
}

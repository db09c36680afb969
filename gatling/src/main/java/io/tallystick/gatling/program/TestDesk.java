package io.tallystick.gatling.program;

import io.tallystick.traffic.fix.Deal;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A desk whose banks have a FIX session each, on consecutive ports. At its rates a {@link Deal} is
 * worth exactly 0, so deals settle within the short limits, without funding.
 */
public record TestDesk(int banks) {
  public static final String COMP_ID = "TALLYSTICK";

  private static final String LIMIT = "10000000000.00";

  public ProgramSetup setup(int firstPort) {
    return new ProgramSetup(
        Map.of(
            "tables/members.csv",
            table(
                "member,name,aggregate_limit_usd",
                bank -> Deal.member(bank) + ",Load test " + bank + ',' + LIMIT),
            "tables/limits.csv",
            table(
                "member,currency,short_limit",
                bank -> "%1$s,SGD,%2$s\n%1$s,HKD,%2$s".formatted(Deal.member(bank), LIMIT)),
            "tables/fix-sessions.csv",
            table(
                "member,comp_id,port,certificate,side_of,venue,multiplier",
                bank -> session(bank, firstPort)),
            "tables/rates.csv",
            "currency,usd_rate,haircut_ppm,valid_from\nSGD,0.75,0,2010-01-01\nHKD,0.125,0,2010-01-01\n",
            "tables/currencies.csv",
            "currency,cut_off,zone,instalments\nSGD,23:59:59,UTC,1\nHKD,23:59:59,UTC,1\n",
            "tables/matching.csv",
            "cut_off,zone\n23:59:59,UTC\n",
            ProgramSetup.SCRIPT,
            ProgramSetup.script("desk.sh")),
        "port " + (firstPort + banks - 1) + ": listening",
        /* usesTls= */ true);
  }

  private static String session(int bank, int firstPort) {
    return String.join(
        ",",
        Deal.member(bank),
        Deal.compId(bank),
        Integer.toString(firstPort + bank),
        "../" + ProgramSetup.CLIENT_TLS + '/' + Deal.compId(bank) + "/tls.crt",
        "base",
        Deal.compId(bank),
        "1");
  }

  private String table(String header, IntFunction<String> rowsOfBank) {
    return IntStream.range(0, banks)
        .mapToObj(rowsOfBank)
        .collect(Collectors.joining("\n", header + '\n', "\n"));
  }
}

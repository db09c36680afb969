package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A year of a real bank's transfers. The data is beside the checkout, not in it. */
public final class CzechBank {
  public static final Path DATA = Launcher.ROOT.resolveSibling("shared/data/czech-bank");

  private CzechBank() {}

  /** Skips the test without the data. */
  public static void assumeData() {
    assumeTrue(
        Files.isDirectory(DATA), "skipped: the data of ../shared/data/czech-bank is not here");
  }

  /**
   * Compares the debits and credits of every account with values computed independently.
   *
   * @param exported the lines of {@code export --accounts-file}
   */
  public static void assertBalancesAreExact(List<String> exported) throws IOException {
    List<String> header = List.of(exported.get(0).split(","));
    int account = header.indexOf("account");
    int debits = header.indexOf("debits_posted");
    int credits = header.indexOf("credits_posted");
    List<String> found = new ArrayList<>();
    for (String line : exported.subList(1, exported.size())) {
      String[] fields = line.split(",", -1);
      found.add(fields[account] + "," + fields[debits] + "," + fields[credits]);
    }
    List<String> expected = Files.readAllLines(DATA.resolve("expected-balances.csv"));
    assertThat(found).containsExactlyInAnyOrderElementsOf(expected.subList(1, expected.size()));
  }
}

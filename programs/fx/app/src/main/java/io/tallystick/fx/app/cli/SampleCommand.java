package io.tallystick.fx.app.cli;

import io.tallystick.base.WholeFile;
import io.tallystick.options.HelpOption;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.program.currency.MinorUnits;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trade sample}. Its currencies have no calendar, so the trade can settle on any day. */
@Command(
    description =
        "Write a sample file with both sides of a trade in SGD/HKD for value today, as in"
            + " examples/fx.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 B 100000.00"})
final class SampleCommand extends ProgramCommand {
  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,31}";
  private static final Pattern TRADE = Pattern.compile("(" + NAME + ")/(" + NAME + ")");
  private static final String HEADER =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,"
          + "value_date\n";
  private static final int SCALE = 2;

  @Parameters(index = "0", paramLabel = "BUYER/ID", description = "The seller uses the same id.")
  String trade;

  @Parameters(index = "1", paramLabel = "SELLER", description = "The bank that sells SGD.")
  String seller;

  @Parameters(index = "2", paramLabel = "AMOUNT", description = "In SGD.")
  String amount;

  @Option(names = "--fx-rate", paramLabel = "RATE", description = "HKD for one SGD (default: 6.1).")
  String rate = "6.1";

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The new file (default: such as a-17.csv for A/17).")
  Path out;

  @Mixin final HelpOption help = new HelpOption();

  @Override
  public Integer call() throws IOException {
    Matcher name = TRADE.matcher(trade);
    if (!name.matches() || !seller.matches(NAME)) {
      throw usage("name the trade as A/17 and the seller as B: up to 32 letters or digits each");
    }
    String buyer = name.group(1);
    String id = name.group(2);
    String terms = terms();
    String text =
        HEADER
            + String.join(",", id, buyer, seller, "buy", terms)
            + String.join(",", id, seller, buyer, "sell", terms);
    Path shown = out == null ? Path.of((buyer + '-' + id).toLowerCase(Locale.ROOT) + ".csv") : out;
    Path file = context.invocation().path(shown.toString());
    require(!Files.exists(file), "the file exists already: delete it, or name another with --out");
    WholeFile.write(file, stream -> stream.write(text.getBytes(StandardCharsets.UTF_8)));
    print("wrote " + shown);
    return DONE;
  }

  /** The end of each side's line. */
  private String terms() {
    BigDecimal base = BigDecimal.valueOf(MinorUnits.parse(amount, SCALE, "amount"), SCALE);
    require(rate.matches("[0-9]{1,6}(\\.[0-9]{1,8})?"), "write the rate as a decimal, such as 6.1");
    BigDecimal quote = base.multiply(new BigDecimal(rate)).setScale(SCALE, RoundingMode.HALF_UP);
    require(quote.signum() > 0, "both amounts must be at least 0.01: raise the amount or the rate");
    LocalDate today = LocalDate.ofInstant(context.clock().instant(), ZoneOffset.UTC);
    return "SGD,HKD,%s,%s,%s,%s,%s\n"
        .formatted(base.toPlainString(), quote.toPlainString(), rate, today, today);
  }
}

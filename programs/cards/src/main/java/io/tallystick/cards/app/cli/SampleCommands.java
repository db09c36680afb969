package io.tallystick.cards.app.cli;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.options.HelpOption;
import io.tallystick.program.cli.ProgramCommand;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.SamplePurchase;
import io.tallystick.traffic.card.TestCard;
import io.tallystick.traffic.error.TrafficError;
import io.tallystick.traffic.link.Connector;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that play a member of the network in {@code examples/cards}. They use no ledger. */
final class SampleCommands {
  private static final String ACQUIRER_BIN = "541333";
  private static final TestCard CARD =
      new TestCard("4111111111111111", "EUR", YearMonth.of(2039, 12));
  private static final int SCALE = 2;

  private SampleCommands() {}

  abstract static class Sample extends ProgramCommand {
    @Mixin final HelpOption help = new HelpOption();

    long minorUnits(String amount) {
      long minor = MinorUnits.parse(amount, SCALE, "amount");
      if (minor < 1 || minor > Tcf.AMOUNT_MAX) {
        throw usage("an amount is 0.01 to " + MinorUnits.format(Tcf.AMOUNT_MAX, SCALE));
      }
      return minor;
    }
  }

  abstract static class SampleFile extends Sample {
    @Parameters(
        index = "0",
        paramLabel = "MEMBER/SEQUENCE",
        description = "The sender, and the number of its file.")
    String name;

    @Option(
        names = "--out",
        paramLabel = "FILE",
        description = "The new file (default: such as a-1.tcf for A/1).")
    Path out;

    abstract void addRecords(FileWriter writer, FileHeader header) throws IOException;

    @Override
    public Integer call() throws IOException {
      FileName sent =
          FileName.of(name)
              .filter(one -> MemberName.isValid(one.member()))
              .orElseThrow(() -> usage(FileName.malformed(name)));
      String usual = sent.member().toLowerCase(Locale.ROOT) + '-' + sent.sequence() + ".tcf";
      Path file = out == null ? Path.of(usual) : out;
      require(
          !Files.exists(file), "the file exists already: delete it, or name another with --out");
      Instant now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
      FileHeader header = new FileHeader(sent.member(), sent.sequence(), now);
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (FileWriter writer = new FileWriter(bytes, header)) {
        addRecords(writer, header);
      }
      WholeFile.write(file, bytes::writeTo);
      print("wrote " + file);
      return DONE;
    }
  }

  /** {@code file sample}. */
  @Command(
      description =
          "Write a sample clearing file: today's sales of BIN 541333 with the test card"
              + " 4111111111111111, as in examples/cards.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/1 500.00 250.00"})
  static final class Sales extends SampleFile {
    /** Each sequence has this many numbers for its ARNs. */
    private static final int SALES_MAX = 100;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "AMOUNT",
        description = "Of each sale, in EUR; up to 100.")
    List<String> amounts;

    @Option(
        names = "--network-id",
        paramLabel = "ID",
        description = "The authorisation that the sales present.")
    String networkId = "";

    @Override
    void addRecords(FileWriter writer, FileHeader header) throws IOException {
      require(amounts.size() <= SALES_MAX, "a sample has up to " + SALES_MAX + " sales");
      if (!networkId.isEmpty() && !References.isNetworkId(networkId)) {
        throw usage(AuthorisationCommand.NETWORK_ID_RULE);
      }
      LocalDate day = LocalDate.ofInstant(header.created(), ZoneOffset.UTC);
      long number = (long) header.sequence() * SALES_MAX;
      for (String amount : amounts) {
        writer.add(
            new RecordDraft()
                .set(Field.ARN, Arn.of(ACQUIRER_BIN, day, number++))
                .set(Field.KIND, "sale")
                .set(Field.CARD, CARD.number())
                .set(Field.AMOUNT, Long.toString(minorUnits(amount)))
                .set(Field.CURRENCY, CARD.currency())
                .set(Field.DATE, day.toString())
                .set(Field.MCC, SamplePurchase.MCC)
                .set(Field.MERCHANT, SamplePurchase.MERCHANT)
                .set(Field.TERMINAL, SamplePurchase.TERMINAL)
                .set(Field.NAME, SamplePurchase.NAME)
                .set(Field.CITY, "Wien")
                .set(Field.COUNTRY, "AT")
                .set(Field.ENTRY, "chip")
                .set(Field.NETWORK_ID, networkId));
      }
    }
  }

  /** {@code dispute sample}. */
  @Command(
      description = "Write a sample clearing file with steps of the case C-1, for fraud.",
      footer = {
        "",
        "Example:",
        "  ./${COMMAND-FULL-NAME} B/1 75413336322000000001009 500 chargeback"
      })
  static final class Dispute extends SampleFile {
    @Parameters(index = "1", paramLabel = "ARN", description = "The disputed sale.")
    String arn;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "The contested amount, in EUR.")
    String amount;

    @Parameters(
        index = "3..*",
        arity = "1..*",
        paramLabel = "STAGE",
        description = "Of each step: " + Stage.CHOICES + ".")
    List<String> stages;

    @Override
    void addRecords(FileWriter writer, FileHeader header) throws IOException {
      require(
          arn.matches("[0-9]{" + Tcf.ARN_DIGITS + "}"), "an ARN has " + Tcf.ARN_DIGITS + " digits");
      for (String word : stages) {
        Stage stage = Stage.ofMember(word).orElseThrow(() -> usage("a stage is " + Stage.CHOICES));
        writer.add(
            new DisputeRecord(
                0, arn, "C-1", stage, minorUnits(amount), CARD.currency(), "fraud", "", ""));
      }
    }
  }

  /** {@code authorisation sample}. */
  @Command(
      description = {
        "Send a sample purchase to an acceptor: from BIN 541333 with the test card"
            + " 4111111111111111, as in examples/cards.",
        "Each run is a new request. The exit code is 1 if it is declined."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 80.00"})
  static final class Purchase extends Sample {
    @Parameters(paramLabel = "AMOUNT", description = "In EUR.")
    String amount;

    @Mixin final LinkOptions link = new LinkOptions();

    @Override
    public Integer call() {
      Instant now = context.clock().instant();
      ReceivedMessage response =
          send(new SamplePurchase(CARD, ACQUIRER_BIN, minorUnits(amount), now), link.address());
      String code = response.text(Elements.RESPONSE_CODE);
      String text =
          ResponseCode.of(code).map(ResponseCode::routedText).orElse("an unknown response");
      if (!code.equals(AcquirerLink.APPROVED)) {
        print(text);
        return REFUSED;
      }
      print(text + ", network id " + response.text(Elements.NETWORK_ID));
      return DONE;
    }

    private ReceivedMessage send(SamplePurchase purchase, InetSocketAddress acceptor) {
      try (Connector connector = new Connector()) {
        return AcquirerLink.signOn(connector, acceptor, link.clientTls(), purchase.time())
            .send(purchase)
            .join();
      } catch (CompletionException e) {
        throw TrafficError.LINK_FAILED.error(
            "the purchase may be held (%s): read the acceptor's log"
                .formatted(e.getCause().getMessage()));
      }
    }
  }
}

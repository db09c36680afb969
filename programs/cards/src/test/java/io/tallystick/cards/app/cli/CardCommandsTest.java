package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.program.cli.ProgramContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of cards, and the commands that show cards and authorisations. */
class CardCommandsTest {
  private static final String HEADER = "card,currency,expiry,amount,reference\n";

  @TempDir Path folder;
  private final Issuing issuing = new Issuing();
  private final StringWriter text = new StringWriter();

  @BeforeEach
  void writeKeys() throws IOException {
    try (OutputStream out = Files.newOutputStream(folder.resolve("keys.p12"))) {
      Clearer.KEYS.write(out, "secret".toCharArray());
    }
  }

  @AfterEach
  void stop() {
    issuing.close();
  }

  private int run(String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(
            out,
            out,
            options -> issuing.ledger,
            () -> Instant.EPOCH,
            Map.of("TALLYSTICK_CARDS_PASSWORD", "secret"));
    int exitCode = CardsCommandLine.create(context).execute(arguments);
    out.flush();
    assertThat(text.toString()).doesNotContainPattern("[0-9]11111111111[0-9]{3}");
    return exitCode;
  }

  private int load(String content) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cards.csv"),
            content.replace("CARD", Samples.CARD).replace("TOKEN", issuing.token));
    return run(
        "card",
        "import",
        file.toString(),
        "--fail-if-waiting",
        "--card-keys",
        folder.resolve("keys.p12").toString());
  }

  private int approved(String rows) throws IOException {
    assertThat(load(HEADER + rows)).as(text.toString()).isEqualTo(4);
    assertThat(issuing.ledger.approveAll()).containsExactly("created");
    return load(HEADER + rows);
  }

  @Test
  void fundingWaitsForOneApprovalAndHappensOnce() throws IOException {
    String file = HEADER + "4111111111111129,EUR,3001,500,r1\nTOKEN,EUR,,-1000,r1\n";
    assertThat(load(file)).isEqualTo(4);
    assertThat(text.toString())
        .contains(Issuing.token("4111111111111129"), "new cards: 1", "waits for a second person");
    assertThat(issuing.card()).isEqualTo("9000 0 0");
    assertThat(issuing.ledger.approveAll()).hasSize(1);
    // The digest covers the rows, not their format.
    assertThat(
            load(
                "Card;Currency;Expiry;Amount;Reference\r\n4111 1111 1111 1129;eur;3001;500;r1\r\nCARD;EUR;;-1000;r1\r\n"))
        .isZero();
    assertThat(load(file)).isZero();
    assertThat(text.toString()).contains("done_before");
    assertThat(issuing.card()).isEqualTo("8000 0 0");
    assertThat(
            approved(
                "CARD,EUR,,1000,r1\n4111111111111129,EUR,,500,r1\n4111111111111129,EUR,,-501,r2\n"))
        .isEqualTo(1);
    assertThat(text.toString())
        .containsSubsequence("reference_used", "done_before", "funds_missing");
    assertThat(issuing.ledger.net("iss:B:EUR")).isEqualTo(-8_500);
  }

  @Test
  void aWithdrawalLeavesHoldsAndTheDebtCovered() throws IOException {
    issuing.play(
        "a 0100 9000 -> 00; present 1 600 -> unmatched; pass P8D; b 0120 0 38=A -> 00; card 9000 0 600");
    assertThat(approved("CARD,EUR,,-8401,w1\nCARD,EUR,,-8400,w2\n")).isEqualTo(1);
    assertThat(issuing.card()).isEqualTo("0 0 0");
  }

  @Test
  void anOldFileUndoesNeitherARenewalNorABlock() throws IOException {
    assertThat(load(HEADER + "CARD,EUR,3001,,\n")).isZero();
    assertThat(run("card", "block", issuing.token, "--reason", "lost")).isZero();
    assertThat(load(HEADER + "CARD,EUR,3301,0,\n")).isZero();
    assertThat(load(HEADER + "CARD,EUR,3001,,\n")).isZero();
    assertThat(run("card", "show", issuing.token, "--json")).isZero();
    assertThat(text.toString())
        .contains("\"expiry\" : \"3301\"", "\"status\" : \"lost\"", "\"available\" : \"9000\"");
    assertThat(run("card", "show", Samples.CARD)).isEqualTo(2);
    assertThat(run("card", "unblock", Issuing.token("4111111111111129"))).isEqualTo(1);
  }

  @Test
  void aRenewalEndsTheOldCardUnlessItsRowKeepsIt() throws IOException {
    String header = "card,currency,expiry,amount,reference,keep_old_expiry\n";
    assertThat(load(header + "CARD,EUR,3212,,,yes\n")).isZero();
    assertThat(load(HEADER + "CARD,EUR,3212,,\n")).isZero();
    issuing.play(
        "a 0100 1 -> 00; b 0100 1 14=3212 -> 00; block frozen; block active; c 0100 1 raises=a -> 00");
    assertThat(run("card", "show", issuing.token, "--json")).isZero();
    assertThat(text.toString()).contains("\"old_expiry\" : \"2912\"");
    issuing.play("pass P1107D; d 0100 1 -> 54");

    assertThat(load(header + "CARD,EUR,3512,,,yes\n")).isZero();
    issuing.play("e 0100 1 14=3212 -> 00");
    assertThat(load(header + "CARD,EUR,,,,no\n")).isZero();
    issuing.play("f 0100 1 14=3212 -> 54");
    assertThat(load(HEADER + "CARD,EUR,3812,,\n")).isZero();
    issuing.play("g 0100 1 14=3512 -> 54; h 0100 1 14=3812 -> 00");
    assertThat(load(header + "CARD,EUR,,,,maybe\n")).isEqualTo(1);
  }

  @Test
  void aLockOutIsShownAndLifted() throws IOException {
    for (int month = 1; month <= 5; month++) {
      issuing.play("g" + month + " 0100 1 14=300" + month + " -> 54");
    }
    assertThat(run("card", "show", issuing.token)).isZero();
    assertThat(text.toString())
        .containsPattern("status +locked")
        .containsPattern("locked out +A until 2026-");
    assertThat(run("card", "unblock", issuing.token)).isZero();
    assertThat(text.toString()).contains("is now active");
    issuing.play("a 0100 1 -> 00");
  }

  @Test
  void aFileWithAWrongRowChangesNothing() throws IOException {
    String cases =
        """
        4111111111111112,EUR,2912,5,r -> pass Luhn
        4000000000000002,EUR,2912,5,r -> no range
        CARD,USD,2912,5,r -> this one has EUR
        378282246310005,USD,2912,5,r -> does not clear USD
        4111111111111137,EUR,,5,r -> needs its expiry
        CARD,EUR,12/29,5,r -> YYMM
        CARD,EUR,2912,5.00,r -> minor units
        CARD,EUR,2912,5, -> needs one
        CARD,EUR,2912,5,for CARD -> must not contain
        TOKEN,EUR,2912,5,CARD -> must not contain
        EUR,EUR,2912,CARD,r -> line 3
        CARD,CARD,2912,5,r -> line 3
        4111111111111129,EUR,2912,6,r -> same card and reference
        4111111111111129,EUR,3012,6,s -> another expiry
        tok:41111111:00000000000000000000000000000000:1111,EUR,2912,5,r -> no card has this token
        """;
    int transfers = issuing.ledger.size();
    for (String[] one : cases.lines().map(line -> line.split(" -> ", -1)).toList()) {
      assertThat(load(HEADER + "4111111111111129,EUR,2912,5,r\n" + one[0] + '\n'))
          .as(one[0])
          .isEqualTo(1);
      assertThat(text.toString()).contains("line 3", one[1]);
    }
    assertThat(load("CARD,EUR,2912,5,r\n")).isEqualTo(1);
    assertThat(issuing.ledger.size()).isEqualTo(transfers);
  }

  @Test
  void anAuthorisationIsShownFromRequestToPresentment() throws IOException {
    issuing.play(
        "a 0100 7000 18=5812 -> 00; b 0100 1500 raises=a -> 00; c 0100 900 raises=a -> 51; r 0400 1 of=a 95=8000 -> 00");
    assertThat(run("card", "show", issuing.token)).isZero();
    assertThat(text.toString())
        .containsPattern("available +10.00")
        .contains(issuing.networkId("a"), "Café Müller");
    issuing.play("present 1 9600 id=a -> matched");
    assertThat(run("authorisation", "show", issuing.networkId("a"))).isZero();
    assertThat(text.toString().replaceAll(" +", " "))
        .containsSubsequence(
            issuing.token,
            "presented 80.00 0.00 96.00",
            "request 70.00 EUR 00",
            "increment 15.00 EUR 00",
            "held 85.00",
            "increment 9.00 EUR 51",
            "reversal 80.00",
            "posted 80.00",
            "charged 16.00",
            "repaid 10.00",
            "presentment 96.00 EUR matched");
    assertThat(run("authorisation", "show", issuing.networkId("unknown"))).isEqualTo(1);
  }

  @Test
  void aStuckHoldIsReleasedOnceByTwoPeople() throws IOException {
    issuing.play("a 0100 7000 -> 00; b 0100 5 -> 00");
    String id = issuing.networkId("a");
    assertThat(run("authorisation", "release", id, "--fail-if-waiting")).isEqualTo(4);
    assertThat(run("authorisation", "release", id)).isZero();
    assertThat(text.toString()).contains("70.00 EUR waits for a second person");
    issuing.play("card 9000 7005 0");
    assertThat(issuing.ledger.approveAll()).containsExactly("created");
    issuing.play("card 9000 5 0; a 0101 7000 -> 12");
    assertThat(run("authorisation", "release", id, "--card", issuing.token, "--json")).isZero();
    assertThat(text.toString()).contains("done_before", "7000");
    assertThat(issuing.ledger.awaitingApproval()).isEmpty();
    assertThat(run("authorisation", "show", id)).isZero();
    assertThat(text.toString()).contains("release of 70.00 EUR, authorisation " + id + ", by ");
    issuing.play("present 1 7000 id=a -> unmatched; card 2000 5 0");
  }

  @Test
  void anApprovalReleasesOnlyTheHoldThatItsApproverSaw() throws IOException {
    issuing.play("a 0100 7000 -> 00");
    String id = issuing.networkId("a");
    run("authorisation", "release", id);
    issuing.play("b 0100 500 raises=a -> 00");
    issuing.ledger.approveAll();
    issuing.play("card 9000 7500 0");
    run("authorisation", "release", id);
    issuing.ledger.approveAll();
    issuing.play("card 9000 0 0");
  }

  @Test
  void aReleaseWithoutAnOpenHoldIsRefused() throws IOException {
    issuing.play("a 0100 7000 -> 00; present 1 7000 id=a -> matched");
    String id = issuing.networkId("a");
    assertThat(run("authorisation", "release", id)).isEqualTo(1);
    assertThat(text.toString()).contains("hold_ended", "presented");
    assertThat(run("authorisation", "release", id, "--card", Issuing.token("4111111111111129")))
        .isEqualTo(1);
    assertThat(text.toString()).contains("authorisation_not_found");
    assertThat(run("authorisation", "release", id, "--card", Samples.CARD)).isEqualTo(2);
    assertThat(run("authorisation", "show")).isEqualTo(2);
  }

  @Test
  void otherCardsNumbersAreMaskedInNamesAndReferences() throws IOException {
    String other = "4111111111111129";
    assertThat(approved("CARD,EUR,2912,5,from-" + other + "2912\n")).isZero();
    issuing.play("a 0100 1 43=" + other + "2912 42=378282246310005 -> 00; a 0101 1 -> 00");
    issuing.play("b 0100 1 43=ref." + Samples.CARD + "2912 42=000000000000018 -> 00");
    List<String> notes = new ArrayList<>();
    issuing.ledger.history(issuing.token, 0, row -> notes.add(row.note()));
    assertThat(String.join("\n", notes))
        .contains("from-411111*", "378282*****0005 411111*", "000000000000018 ref.")
        .doesNotContain(other, Samples.CARD);
  }
}

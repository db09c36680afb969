package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.mailbox.KeyPlace;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two machines have different files of token keys. */
class TokenKeyCheckTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final StringWriter text = new StringWriter();

  @BeforeEach
  void createKeys() throws IOException {
    for (String machine : List.of("first", "second")) {
      place(machine).create(new SecureRandom());
    }
    Files.writeString(
        folder.resolve("cards.csv"),
        "card,currency,expiry,amount,reference\n5413330089010483,EUR,3912,0,first\n");
  }

  private KeyPlace place(String machine) {
    return new KeyPlace(folder.resolve(machine + ".p12"), "secret".toCharArray());
  }

  private void importTables() throws IOException {
    Path tables = Files.createDirectory(folder.resolve("tables"));
    Files.writeString(
        tables.resolve("members.csv"), "member,name,bic,currencies\nA,,AAAAATWW,EUR\n");
    Files.writeString(tables.resolve("caps.csv"), "member,currency,stop_at\nA,EUR,none\n");
    Files.writeString(
        tables.resolve("bins.csv"), "from,to,member,product,country\n541333,541333,A,,AT\n");
    Files.writeString(
        tables.resolve("interchange.csv"),
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\nsale,,,,,,,1,,,\n");
    assertThat(run("table", "import", tables.toString())).as(text.toString()).isZero();
  }

  private int run(String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text, true);
    Instant now = Instant.ofEpochSecond(0, InMemoryLedger.BEGIN_NS);
    Map<String, String> environment = Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");
    return CardsCommandLine.create(
            new ProgramContext(out, out, options -> ledger, () -> now, environment))
        .execute(arguments);
  }

  private int runOn(String machine, String command) {
    String line = command + " --card-keys @/" + machine + ".p12";
    return run(
        Stream.of(line.split(" ", -1))
            .map(word -> word.replace("@", folder.toString()))
            .toArray(String[]::new));
  }

  private TokenKeyCheck check(String machine) throws IOException {
    return new TokenKeyCheck(ledger, Path.of(machine), place(machine).read(), false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "card import @/cards.csv",
        "file import @/cards.csv --out @/out",
        "serve --folder @/served",
        "acceptor serve --port 0"
      })
  @Timeout(60)
  void anotherKeyIsRefusedBeforeAnythingIsBooked(String command) throws IOException {
    importTables();
    assertThat(runOn("first", "card import @/cards.csv")).as(text.toString()).isZero();
    long newestNs = ledger.newestNs();

    assertThat(runOn("second", command)).isEqualTo(1);

    assertThat(text.toString()).contains("card_key_wrong", "second.p12");
    assertThat(ledger.newestNs()).isEqualTo(newestNs);
  }

  @Test
  void theOperatorCanGiveUpTheKeyAndReturnToIt() throws IOException {
    importTables();
    check("first").record();

    for (List<String> machines : List.of(List.of("second", "first"), List.of("first", "second"))) {
      assertThat(runOn(machines.get(0), "card import @/cards.csv --new-card-keys")).isZero();

      assertThat(runOn(machines.get(0), "card import @/cards.csv")).isZero();
      assertThat(runOn(machines.get(1), "card import @/cards.csv")).isEqualTo(1);
    }
  }

  @Test
  void aServerThatStartedBeforeTheTablesStillNoticesAnotherKey() throws IOException {
    TokenKeyCheck server = check("first");
    server.record();
    importTables();
    check("second").record();

    assertThatThrownBy(server::record).hasMessageContaining("does not have the token key");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRunningServerNoticesThatItsKeyWasReplaced(boolean hasNewKeysOption) throws IOException {
    importTables();
    TokenKeyCheck server =
        new TokenKeyCheck(ledger, Path.of("first"), place("first").read(), hasNewKeysOption);
    server.record();

    assertThat(runOn("second", "card import @/cards.csv --new-card-keys")).isZero();

    assertThatThrownBy(server::record).hasMessageContaining("does not have the token key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"card import @/none.csv", "file import @/cards.csv --out @/out"})
  void aRefusedImportReplacesNoKey(String command) throws IOException {
    importTables();
    check("first").record();
    long newestNs = ledger.newestNs();

    assertThat(runOn("second", command + " --new-card-keys")).isNotZero();

    assertThat(ledger.newestNs()).isEqualTo(newestNs);
  }

  @Test
  void anIssuersOwnKeyLeavesTheNetworksKeyAsItIs() throws IOException {
    importTables();
    check("first").record();

    place("first").change(keys -> keys.with("A", new byte[CardKeys.KEY_BYTES]));

    assertThat(runOn("first", "card import @/cards.csv")).isZero();
  }

  @Test
  void aMissingFileIsNotCreatedOnceAKeyIsRecorded() throws IOException {
    importTables();
    check("first").record();

    assertThat(runOn("third", "card import @/cards.csv")).isEqualTo(1);

    assertThat(text.toString()).contains("card_keys_missing");
    assertThat(place("third").exists()).isFalse();
  }
}

package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.options.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UsageTest {
  @ParameterizedTest
  @CsvSource({
    "--help, Usage: tallystick [-h] COMMAND",
    "help, cards",
    "help transfer submit, Usage: tallystick transfer submit",
    "transfer --help, ./tallystick transfer submit",
    "approval approve --help, Usage: tallystick approval approve",
    "help exit-codes, a second person must approve"
  })
  void helpIsFoundAsAWordOrAnOption(String line, String text) {
    CliRun run = CliRun.of(line.split(" "));

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains(text);
  }

  @Test
  void helpListsACommandsOwnOptionsBeforeThoseOfTheConnection() {
    String help = CliRun.of("help", "hold", "create").out();

    assertThat(help)
        .containsSubsequence("[--value-date=DATE]", "[--certificate=FILE]", "[--url=URL]");
    assertThat(help)
        .containsSubsequence(
            "      --value-date=DATE ", "      --certificate=FILE ", "      --url=URL ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "transfer create --debit a --amount 1",
        "help transfer create",
        "transfer create --debit a --json"
      })
  void transferCreatePointsToTransferSubmit(String line) {
    CliRun run = CliRun.of(line.split(" "));

    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .contains("use transfer submit")
        .startsWith(line.endsWith("--json") ? "{" : "tallystick: ");
  }

  @Test
  void aFileOfArgumentsMayNameTheCommand(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("arguments"), "key create --help");

    assertThat(CliRun.of("@" + file).out()).contains("Usage: tallystick key create");
  }

  @ParameterizedTest
  @CsvSource({
    "frobnicate t-1, unknown command frobnicate",
    "transfers, unknown command transfers",
    "key new --help, 'key has no command new; choose from create, show'",
    "restore confirm --archive a, restore takes no argument confirm",
    "account --history list, Unknown option: '--history'",
    "transfer list --from=2026-01-01, Unknown option: '--from=2026-01-01'",
    "ledger frobnicate, 'ledger has no command frobnicate; choose from create, list, holder, supply'",
    "help batch lst, batch has no command lst; choose from show",
    "batch 7, batch has no command 7; choose from show",
    "ledger supply delete EUR, ledger supply has no command delete; choose from show",
    "batch show 7 8, batch show takes no argument 8",
    "archive --data=d lst, 'Unknown options: ''--data=d'', ''lst''. A command is required; choose from create, mirror'",
    "help frobnicate, unknown command frobnicate",
    "--data=d verify, Unknown option: '--data=d'. Options follow the command."
  })
  void aWordTooManyIsNamed(String line, String message) {
    CliRun run = CliRun.of(line.split(" "));
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).startsWith("tallystick: " + message + "\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "acount x",
        "ledger",
        "account",
        "account show customer:1 --nonsense",
        "account show a%b",
        "account show customer:1 --at yesterday",
        "account show customer:1 --history --through 2026-01-01",
        "account show customer:1 --at 2026-01-01",
        "transfer sum --since 2026-02-01 --through 2026-01-31",
        "account show customer:1 --limit 0",
        "account create customer:1 --ledger EUR",
        "transfer",
        "transfer submit --ledger EUR --debit a --credit b",
        "transfer submit --ledger EUR --flags post_pending_transfer",
        "transfer submit --timeout 7w",
        "transfer list --side debit",
        "transfer list --account a --side left",
        "transfer list --account a --submitter b",
        "transfer list --account a --code x",
        "participant",
        "participant key",
        "participant recovery",
        "participant update bank-a",
        "participant create bank-a --name A",
        "participant key add bank-a --roles submit",
        "participant key add bank-a --public-key 11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo="
            + " --roles submit --not-after tomorrow",
        "participant key revoke bank-a",
        "key",
        "key create",
        "start --security open",
        "batch show 0",
        "batch show x",
        "import",
        "export",
        "transfer net --month 1993-13",
        "status --url nonsense",
        "status --url https://127.0.0.1:1 --certificate a.crt",
        "tls",
        "tls issue",
        "status --url ftp://example.org",
        "start --port 70000",
        "start --cassandra :9042",
        "start --node 0",
        "start --node 2",
        "start --peers 1=a",
        "start --peers 1=a:1,1=b:1",
        "start --node 3 --peers 1=a:1,2=b:1",
        "start --role judge",
        "start --role gateway",
        "start --ledger-url http://127.0.0.1:8080",
        "start --remoting a:1",
        "start --config no-such-file.conf",
        "cluster",
        "cluster start --nodes 2",
        "cluster start --port 80",
        "cluster start --heap much",
        "cluster start --cassandra a:b",
        "cluster kill",
        "cluster kill one",
        "cluster restart 0",
        "cluster demo --accounts 1",
        "node",
        "node add 4",
        "node add 4=a:1,5=b:1",
        "node add 0=a:1",
        "node remove x",
        "node transfer-leadership 70000",
        "node remove 3 --wait -1",
        "tls",
        "tls create --nodes 0",
        "tls dev --host-name a_b/c",
        "start --cassandra a:b",
        "start --cassandra a:1 --without-cassandra",
        "demo --clean",
        "demo --cassandra 127.0.0.1:1",
        "demo --data pom.xml",
        "cluster demo --cassandra 127.0.0.1:1",
        "cluster demo --keep-running",
        "demo --accounts 1",
        "demo --transfers 0",
        "start --data pom.xml",
        "start --data pom.xml/data",
        "cluster start --data pom.xml",
        "verify --data no-such-folder",
        "verify --data . --url http://127.0.0.1:1 --expect 1:00",
        "import --unguarded --transfers-file t.csv",
        "import --transfers-file t.csv --rejects ./t.csv",
        "import --accounts-file rejects.csv",
        "export --accounts-file x.csv --transfers-file ../cli/x.csv",
        "export --accounts-file x.csv.partial --transfers-file x.csv",
        "export --accounts-file x.csv --transfers-file ../cli/x.csv.partial",
        "ledger create FOO",
        "ledger create FOO --id 100001",
        "rebuild",
        "rebuild --from-cassandra --without-cassandra",
        "simulate --seeds 0",
        "simulate --threads 0",
        "simulate --seed x",
      })
  void wrongUsageIsToldWithTwoAndPointsToTheHelp(String line) {
    CliRun run = line.isEmpty() ? CliRun.of() : CliRun.of(line.split(" "));
    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).startsWith("tallystick: ").contains("See: ./tallystick");
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "account --json",
        "transfer net --csv --json",
        "account show customer:1 --nonsense --json",
        "transfer submit --json",
      })
  void wrongUsageComesInJsonWhereThatIsAskedFor(String line) throws IOException {
    CliRun run = CliRun.of(line.split(" "));
    JsonNode json = new ObjectMapper().readTree(run.err());
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(json.path("exit_code").asInt()).isEqualTo(ExitCode.USAGE);
    assertThat(json.path("error").asText()).isEqualTo("usage");
    assertThat(json.path("message").asText()).isNotEmpty();
    assertThat(json.path("next").asText())
        .startsWith("See: ./tallystick " + line.substring(0, line.indexOf(' ')));
  }

  @Test
  void anAssetOfOnesOwnIsSaidToNeedItsNumberAndScale() {
    assertThat(CliRun.of("ledger", "create", "FOO").err())
        .contains("FOO is not an ISO 4217 code", "--id", "--scale");
  }

  @Test
  void anExportIntoAFolderThatIsMissingNamesThatFolder() {
    String[] export = {"export", "--transfers-file", "/no-such-folder/y.csv"};
    CliRun run = CliRun.of(export);
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .contains("the folder /no-such-folder does not exist;")
        .doesNotContain(".partial");
  }

  @Test
  void aMistypedCommandIsAnsweredWithTheLikelyOne() {
    assertThat(CliRun.of("acount", "x").err()).contains("unknown command acount", "account");
  }

  @Test
  void completionKnowsEveryCommand() {
    CliRun run = CliRun.of("completion");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("complete ").contains("submit").contains("--from-cassandra");
  }

  @Test
  void theVersionIsPrinted() {
    assertThat(CliRun.of("--version").out()).startsWith("tallystick ");
  }
}

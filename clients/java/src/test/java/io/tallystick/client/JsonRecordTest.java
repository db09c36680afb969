package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JsonRecordTest {
  private static final ObjectMapper PLAIN = new ObjectMapper();

  /** 2^53 + 1, which a double cannot hold. */
  private static final long LARGE = 9_007_199_254_740_993L;

  private static final Balances BALANCES = new Balances(1, 2, 3, LARGE);
  private static final String BALANCES_JSON =
      "'debits_pending':'1','debits_posted':'2','credits_pending':'3','credits_posted':'9007199254740993'";
  private static final Transfer PAYMENT =
      Transfer.withId("t-1")
          .debit("a")
          .credit("b")
          .amount(LARGE)
          .ledger("EUR")
          .code(7)
          .note("\"Müller\"")
          .build();
  private static final String PAYMENT_JSON =
      "'id':'t-1','debit_account_id':'a','credit_account_id':'b','amount':'9007199254740993','ledger':'EUR','code':7,'note':'\\'Müller\\''";

  static Stream<Arguments> submissions() {
    WaitingApproval waiting =
        new WaitingApproval(
            "w", List.of(new WaitingApproval.At("a", 2, 1, "2027-01-01T00:00:00Z")));
    return Stream.of(
        arguments(PAYMENT, PAYMENT_JSON),
        arguments(
            Transfer.withId("p").posts(TransferId.of("h")).build(),
            "'id':'p','flags':['post_pending_transfer'],'pending_id':'h'"),
        arguments(
            new RowResult("created", LARGE, 0, ""),
            "'result':'created','timestamp':'9007199254740993','amount':'0'"),
        arguments(
            new Submission(List.of(RowResult.of("waiting")), Optional.of(waiting)),
            "'rows':[{'result':'waiting'}],'waiting':{'id':'w','accounts':[{'account':'a','approvals_needed':2,'approvals_counted':1,'expires_at':'2027-01-01T00:00:00Z'}]}"),
        arguments(
            new BulkRow(3, PAYMENT, RowResult.of("exists")),
            "'number':3,'transfer':{" + PAYMENT_JSON + "},'result':'exists'"),
        arguments(
            new Reversal("0x1", RowResult.of("created"), Optional.empty()),
            "'id':'0x1','result':'created'"),
        arguments(
            new TransferState("h", "settled", true, "exists", 5, "", "expired"),
            "'id':'h','state':'settled','final':true,'result':'exists','timestamp':'5','hold':'expired'"));
  }

  static Stream<Arguments> reads() {
    SettledTransfer settled =
        new SettledTransfer(
            PAYMENT,
            "0x1",
            "transfer_created",
            "created",
            "",
            5,
            6,
            "",
            "",
            "t-1",
            "",
            Optional.empty(),
            "",
            0);
    return Stream.of(
        arguments(
            new Change(settled, "c"),
            "'cursor':'c','type':'transfer_created',"
                + PAYMENT_JSON.replace("t-1", "0x1")
                + ",'name':'t-1','result':'created','timestamp':'5','height':6"),
        arguments(
            new Account(NewAccount.of("a", "EUR", 1).asRestricted(), "0x2", BALANCES, 5, 6, ""),
            "'id':'a','ledger':'EUR','code':1,'flags':[],'restricted':true,'internal_id':'0x2',"
                + BALANCES_JSON
                + ",'timestamp':'5','height':6"),
        arguments(new BalanceAt(BALANCES, 5), BALANCES_JSON + ",'timestamp':'5'"),
        arguments(
            new BalanceSheet(5, true, Map.of("a", BALANCES)),
            "'timestamp':'5','final':true,'balances':[{'id':'a'," + BALANCES_JSON + "}]"),
        arguments(new LedgerInfo(978, "EUR", 2), "'code':'EUR','id':'978','scale':2"),
        arguments(
            new Sum("EUR", "", 2, BigInteger.TWO.pow(64)),
            "'ledger':'EUR','count':2,'sum':'18446744073709551616'"),
        arguments(
            new Position("EUR", 2, BigInteger.valueOf(-LARGE), OptionalLong.of(0), true, false),
            "'ledger':'EUR','scale':2,'net_debit':'-9007199254740993','cap':'0','own_cap':true,'alarm':false"),
        arguments(
            new BatchHeader(6, "ab", 1, 5), "'height':6,'hash':'ab','count':1,'timestamp':'5'"));
  }

  @ParameterizedTest
  @MethodSource({"submissions", "reads"})
  void aLogAndAJsonLibraryGetTheSameExactDocument(JsonRecord record, String fields)
      throws JsonProcessingException {
    JsonNode expected = PLAIN.readTree("{" + fields.replace('\'', '"') + "}");

    assertThat(PLAIN.readTree(record.toJson().toString())).isEqualTo(expected);
    assertThat(PLAIN.readTree(PLAIN.writeValueAsString(record.toJson()))).isEqualTo(expected);
  }
}

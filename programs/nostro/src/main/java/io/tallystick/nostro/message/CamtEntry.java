package io.tallystick.nostro.message;

import static io.tallystick.nostro.message.ElementTexts.first;

import io.tallystick.nostro.message.XmlDocument.Element;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects the fields of one {@code Ntry}. */
final class CamtEntry {
  private static final String DETAIL = "NtryDtls/TxDtls";
  private static final String DETAILS = DETAIL + '/';

  /** As a key of its own, it marks a payment with any return information. */
  private static final String RETURN = "RtrInf/";

  /** Maximum number of payments read from a batch; a larger batch is booked as one entry. */
  private static final int DETAILS_MAX = 10_000;

  private static final List<String> REFERENCES =
      List.of(
          "Refs/InstrId",
          "Refs/EndToEndId",
          "Refs/TxId",
          "Refs/MsgId",
          "Refs/PmtInfId",
          "RmtInf/Ustrd",
          "RmtInf/Strd/CdtrRefInf/Ref");

  private static final String[] TEXTS = {
    "RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf"
  };
  private static final List<String> ENTRY_IDENTIFIERS =
      List.of("AcctSvcrRef", "NtryRef", "NtryDtls/Btch/MsgId", "NtryDtls/Btch/PmtInfId");

  private static final List<String> DETAIL_IDENTIFIERS =
      List.of(
          "Refs/AcctSvcrRef",
          "Refs/UETR",
          "Refs/InstrId",
          "Refs/EndToEndId",
          "Refs/TxId",
          "Refs/MsgId",
          "Refs/PmtInfId",
          "Refs/ClrSysRef",
          "Refs/AcctOwnrTxId",
          "Refs/AcctSvcrTxId",
          "Refs/MktInfrstrctrTxId",
          "Refs/ChqNb",
          "Refs/Prtry/Ref");

  /** Sub-families of ISO 20022's bank transaction codes: returned or cancelled payments. */
  private static final Set<String> RETURNS = Set.of("RRTN", "RPCR", "ARET", "AREV", "UPDD");

  private static final Role DEBTOR = new Role("Dbtr");
  private static final Role CREDITOR = new Role("Cdtr");
  private static final Pattern SEVERAL = Pattern.compile("0*([2-9]|[1-9][0-9]+)");

  /** Longest remittance text kept, in characters; {@code Ustrd} may repeat without limit. */
  private static final int TEXT_MAX = 10_000;

  /** A payment has about 100 values at most. */
  private static final int VALUES_MAX = 2_000;

  private final MessageSource source;

  /** Empty until the account or an earlier amount states it. */
  private final Optional<String> accountCurrency;

  private final Map<String, String> values = new HashMap<>();
  private final List<Map<String, String>> details = new ArrayList<>();
  private boolean hasMoreDetails;
  private ZoneId zone = ZoneOffset.UTC;

  CamtEntry(MessageSource source, Optional<String> accountCurrency) {
    this.source = source;
    this.accountCurrency = accountCurrency;
  }

  /** Takes an element at its place within the entry. */
  void add(String place, Element element) {
    if (place.equals(DETAIL)) {
      hasMoreDetails = details.size() == DETAILS_MAX;
      if (!hasMoreDetails) {
        details.add(new HashMap<>());
      }
    } else if (element.isLeaf()) {
      value(place, element.text(), element.currency());
    }
  }

  private void value(String place, String text, String currency) {
    boolean isDetail = place.startsWith(DETAILS);
    if (isDetail && hasMoreDetails) {
      return;
    }
    Map<String, String> part = isDetail ? details.get(details.size() - 1) : values;
    String key = isDetail ? place.substring(DETAILS.length()) : place;
    part.merge(
        key,
        text,
        (one, more) ->
            (key.equals("RmtInf/Ustrd") || key.endsWith("/AdrLine")) && one.length() < TEXT_MAX
                ? one + ' ' + more
                : one);
    if (key.startsWith(RETURN) && !text.isEmpty()) {
      part.put(RETURN, "");
    }
    if (part.size() > VALUES_MAX) {
      throw source.malformed("an entry has more than " + VALUES_MAX + " different elements");
    }
    if (!currency.isEmpty()) {
      part.putIfAbsent(key + "@Ccy", currency);
    }
  }

  /** The entry with the days that its times in UTC have in a zone. */
  BankEntry readIntraday(ZoneId ofDays) {
    zone = ofDays;
    return read();
  }

  BankEntry read() {
    Side side = side(values).orElseThrow(() -> source.malformed("an entry has no CdtDbtInd"));
    long amount =
        amount(values, "Amt")
            .orElseThrow(
                () -> source.malformed("an entry has no amount in " + accountCurrency.orElse("")));
    Map<String, String> only = details.size() == 1 ? details.get(0) : Map.of();
    Optional<String> bankReference =
        values.containsKey("AcctSvcrRef")
            ? first(values, "AcctSvcrRef")
            : first(only, "Refs/AcctSvcrRef");
    // One payment of a larger batch says nothing about who paid the rest.
    boolean isExcerpt =
        first(values, "NtryDtls/Btch/NbOfTxs").filter(SEVERAL.asMatchPredicate()).isPresent()
            && !detailAmount(only).equals(Optional.of(amount));
    Map<String, String> detail = isExcerpt ? Map.of() : only;
    return entry(
        side, amount, bankReference, first(only, "Refs/UETR"), detail, batch(side, amount));
  }

  private BankEntry entry(
      Side side,
      long amount,
      Optional<String> bankReference,
      Optional<String> uetr,
      Map<String, String> detail,
      List<BankEntry> batch) {
    boolean isReversal =
        first(values, "RvslInd")
            .filter(flag -> flag.equalsIgnoreCase("true") || flag.equals("1"))
            .isPresent();

    return new BankEntry(
        side,
        amount,
        isBooked(),
        isReversal,
        date("BookgDt/Dt", "BookgDt/DtTm"),
        date("ValDt/Dt", "ValDt/DtTm"),
        bankReference.flatMap(References::stated).orElse(""),
        uetr.orElse(""),
        references(detail, REFERENCES, List.of("NtryRef")),
        // In a reversal, the parties keep their roles from the original payment.
        ((side == Side.CREDIT) != isReversal ? DEBTOR : CREDITOR).in(detail),
        first(detail, TEXTS).or(() -> first(values, "AddtlNtryInf")).orElse(""),
        batch,
        references(detail, DETAIL_IDENTIFIERS, ENTRY_IDENTIFIERS),
        first(detail, "Refs/EndToEndId").flatMap(References::stated).orElse(""),
        returnReason(detail),
        /* supplement= */ "");
  }

  private boolean isBooked() {
    return first(values, "Sts/Cd", "Sts", "Sts/Prtry")
        .orElseThrow(() -> source.malformed("an entry does not say whether it is booked (Sts)"))
        .equals("BOOK");
  }

  private Optional<String> returnReason(Map<String, String> detail) {
    boolean isReturn = hasReturnCode(detail) || hasReturnCode(values) || detail.containsKey(RETURN);
    return isReturn
        ? Optional.of(first(detail, "RtrInf/Rsn/Cd", "RtrInf/Rsn/Prtry").orElse(""))
        : Optional.empty();
  }

  private static boolean hasReturnCode(Map<String, String> part) {
    return first(part, "BkTxCd/Domn/Fmly/SubFmlyCd").filter(RETURNS::contains).isPresent()
        || first(part, "BkTxCd/Prtry/Cd").filter(code -> code.startsWith("NRTI")).isPresent();
  }

  private Optional<LocalDate> date(String... places) {
    return first(values, places).flatMap(text -> MessageDates.iso(text, zone));
  }

  /** Currency of the entry's amount, if it states one. */
  Optional<String> currency() {
    return first(values, "Amt@Ccy");
  }

  /** The payments of a batch, if they are complete: their amounts add up to the entry's. */
  private List<BankEntry> batch(Side side, long amount) {
    if (details.size() < 2 || hasMoreDetails) {
      return List.of();
    }
    List<BankEntry> batch = new ArrayList<>(details.size());
    long rest = amount;
    for (Map<String, String> detail : details) {
      Optional<Long> part = detailAmount(detail);
      if (part.isEmpty()
          || part.get() > rest
          || side(detail).filter(own -> own != side).isPresent()) {
        return List.of();
      }
      rest -= part.get();
      Optional<String> reference = first(detail, "Refs/AcctSvcrRef");
      batch.add(entry(side, part.get(), reference, first(detail, "Refs/UETR"), detail, List.of()));
    }
    return rest == 0 ? batch : List.of();
  }

  private Optional<Long> detailAmount(Map<String, String> detail) {
    return amount(detail, "Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt");
  }

  private Optional<Long> amount(Map<String, String> part, String... places) {
    for (String place : places) {
      String text = part.get(place);
      String currency = part.getOrDefault(place + "@Ccy", accountCurrency.orElse(""));
      // An amount in the payer's currency does not apply to this account.
      if (text != null && accountCurrency.map(currency::equals).orElse(true)) {
        return Optional.of(source.amount(text, currency));
      }
    }
    return Optional.empty();
  }

  private static Optional<Side> side(Map<String, String> part) {
    return switch (part.getOrDefault("CdtDbtInd", "")) {
      case "CRDT" -> Optional.of(Side.CREDIT);
      case "DBIT" -> Optional.of(Side.DEBIT);
      default -> Optional.empty();
    };
  }

  private List<String> references(
      Map<String, String> detail, List<String> ofDetail, List<String> ofEntry) {
    List<String> references = new ArrayList<>();
    ofDetail.forEach(place -> first(detail, place).ifPresent(references::add));
    ofEntry.forEach(place -> first(values, place).ifPresent(references::add));
    return References.of(references);
  }

  /** Where a detail states the debtor or the creditor; the first place with a value applies. */
  private static final class Role {
    private final String[] account;
    private final String[] bic;
    private final String[] name;
    private final String[] agent;
    private final Map<String, String[]> address = new HashMap<>();

    private Role(String role) {
      String party = "RltdPties/" + role;
      account = places(party + "Acct/Id/", "IBAN", "Othr/Id");
      bic =
          places(
              party + '/',
              "Agt/FinInstnId/BICFI",
              "Pty/Id/OrgId/AnyBIC",
              "Id/OrgId/AnyBIC",
              "Id/OrgId/BICOrBEI");
      name = places(party + '/', "Pty/Nm", "Nm", "Agt/FinInstnId/Nm");
      agent = places("RltdAgts/" + role + "Agt/FinInstnId/", "BICFI", "BIC");
      for (String part : List.of("StrtNm", "BldgNb", "AdrLine", "PstCd", "TwnNm", "Ctry")) {
        address.put(part, places(party + '/', "Pty/PstlAdr/" + part, "PstlAdr/" + part));
      }
    }

    private static String[] places(String parent, String... children) {
      return Stream.of(children).map(parent::concat).toArray(String[]::new);
    }

    private Counterparty in(Map<String, String> detail) {
      return new Counterparty(
          first(detail, account).orElse("").replace(" ", ""),
          first(detail, bic).orElse(""),
          first(detail, name).orElse(""),
          first(detail, agent).orElse(""),
          address(detail),
          /* isCompany= */ first(detail, bic).isPresent() && first(detail, bic[0]).isEmpty());
    }

    private PostalAddress address(Map<String, String> detail) {
      UnaryOperator<String> part = element -> first(detail, address.get(element)).orElse("");
      String street = (part.apply("StrtNm") + ' ' + part.apply("BldgNb")).strip();
      return new PostalAddress(
          PostalAddress.joined(Stream.of(street, part.apply("AdrLine"))),
          part.apply("PstCd"),
          part.apply("TwnNm"),
          part.apply("Ctry"));
    }
  }
}

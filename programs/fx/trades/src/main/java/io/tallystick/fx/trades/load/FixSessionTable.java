package io.tallystick.fx.trades.load;

import io.tallystick.base.CommonError;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.program.error.ProgramError;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table {@code fix-sessions}. Certificates are stored as fingerprints, so every desk has them.
 */
public final class FixSessionTable {
  static final String CERTIFICATE = "certificate";
  static final String NEXT_CERTIFICATE = "next_certificate";

  private static final String PREFIX = "sha256:";
  private static final Pattern FINGERPRINT =
      Pattern.compile("(?i)(?:sha-?256(?: fingerprint)?[:=])?((?:[0-9a-f]{2}:?){32})");

  /** A CompID is part of the names of the session's files. */
  private static final Pattern COMP_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
  private static final Pattern ROLE = Pattern.compile("[1-9][0-9]{0,3}");
  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");
  private static final Pattern MULTIPLIER = Pattern.compile("10{0,9}");
  private static final int PORT_MAX = 65_535;

  private FixSessionTable() {}

  /**
   * The sessions; empty without this table. A bank may have several, such as one for each venue.
   */
  public static List<FixSession> read(TableFiles files, Set<String> members) throws IOException {
    Set<Object> seen = new HashSet<>();
    Map<String, String> owners = new HashMap<>();
    return files.readIfThere(
        TableFiles.FIX_SESSIONS,
        TableColumns.FIX_SESSIONS,
        row -> {
          FixSession session = session(row, files.file(TableFiles.FIX_SESSIONS), members);
          if (!members.contains(session.member())) {
            throw Lines.invalid(
                "member",
                session.member(),
                files.fileName(TableFiles.MEMBERS) + " has no such member");
          }
          if (!isCompId(session.compId().replace(' ', '_'))) {
            throw Lines.invalid("comp_id", session.compId(), "up to 64 of A-Z a-z 0-9 . _ -");
          }
          if (!seen.add(
              List.of(
                  session.name(),
                  session.link().ownCompId().orElse("").toUpperCase(Locale.ROOT)))) {
            throw Lines.repeated("comp_id", session.compId());
          }
          // Several banks may connect to one venue, which has one port and one certificate.
          if (session.connectsOut()) {
            return session;
          }
          if (!seen.add(session.port())) {
            throw Lines.repeated("port", row.text("port"));
          }
          claim(owners, session.certificate(), row, CERTIFICATE);
          session.nextCertificate().ifPresent(next -> claim(owners, next, row, NEXT_CERTIFICATE));
          return session;
        });
  }

  private static FixSession session(Row row, Path table, Set<String> members) {
    FixSession.Link link = link(row, table);
    if (link.host().isPresent()
        && link.authorities().isEmpty()
        && row.text(CERTIFICATE).isEmpty()) {
      throw Lines.missing(
          AuthorityColumn.NAME,
          "name the PEM file of the CA that issues the venue's certificate, or state public");
    }
    return new FixSession(
        row.required("member"),
        row.required("comp_id"),
        port(row),
        link.authorities().isPresent() ? "" : fingerprint(row, CERTIFICATE, table),
        row.text(NEXT_CERTIFICATE).isEmpty()
            ? Optional.empty()
            : Optional.of(fingerprint(row, NEXT_CERTIFICATE, table)),
        new FixSession.Dialect(
            sideOf(row),
            counterpartyRole(row),
            isPlain(row),
            multiplier(row),
            swapSide(row),
            counterparty(row, members)),
        venue(row),
        ScheduleColumns.read(row),
        link);
  }

  /** A cell as it is stored. One that names a file gets what the desk needs of that file. */
  static String storedCell(Row row, String column, Path table) {
    return switch (column) {
      case CERTIFICATE, NEXT_CERTIFICATE ->
          row.text(column).isEmpty() ? "" : fingerprint(row, column, table);
      case AuthorityColumn.NAME ->
          AuthorityColumn.read(row, table).map(AuthorityColumn::text).orElse("");
      default -> row.text(column);
    };
  }

  /**
   * @param owners the members of the earlier rows, by fingerprint
   */
  private static void claim(
      Map<String, String> owners, String fingerprint, Row row, String column) {
    String member = row.required("member");
    String owner = owners.computeIfAbsent(fingerprint, any -> member);
    if (!owner.equals(member)) {
      throw Lines.invalid(
          column,
          row.text(column),
          owner
              + " has the same one, and could report in this bank's name: give each bank its own");
    }
  }

  /** The rules of a new table, which stored ones need not follow. */
  static void checkNew(TableFiles files, Set<String> members) throws IOException {
    Path table = files.file(TableFiles.FIX_SESSIONS);
    files.read(
        TableFiles.FIX_SESSIONS,
        TableColumns.FIX_SESSIONS,
        row -> {
          FixSession session = session(row, table, members);
          if (!session.unstated().isEmpty()) {
            throw ProgramError.FIELD_MISSING.error(String.join(". ", session.unstated()));
          }
          return session;
        });
  }

  private static Optional<String> venue(Row row) {
    return optional(row, "venue", FixSessionTable::isCompId, "up to 64 of A-Z a-z 0-9 . _ -");
  }

  static Optional<String> optional(Row row, String column, Predicate<String> isValid, String rule) {
    String text = row.text(column);
    if (!text.isEmpty() && !isValid.test(text)) {
      throw Lines.invalid(column, text, rule);
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static FixSession.Link link(Row row, Path table) {
    Optional<String> version =
        optional(
            row,
            "version",
            text -> text.matches("(?i)FIX\\.(4\\.4|5\\.0SP2)"),
            "FIX.4.4 or FIX.5.0SP2");
    return new FixSession.Link(
        version.filter("FIX.5.0SP2"::equalsIgnoreCase).isPresent(),
        optional(
            row, "host", HOST.asMatchPredicate(), "a host name or an IP address, without a port"),
        optional(row, "own_comp_id", FixSessionTable::isCompId, "up to 64 of A-Z a-z 0-9 . _ -"),
        LogonColumns.read(row),
        AuthorityColumn.read(row, table),
        SubscribeColumns.read(row));
  }

  private static OptionalLong multiplier(Row row) {
    return optional(
            row,
            "multiplier",
            MULTIPLIER.asMatchPredicate(),
            "a power of ten, such as 1000000 if the venue counts in millions")
        .stream()
        .mapToLong(Long::parseLong)
        .findFirst();
  }

  private static Optional<FixSession.SwapSide> swapSide(Row row) {
    return optional(
            row,
            "swap_side",
            text -> text.matches("(?i)near|far"),
            "near or far: the leg of a swap that Side (54) describes")
        .map(text -> FixSession.SwapSide.valueOf(text.toUpperCase(Locale.ROOT)));
  }

  private static Optional<String> counterparty(Row row, Set<String> members) {
    return optional(
        row,
        "counterparty",
        text -> members.contains(text) && !text.equals(row.text("member")),
        "another member");
  }

  public static boolean isCompId(String text) {
    return COMP_ID.matcher(text).matches();
  }

  private static int port(Row row) {
    String text = row.required("port");
    if (!PORT.matcher(text).matches() || Integer.parseInt(text) > PORT_MAX) {
      throw Lines.invalid("port", text, "a TCP port from 1 to " + PORT_MAX);
    }
    return Integer.parseInt(text);
  }

  private static FixSession.SideOf sideOf(Row row) {
    String text = row.text("side_of");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "base" -> FixSession.SideOf.BASE;
      case "currency", "dealt" -> FixSession.SideOf.CURRENCY;
      default ->
          throw Lines.invalid(
              "side_of",
              text,
              "base if Side (54) refers to the base currency, or currency if it refers to Currency (15)");
    };
  }

  private static int counterpartyRole(Row row) {
    String text = row.text("counterparty_role");
    if (text.isEmpty()) {
      return FixSession.Dialect.CONTRA_FIRM;
    }
    if (!ROLE.matcher(text).matches()) {
      throw Lines.invalid("counterparty_role", text, "a PartyRole (452) such as 17, 35 or 56");
    }
    return Integer.parseInt(text);
  }

  private static boolean isPlain(Row row) {
    String text = row.text("dictionary");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "", "desk" -> false;
      case "plain" -> true;
      default ->
          throw Lines.invalid(
              "dictionary",
              text,
              "desk if the bank's engine has the desk's dictionary, or plain if it has that of FIX 4.4");
    };
  }

  /** The cell is a fingerprint, or names a PEM file relative to the table. */
  private static String fingerprint(Row row, String column, Path table) {
    String text = row.required(column);
    Matcher stated = FINGERPRINT.matcher(text);
    if (stated.matches()) {
      return PREFIX + stated.group(1).replace(":", "").toLowerCase(Locale.ROOT);
    }
    if (text.chars().anyMatch(Character::isISOControl)
        || !Files.isRegularFile(table.resolveSibling(text))) {
      throw Lines.invalid(
          column,
          text,
          "no such file: name a PEM file relative to the table's folder, or state its SHA-256 fingerprint");
    }
    return fingerprint(PemFiles.certificates(table.resolveSibling(text)).get(0));
  }

  /** {@code sha256:} and 64 hex digits. */
  public static String fingerprint(X509Certificate certificate) {
    byte[] bytes = encoded(certificate);
    return PREFIX + HexFormat.of().formatHex(Sha256.of(bytes, 0, bytes.length).toBytes());
  }

  static byte[] encoded(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (CertificateEncodingException e) {
      throw CommonError.TLS_FILE_MALFORMED.error("the certificate cannot be encoded", e);
    }
  }
}

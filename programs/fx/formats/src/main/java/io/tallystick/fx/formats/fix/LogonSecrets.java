package io.tallystick.fx.formats.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tallystick.fx.trades.load.FixSession;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.NewPassword;
import quickfix.field.Password;
import quickfix.field.RawData;
import quickfix.field.RawDataLength;

/**
 * The secret tags of one session's logon, each in a file such as {@code EBS.password}. No table
 * names the files, so no table can make a server send another of its files. Thread-safe.
 */
final class LogonSecrets {
  private static final String MASK = "***";
  private static final int BYTES_MAX = 4_096;
  private static final Map<Integer, String> ENDINGS =
      Map.of(
          Password.FIELD,
          ".password",
          NewPassword.FIELD,
          ".new-password",
          RawData.FIELD,
          ".raw-data");

  /** A value has no delimiter, since {@link #read} refuses control characters. */
  private static final Pattern FIELD = Pattern.compile("(?<![0-9])(96|554|925)=[^\u0001]*");

  /** Editors add a byte order mark and a line break. */
  private static final Pattern PADDING = Pattern.compile("\\A\\xEF\\xBB\\xBF|[\\r\\n]+\\z");

  private final Path folder;
  private final String label;
  private volatile Map<Integer, String> values = Map.of();
  private volatile Map<Integer, Instant> savedAt = Map.of();

  /** The new password with which a logon has succeeded; empty if none has. */
  private volatile String changedTo = "";

  LogonSecrets(FixSession config, Path folder) {
    this.folder = folder;
    this.label = config.label();
  }

  Path file(int tag) {
    return folder.resolve(label + ENDINGS.get(tag));
  }

  /** Reads the files that exist. A failure never quotes their content. */
  void read() throws IOException {
    Map<Integer, String> found = new HashMap<>();
    Map<Integer, Instant> times = new HashMap<>();
    for (int tag : ENDINGS.keySet()) {
      try (InputStream in = Files.newInputStream(file(tag))) {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        String value = PADDING.matcher(new String(bytes, ISO_8859_1)).replaceAll("");
        if (bytes.length > BYTES_MAX || !value.matches("[ -~]+")) {
          throw new IOException(
              file(tag)
                  + " must have one line of up to "
                  + BYTES_MAX
                  + " printable ASCII characters");
        }
        found.put(tag, value);
        times.put(tag, Files.getLastModifiedTime(file(tag)).toInstant());
      } catch (NoSuchFileException unused) {
        // The venue does not require this tag.
      }
    }
    values = found;
    savedAt = times;
  }

  /** When each tag's file was saved, as of the last {@link #read}. */
  Map<Integer, Instant> savedAt() {
    return savedAt;
  }

  boolean has(int tag) {
    return values.containsKey(tag);
  }

  /** From now on the new password is the password, although its file is not renamed yet. */
  void newPasswordAccepted() {
    changedTo = values.getOrDefault(NewPassword.FIELD, "");
  }

  void addTo(Message logon) {
    Map<Integer, String> current = new HashMap<>(values);
    if (changedTo.equals(current.get(NewPassword.FIELD))) {
      current.put(Password.FIELD, current.remove(NewPassword.FIELD));
    }
    current.forEach(logon::setString);
    if (current.containsKey(RawData.FIELD)) {
      logon.setInt(RawDataLength.FIELD, current.get(RawData.FIELD).length());
    }
  }

  /** Also hides the values where a venue's text quotes them without their tags. */
  String hide(String text) {
    String hidden = text;
    // One secret may contain another.
    for (String value :
        values.values().stream().sorted(Comparator.comparingInt(one -> -one.length())).toList()) {
      hidden = hidden.replace(value, MASK);
    }
    return hidden;
  }

  /** Masks the secret tags that a text quotes, up to the next delimiter or the text's end. */
  static String masked(String text) {
    return FIELD.matcher(text).replaceAll("$1=" + MASK);
  }

  /**
   * A sent message as it may be stored. A Logon stays valid, so that a resend can parse it and
   * replace it by a gap fill, as it does every Logon.
   */
  static String forStore(String message) throws IOException {
    if (!MessageUtils.isLogon(message)) {
      return message;
    }
    try {
      Message logon = new Message(message, /* validate= */ false);
      ENDINGS.keySet().stream()
          .filter(logon::isSetField)
          .forEach(tag -> logon.setString(tag, MASK));
      if (logon.isSetField(RawData.FIELD)) {
        logon.setInt(RawDataLength.FIELD, MASK.length());
      }
      return logon.toString();
    } catch (InvalidMessage quotesSecrets) {
      throw new IOException("the desk's logon cannot be masked for the store");
    }
  }
}

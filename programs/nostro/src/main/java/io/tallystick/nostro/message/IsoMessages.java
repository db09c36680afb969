package io.tallystick.nostro.message;

/**
 * Selects the reader of an ISO 20022 message by its first known element, since banks add their own
 * envelopes and business headers.
 */
final class IsoMessages implements XmlEvents.Handler {
  private final CamtReader reports;
  private final PacsReader answers;
  private XmlEvents.Handler reader;
  private int messagePathLength;
  private int messages;

  IsoMessages(CamtReader reports, PacsReader answers) {
    this.reports = reports;
    this.answers = answers;
  }

  @Override
  public void open(String path) {
    if (reader != null) {
      reader.open(path);
      return;
    }
    reader = readerOf(path);
    messagePathLength = path.length();
    messages += reader == null ? 0 : 1;
  }

  @Override
  public void value(String path, String text, String currency) {
    if (reader != null) {
      if (path.length() == messagePathLength) {
        // The message's element is empty.
        reader = null;
        messages--;
      } else {
        reader.value(path, text, currency);
      }
    }
  }

  @Override
  public void close(String path) {
    if (reader != null) {
      reader.close(path);
      if (path.length() == messagePathLength) {
        reader = null;
      }
    }
  }

  /** The reader of a message, by its element; null for any other element. */
  private XmlEvents.Handler readerOf(String path) {
    return switch (path.substring(path.lastIndexOf('/') + 1)) {
      case "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn" -> reports;
      case "FIToFIPmtStsRpt", "PmtRtr" -> answers;
      default -> null;
    };
  }

  /** Number of messages in the document. */
  int messages() {
    return messages;
  }
}

package io.tallystick.cards.routing;

import java.util.List;

/** The members of the day. Each has its own certificate and dialect. */
enum Bank {
  ACQ1("541333", "tls/node-2", "bitmap=binary numbers=bcd header=6000010000"),
  ACQ2("541334", "tls/node-3", "text=ebcdic length=ascii4"),
  ISS1("411111", "tls/node-4", ""),
  ISS2("422222", "tls/node-5", "bitmap=binary numbers=bcd text=ebcdic network_id=62 step=118");

  static final List<Bank> ACQUIRERS = List.of(ACQ1, ACQ2);
  static final List<Bank> ISSUERS = List.of(ISS1, ISS2);

  final String bin;
  final String tls;
  final String dialect;

  Bank(String bin, String tls, String dialect) {
    this.bin = bin;
    this.tls = tls;
    this.dialect = dialect;
  }

  /** The first 12 digits of all its cards. A token shows only 8 of them. */
  String cardPrefix() {
    return bin + "587391";
  }
}

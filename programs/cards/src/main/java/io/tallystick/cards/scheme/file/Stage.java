package io.tallystick.cards.scheme.file;

import java.util.Arrays;
import java.util.Optional;

/** The stages of a dispute. */
public enum Stage {
  CHARGEBACK("chargeback"),
  REPRESENTMENT("representment"),
  PRE_ARBITRATION("pre-arbitration"),
  ARBITRATION("arbitration"),
  /** Either party concedes the case. */
  ACCEPTANCE("acceptance"),
  /** The network ends an arbitration. No member can send it. */
  DECISION("decision");

  /** The stages that members send, for messages. */
  public static final String CHOICES =
      "chargeback, representment, pre-arbitration, arbitration or acceptance";

  private final String wireName;

  Stage(String wireName) {
    this.wireName = wireName;
  }

  /** The name in files, tables and ids. */
  public String wireName() {
    return wireName;
  }

  /** The stage that a member may send under a name. */
  public static Optional<Stage> ofMember(String name) {
    return of(name).filter(stage -> stage != DECISION);
  }

  static Optional<Stage> of(String name) {
    return Arrays.stream(values()).filter(stage -> stage.wireName.equals(name)).findFirst();
  }

  /** The stage with which a member contests this one. */
  public Optional<Stage> next() {
    return switch (this) {
      case CHARGEBACK -> Optional.of(REPRESENTMENT);
      case REPRESENTMENT -> Optional.of(PRE_ARBITRATION);
      case PRE_ARBITRATION -> Optional.of(ARBITRATION);
      case ARBITRATION, ACCEPTANCE, DECISION -> Optional.empty();
    };
  }
}

package io.tallystick.nostro.message;

import java.util.List;

/**
 * A bank's answer to a recall: one transaction or group of a camt.029. Parts that the bank does not
 * state are empty.
 *
 * @param id of the message
 * @param caseId {@code RslvdCase/Id}
 * @param status such as {@code CNCL}, {@code PDCR} or {@code RJCR}
 * @param reason the bank's codes and words
 * @param sender the BIC of the bank that answers us
 * @param originators the BICs of the banks from which the status comes
 */
public record RecallAnswer(
    OriginalOrder original,
    String id,
    String caseId,
    String status,
    String reason,
    String sender,
    List<String> originators) {
  public RecallAnswer {
    originators = List.copyOf(originators);
  }
}

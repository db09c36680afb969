package io.tallystick.cards.scheme.card;

/**
 * Where and how a card was presented. Texts are empty if the message lacks them.
 *
 * @param entry as in clearing files; empty for other entry modes
 * @param expiry YYMM, as read from the card
 * @param processingCode element 3
 * @param isPreAuthorisation see {@link ProcessingCode#isPreAuthorisation}
 * @param hasUnverifiedData whether there are PIN or chip data that the acquirer has not verified
 */
public record Acceptance(
    int mcc,
    String entry,
    String expiry,
    String merchant,
    String name,
    String processingCode,
    boolean isPreAuthorisation,
    boolean hasUnverifiedData) {}

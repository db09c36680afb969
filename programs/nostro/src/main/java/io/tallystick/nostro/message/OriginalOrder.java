package io.tallystick.nostro.message;

import java.util.Optional;

/**
 * How a pacs.002, pacs.004 or camt.029 names the order that it answers. Parts that the bank does
 * not state are empty.
 *
 * @param instruction {@code OrgnlInstrId}
 * @param messageId {@code OrgnlMsgId}
 * @param endToEndId {@code OrgnlEndToEndId}; several members may have used the same one
 * @param amount of the order, not of its return
 */
public record OriginalOrder(
    String instruction,
    String messageId,
    String endToEndId,
    String uetr,
    Optional<Amount> amount) {}

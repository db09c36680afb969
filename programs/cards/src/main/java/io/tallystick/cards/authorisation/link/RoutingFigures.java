package io.tallystick.cards.authorisation.link;

/**
 * An acceptor's metrics of routing. They name no member, since reading them takes no credentials.
 *
 * @param unlinkedIssuers those with a routed range and no link to this acceptor
 * @param limitedIssuers those that are owed so much that messages get 91
 * @param timeOuts since the start
 */
public record RoutingFigures(
    long unlinkedIssuers,
    long limitedIssuers,
    long timeOuts,
    long owedMessages,
    long oldestOwedSeconds) {}

/**
 * HTTP/1.1 on Netty: connections, routes, bodies and problem documents.
 *
 * <p>Uses {@code base}, {@code participant} and {@code api.format}, and is independent of ledgers.
 * Connections, bodies and unread responses are limited.
 */
package io.tallystick.api.http;

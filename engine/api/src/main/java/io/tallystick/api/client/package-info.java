/**
 * HTTP requests to other nodes, for gateways.
 *
 * <p>Uses {@code api.http} and Netty. Requests are forwarded unchanged, so their signatures remain
 * valid.
 */
package io.tallystick.api.client;

/**
 * The client's HTTP/1.1 connections. Internal: not part of the client's API.
 *
 * <p>The JDK's {@code HttpClient} cannot serve behind a firewall that forgets connections. It has
 * no way to request a new connection, its idle limit is one property for the whole process, and on
 * Java 17 it cannot be closed and replaced either.
 */
package io.tallystick.client.http;

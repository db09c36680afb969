/**
 * What the load driver, Gatling and the campaigns share: the capacity search, the transfer encoder,
 * the longest pause, and what a server's metrics say about a run.
 */
package io.tallystick.load.common;

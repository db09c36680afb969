/**
 * The currency desk as commands and servers use it. {@link io.tallystick.fx.desk.Desk} joins the
 * packages that capture, match, fund and settle trades, and none of them uses it.
 */
package io.tallystick.fx.desk;

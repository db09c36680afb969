/** Joins the packages that fund and settle trades, and connects them to the settlement banks. */
package io.tallystick.fx.club.desk;

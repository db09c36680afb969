/** The currency desk's side of its settlement banks: members' money, and the tables. */
package io.tallystick.fx.funding.bank;

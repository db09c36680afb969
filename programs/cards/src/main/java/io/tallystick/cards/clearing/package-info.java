/** Books the records of members' files to their positions: sales, refunds, disputes and fees. */
package io.tallystick.cards.clearing;

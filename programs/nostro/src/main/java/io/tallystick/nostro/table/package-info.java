/** The tables {@code nostros} and {@code settlement-instructions}. */
package io.tallystick.nostro.table;

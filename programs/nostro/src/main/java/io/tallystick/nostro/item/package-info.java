/** Open items of a nostro account, and the decisions by which two operators end them. */
package io.tallystick.nostro.item;

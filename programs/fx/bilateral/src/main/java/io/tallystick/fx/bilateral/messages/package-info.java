/** Our confirmations and netting advices, and the counterparties' advices. */
package io.tallystick.fx.bilateral.messages;

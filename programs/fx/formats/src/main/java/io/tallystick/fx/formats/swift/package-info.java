/**
 * Reads and writes foreign exchange confirmations (SWIFT MT300) and netting position advices
 * (MT370). Prowide parses the fields.
 */
package io.tallystick.fx.formats.swift;

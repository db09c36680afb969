/**
 * Messages of settlement banks as plain records: camt.029, camt.052, camt.053, camt.054, pacs.002
 * and pacs.004 (ISO 20022), MT940, MT942, MT950, MT900 and MT910 (SWIFT).
 *
 * <p>Readers stream in constant memory.
 */
package io.tallystick.nostro.message;

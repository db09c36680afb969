/**
 * The load generator and the checks of all campaigns. Clients record every request and response;
 * the checks compare that record with a node's stored batches and with a second, plain ledger.
 */
package io.tallystick.campaign.history;

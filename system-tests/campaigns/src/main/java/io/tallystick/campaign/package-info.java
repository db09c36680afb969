/** Campaigns that inject faults into real nodes under load. load-tests/README.md describes them. */
package io.tallystick.campaign;

/** Campaigns that inject faults into real nodes under load. docs/testing.md describes them. */
package io.tallystick.campaign;

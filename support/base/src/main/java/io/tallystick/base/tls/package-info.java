/** Reads the certificates and keys of TLS, for nodes, commands and Gatling simulations. */
package io.tallystick.base.tls;

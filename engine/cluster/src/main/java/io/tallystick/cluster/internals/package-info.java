/** All use of the internal classes of Akka 2.8.5. Check it before you change Akka's version. */
package io.tallystick.cluster.internals;

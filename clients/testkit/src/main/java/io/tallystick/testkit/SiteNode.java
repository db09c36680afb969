package io.tallystick.testkit;

import io.tallystick.api.http.SwitchedPort;
import io.tallystick.node.launch.TemporaryNode;
import java.nio.file.Path;

/** A running node at a site. It gets the port's connections once it is selected. */
record SiteNode(
    Site site,
    Path folder,
    SwitchedPort.Candidate port,
    NodeConnections connections,
    TemporaryNode node)
    implements AutoCloseable {
  static SiteNode start(Site site) {
    Path folder = site.newFolder();
    SwitchedPort.Candidate port = site.port().candidate();
    NodeConnections connections = new NodeConnections();
    TemporaryNode node = TemporaryNode.start(folder, connections.on(port));
    return new SiteNode(site, folder, port, connections, node);
  }

  /** Repeating it has no effect. */
  void enrol(String member) {
    node.enrolMember(member, site.keyOf(member).key().publicKey());
  }

  TestMember newMember(String name) {
    enrol(name);
    return new TestMember(site, name);
  }

  @Override
  public void close() {
    node.close();
    site.remove(folder);
  }
}

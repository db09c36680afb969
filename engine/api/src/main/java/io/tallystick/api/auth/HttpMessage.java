package io.tallystick.api.auth;

import io.tallystick.api.http.RequestHead;
import io.tallystick.protocol.signature.SignedMessage;
import java.util.List;

final class HttpMessage implements SignedMessage {
  private final RequestHead head;

  HttpMessage(RequestHead head) {
    this.head = head;
  }

  @Override
  public String method() {
    return head.method();
  }

  @Override
  public String path() {
    return head.uri().path();
  }

  @Override
  public String query() {
    return head.uri().query();
  }

  @Override
  public String authority() {
    return head.uri().authority(head.scheme());
  }

  @Override
  public List<String> field(String name) {
    return head.all(name);
  }
}

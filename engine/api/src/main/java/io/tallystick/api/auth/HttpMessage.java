package io.tallystick.api.auth;

import akka.http.javadsl.model.Uri;
import io.tallystick.api.http.RequestHead;
import io.tallystick.protocol.signature.SignedMessage;
import java.util.List;
import java.util.Locale;

final class HttpMessage implements SignedMessage {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private final RequestHead head;
  private final String path;
  private final String query;

  HttpMessage(RequestHead head) {
    this.head = head;
    String target = head.target();
    int mark = target.indexOf('?');
    this.path = mark < 0 ? target : target.substring(0, mark);
    this.query = mark < 0 ? null : target.substring(mark + 1);
  }

  @Override
  public String method() {
    return head.method();
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public String query() {
    return query;
  }

  @Override
  public String authority() {
    Uri uri = head.uri();
    String bare = uri.host().address().toLowerCase(Locale.ROOT);
    String host = bare.indexOf(':') >= 0 && !bare.startsWith("[") ? "[" + bare + "]" : bare;
    int port = uri.port();
    int own = head.scheme().equals("https") ? HTTPS_PORT : HTTP_PORT;
    return port == 0 || port == own ? host : host + ":" + port;
  }

  @Override
  public List<String> field(String name) {
    return head.all(name);
  }
}

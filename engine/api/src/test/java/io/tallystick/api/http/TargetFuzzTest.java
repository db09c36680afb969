package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.tallystick.base.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random targets made of the delimiters on which parsers of URIs disagree. */
final class TargetFuzzTest {
  private static final int SEED = Seeds.or(9_112);
  private static final int TARGETS = 30_000;
  private static final int PIECES_MAX = 6;
  private static final List<String> STARTS =
      List.of("", "/", "/", "//", "http:", "http:/", "http://", "http://h", "HTTPS://g:1", "x://h");
  private static final List<String> PIECES =
      List.of(
          "/", "/", "/a", "/b", "a", "h", "?", "#", "://", "://h", ":", ":80", "@", ".", "..",
          "%2F", "%2e", "%23", "%3F", "%", "\\", ";", "=", "&", "+", "[::1]", "|", "ä");

  private final List<RequestHead> accepted = new ArrayList<>();

  TargetFuzzTest() {
    Random random = new Random(SEED);
    for (int i = 0; i < TARGETS; i++) {
      StringBuilder target = new StringBuilder(STARTS.get(random.nextInt(STARTS.size())));
      for (int left = random.nextInt(PIECES_MAX + 1); left > 0; left--) {
        target.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      head("h", target.toString()).ifPresent(accepted::add);
    }
  }

  @Test
  void targetsWithTheSameSignatureBaseAreRoutedAlike() {
    Map<List<String>, TargetUri> first = new HashMap<>();
    int otherSpellings = 0;
    for (RequestHead head : accepted) {
      TargetUri uri = head.uri();
      // The values of @path and @query; a signature need not cover the host.
      List<String> base = List.of(uri.path(), "?" + Objects.toString(uri.query(), ""));
      TargetUri earlier = first.computeIfAbsent(base, absent -> uri);
      assertThat(route(uri)).as("%s and %s", uri, earlier).isEqualTo(route(earlier));
      otherSpellings += uri.equals(earlier) ? 0 : 1;
    }
    assertThat(otherSpellings).isGreaterThan(TARGETS / 100);
  }

  @Test
  void aForwardedRequestHasTheTargetAndHostThatWereChecked() {
    assertThat(accepted).hasSizeGreaterThan(TARGETS / 10);
    for (RequestHead head : accepted) {
      TargetUri checked = head.uri();
      TargetUri forwarded = head(head.field("host"), checked.originForm()).orElseThrow().uri();
      assertThat(checked.originForm()).startsWith("/").doesNotContain("#");
      assertThat(forwarded.originForm()).isEqualTo(checked.originForm());
      assertThat(forwarded.host()).isNotEmpty().isEqualTo(checked.host());
      assertThat(route(forwarded)).isEqualTo(route(checked));
    }
  }

  private static List<List<?>> route(TargetUri uri) {
    return List.of(uri.segments(), uri.parameters());
  }

  private static Optional<RequestHead> head(String host, String target) {
    HttpRequest http = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    http.setUri(target).headers().set("Host", host);
    return RequestHead.of(http, "http", null);
  }
}

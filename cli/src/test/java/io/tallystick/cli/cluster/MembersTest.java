package io.tallystick.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.api.format.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class MembersTest {
  @Test
  void aLearnersPositionIsLeftOutIfTheRespondingNodeDoesNotKnowIt() throws IOException {
    String ofFollower =
        """
        {"self":2,"leader":1,"term":7,"version":"7.5","commit_index":12345,"nodes":[
        {"node":4,"role":"learner","voter":false,"address":"","url":"","active":true}]}""";
    assertThat(Members.of(Json.mapper().readTree(ofFollower)).words()).isEqualTo("node 4 learner");
  }
}

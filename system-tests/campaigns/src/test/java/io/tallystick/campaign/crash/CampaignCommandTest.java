package io.tallystick.campaign.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CampaignCommandTest {
  @Test
  void aFolderThatExistsIsRefusedBeforeANodeStarts(@TempDir Path folder) {
    StringWriter err = new StringWriter();
    int exit =
        new CampaignCommand()
            .execute(
                new PrintWriter(new StringWriter()),
                new PrintWriter(err),
                "--data",
                folder.toString(),
                "--root",
                folder.toString());
    assertThat(exit).isEqualTo(2);
    assertThat(err.toString()).contains(folder + " exists").hasLineCount(1);
  }
}

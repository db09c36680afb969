package io.tallystick.campaign.fault;

import io.tallystick.campaign.bench.FileDamage;
import io.tallystick.campaign.bench.StoreFiles;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Kills a node under load and starts it on copies of its folder. In each copy, the newest file of
 * one folder of the store is damaged in one way.
 */
final class TornFiles implements FaultCase {

  @Override
  public List<FaultResult> run(FaultBench bench, Path folder) throws IOException {

    Path original = folder.resolve("original");
    Path record = folder.resolve("requests.rec");
    bench.killUnderLoad(original, record);
    List<FaultResult> results = new ArrayList<>();
    for (Path file : StoreFiles.newest(original)) {
      for (FileDamage damage : FileDamage.values()) {
        FaultResult result = tryOne(bench, folder, original, record, file, damage);
        if (result != null) {
          results.add(result);
          bench.print(result);
        }
      }
    }
    return results;
  }

  private static FaultResult tryOne(
      FaultBench bench, Path folder, Path original, Path record, Path file, FileDamage damage)
      throws IOException {
    Path copy = folder.resolve("copy");
    FileTree.remove(copy);
    StoreFiles.copy(original, copy);
    String where = damage.damage(copy.resolve(original.relativize(file)), bench.random());
    if (where == null) {
      return null;
    }
    String what =
        original.relativize(file)
            + ", "
            + damage.name().toLowerCase(Locale.ROOT).replace('_', ' ')
            + " ("
            + where
            + ")";
    return bench.judge(what, copy, record, FaultBench.WITHOUT_CASSANDRA);
  }
}

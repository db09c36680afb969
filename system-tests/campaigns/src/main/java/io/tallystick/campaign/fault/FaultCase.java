package io.tallystick.campaign.fault;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One kind of fault, tested in several variants. */
interface FaultCase {

  /** Runs all variants in an empty folder. Errors are added to the bench's findings. */
  List<FaultResult> run(FaultBench bench, Path folder) throws IOException;
}

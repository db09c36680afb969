package io.tallystick.campaign.fault;

import java.io.IOException;
import java.util.List;

/** One kind of fault, tested in several variants. */
interface FaultCase {
  /** Its name on the command line. */
  String name();

  /** Runs all variants. Errors are added to the bench's findings. */
  List<FaultResult> run(FaultBench bench) throws IOException;
}

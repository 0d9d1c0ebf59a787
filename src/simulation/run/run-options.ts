/** The options of `runScenario`. */

import type { Micros } from '../../core/time.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import type { RunObserver } from '../../engine/measure/observe-run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Simulation } from '../build-simulation.ts';
import type { RowTakers } from '../records/tables.ts';
import type { SampleOptions } from '../shortcuts/fast-forward/fast-forward.ts';
import type { UnskippedTime } from '../shortcuts/skipping/unskipped-time.ts';

export interface RunOptions {
  /** Whether to skip simulated time while the cluster is idle. Default: true. */
  readonly skip?: boolean;
  /** Overrides the scenario's `fastForward`. It has no effect without `skip`. */
  readonly fastForward?: Scenario['fastForward'];
  /** Present if the run is one of many samples of a longer one. */
  readonly sample?: SampleOptions;
  /** Reads the state of the simulation at the times that it asks for. */
  readonly inspector?: RunInspector;
  /** Keep the timeline of this run for the charts. */
  readonly timeline?: boolean;
  /** Keep the overview of this run, which the first screen of a report draws. */
  readonly overview?: boolean;
  /** Keep `lostOverTime` even without the overview, so that a search for causes need not repeat the run. */
  readonly lossTimes?: boolean;
  /** Gets the rows behind the metrics. Such a run skips no time, whatever `skip` says. */
  readonly records?: RowTakers;
  /** Further observers; they cannot change the run. */
  readonly watch?: (trace: Trace, kernel: Kernel) => void;
  /**
   * Called at least a thousand times per run with the completed share of simulated time, and that of the predicted work, which may
   * also fall. Returning false stops the run.
   */
  readonly onProgress?: (share: number, work: number) => boolean;
  /** For experiments on causes. Once it is true, the run ends with its requests in flight, and only its losses until then are valid. */
  readonly endsNow?: () => boolean;
  /**
   * Called after every simulated hour in which nothing could be skipped, although skipping could have saved much time.
   */
  readonly onSlowRun?: (notice: UnskippedTime) => void;
  /** @deprecated Use `onSlowRun`. */
  readonly onStandstill?: RunOptions['onSlowRun'];
}

export interface RunInspector {
  /** Infinity for never. */
  readonly nextLook: Micros;
  /** `served`: the requests that a node has had since the start. */
  look(simulation: Simulation, served: RunObserver['served']): void;
}

/** The contract between `main.ts` and a group of experiments with real programs, and the form of their measurements. */

export interface RealProgram {
  /** Default: the command. */
  readonly name?: string;
  readonly command: string;
  /** The arguments with which it prints its version. */
  readonly versionArguments: readonly string[];
  /** Debian's packages. */
  readonly packages: string;
}

/** An entry of `measured.json`. Paths are relative to the root of the project. */
export interface RealMeasurement {
  readonly id: string;
  readonly product: string;
  readonly version: string;
  /** The name and version of a store's driver. */
  readonly driver?: string;
  readonly configuration: string;
  readonly fault: string;
  readonly metric: string;
  readonly unit: string;
  readonly trials: readonly number[];
  /** Predicts the metric from the product's file alone. */
  readonly scenario: string;
  /** Its prediction was in `predicted.json` before it was first measured. */
  readonly predictedBeforeMeasuring: boolean;
  /** The machine, and how the trials shared it. */
  readonly conditions?: string;
}

export interface RealExperiment
  extends Pick<RealMeasurement, 'id' | 'product' | 'configuration' | 'fault' | 'metric' | 'unit' | 'scenario'> {
  readonly program: RealProgram;
  /** A store's driver. The client of a proxy is Node's own. */
  readonly driver?: RealProgram;
  readonly trialCount: number;
  /** Starts the programs, measures once and stops them. `index` counts from 0. Rejects if the trial is void, whatever its result. */
  runTrial(index: number): Promise<number>;
}

export interface ExperimentGroup {
  /** Holds `measured.json`, and `predicted.json` with the predictions that were made before the first measurement. */
  readonly folder: string;
  readonly experiments: readonly RealExperiment[];
}

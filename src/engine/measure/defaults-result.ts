/** What the experiments on defaults have found, as results and comparisons store it. `simulation/defaults/` makes them. */

/** What one run, or a few samples, would give as the answer. */
export interface RunAnswer {
  /** Absent for incidents, whose `lost` is the mean of one incident. */
  readonly requests?: number;
  readonly lost: number;
  /** These two cover the successful requests, in seconds. Absent without any, and for incidents. */
  readonly meanLatency?: number;
  readonly medianLatency?: number;
}

/** A default that the file does not state, and that acted often. */
export interface ActiveDefault {
  /** A noun, such as `retry budget`. */
  readonly name: string;
  /** By path: the values that the file would have to state, as YAML. */
  readonly values: Readonly<Record<string, string>>;
  /** A plural noun, such as `refused retries`, and its count in a run or a sample, on average. */
  readonly counter: string;
  readonly count: number;
  /** In a comparison: the variant in which it acted most. The counts and the answers are those of that variant. */
  readonly variant?: number;
}

export interface TriedDefault extends ActiveDefault {
  /** The value that was tried, as YAML. */
  readonly alternative: string;
  /** One of the two is present: the seed that was run again, or the class of an estimate whose samples were. */
  readonly seed?: number;
  readonly samples?: { readonly of: string; readonly count: number };
  readonly withDefault: RunAnswer;
  /** `isLowerBound`: the samples ended before the system had recovered. */
  readonly withAlternative: RunAnswer & { readonly isLowerBound?: true };
  /** Present if a comparison that was repeated with the alternative confirms or changes its leaders. */
  readonly leaders?: RepeatedLeaders;
}

/** The variants that lead in one condition, by `metric`, in a comparison over this many seeds. */
export interface RepeatedLeaders {
  readonly before: readonly number[];
  readonly after: readonly number[];
  readonly metric: string;
  readonly seeds: number;
}

/** A run with the alternatives of both deciding defaults. */
export interface JointExperiment extends Pick<TriedDefault, 'withDefault' | 'withAlternative'> {
  readonly seed: number;
}

export interface TestedDefaults {
  /** At most two, the largest effect first. */
  readonly deciding: readonly TriedDefault[];
  /** Present if both are of one variant of sequential runs, and the budget allowed it. */
  readonly together?: JointExperiment;
  /** They move the answer less. One has no answers if its experiment exceeded the budget, or was interrupted. */
  readonly others: readonly (TriedDefault | ActiveDefault)[];
}

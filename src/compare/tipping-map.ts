/**
 * Where an outage outlives its trigger: the metastable region of Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021.
 * For each load, bisection finds the shortest trigger from which the system does not recover. It assumes that no longer trigger
 * recovers then. Results are plain data, in which null stands for "never".
 */

export interface TippingCell {
  /** The median time to recover over the seeds, in seconds. Null if at least half of the runs do not recover. */
  readonly seconds: number | null;
  /** The runs that do not recover. Absent if the cell was not simulated: its time is then interpolated, or follows from a shorter trigger. */
  readonly neverRuns?: number;
}

export interface TippingColumn {
  /** By length of the trigger. */
  readonly cells: readonly TippingCell[];
  /** The index of the shortest trigger that does not recover; null if all do. */
  readonly tipsAt: number | null;
  /** The simulated runs that violated an invariant. */
  readonly violatingRuns: number;
}

export interface TippingMap {
  readonly format: 1;
  readonly version: string;
  readonly scenario: { readonly name: string; readonly sha256: string; readonly overrides: readonly string[] };
  readonly text: string;
  readonly seeds: readonly number[];
  /** The duration of each run. */
  readonly durationSeconds: number;
  readonly load: { readonly label: string; readonly values: readonly string[] };
  readonly triggerStartSeconds: number;
  readonly triggerSeconds: readonly number[];
  /** A panel has a column for each load. Its name is empty if it is the only one. */
  readonly panels: readonly { readonly name: string; readonly columns: readonly TippingColumn[] }[];
}

function cellOf(times: readonly number[]): TippingCell {
  const sorted = times.toSorted((a, b) => (a === b ? 0 : a - b));
  const median = (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
  return { seconds: median < Infinity ? median : null, neverRuns: times.filter((time) => time === Infinity).length };
}

/**
 * `lengths` ascend. `simulate` gives the time to recover of each seed, Infinity for never. It is called at most
 * 2 + ⌈log₂(n − 1)⌉ times for n lengths.
 */
export function bisectColumn(
  lengths: readonly number[],
  simulate: (index: number) => readonly number[],
): Omit<TippingColumn, 'violatingRuns'> {
  const known = new Map<number, TippingCell>();
  const recovers = (index: number): boolean => {
    if (!known.has(index)) known.set(index, cellOf(simulate(index)));
    return known.get(index)?.seconds !== null;
  };
  // The trigger at `low` recovers, and that at `high` does not. Both may lie outside the list.
  let [low, high] = [0, lengths.length - 1];
  if (!recovers(low)) [low, high] = [-1, 0];
  else if (recovers(high)) [low, high] = [high, high + 1];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (recovers(middle)) low = middle;
    else high = middle;
  }
  const recovered = [...known]
    .flatMap(([index, { seconds }]) => (seconds === null ? [] : { index, seconds }))
    .sort((a, b) => a.index - b.index);
  const inferred = (index: number): TippingCell => {
    const next = recovered.findIndex((each) => each.index > index);
    if (next < 0) return { seconds: null };
    const [below, above] = [recovered[next - 1], recovered[next]];
    const share = (lengths[index] - lengths[below.index]) / (lengths[above.index] - lengths[below.index]);
    return { seconds: below.seconds + share * (above.seconds - below.seconds) };
  };
  return {
    cells: lengths.map((_, index) => known.get(index) ?? inferred(index)),
    tipsAt: high < lengths.length ? high : null,
  };
}

/** Why a column's "never" may be no tipping point: the run may be too short, or the system may fail without a trigger. */
export function doubtOf(map: TippingMap, { cells, tipsAt }: TippingColumn): 'slow' | 'untriggered' | undefined {
  if (tipsAt === null) return undefined;
  if (tipsAt === 0) return 'untriggered';
  const left = map.durationSeconds - map.triggerStartSeconds - map.triggerSeconds[tipsAt];
  // A backlog grows in proportion to the trigger, and so does the time in which it drains.
  const expected = ((cells[tipsAt - 1].seconds ?? 0) * map.triggerSeconds[tipsAt]) / map.triggerSeconds[tipsAt - 1];
  return expected > left / 2 ? 'slow' : undefined;
}

/** Lets one subscriber of a simulation see the single values behind the metrics that algorithms and kinds of services record. */

/** `owner`: the service or client in the metric's name. `value`: the amount of a counter, the new level of a gauge, or one sample. */
export type ValueWatcher = (owner: string, metric: string, value: number) => void;

const watchers = new WeakMap<object, ValueWatcher>();

/** Call before services are installed. `watcher` gets the values of the measured period, and must not influence the run. */
export function watchRecordedValues(kernel: object, watcher: ValueWatcher): void {
  watchers.set(kernel, watcher);
}

export const valueWatcherOf = (kernel: object): ValueWatcher | undefined => watchers.get(kernel);

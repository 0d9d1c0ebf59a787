/** The limits on the work of the tests. Work is counted and not timed, so a slow machine gives the same verdict as a fast one. */

export const MEASURES = ['events', 'processes'] as const;
export type Measure = (typeof MEASURES)[number];

/** Simulated events and started processes. */
export type Work = Readonly<Record<Measure, number>>;
/** The keys are the paths of test files within `test/`. */
export type WorkByFile = Readonly<Record<string, Work>>;

declare module 'vitest' {
  interface TaskMeta {
    work?: Work;
  }
}

export const NO_WORK: Work = { events: 0, processes: 0 };

/** Either amount takes about a minute of CPU time. */
export const FILE_BUDGET: Work = { events: 10_000_000, processes: 25 };
/** The sum of a suite may exceed its record by this share. */
const GROWTH_MAX = 0.1;
const NAMED_FILES_MAX = 10;

/** A line of a comment in the test file, with at least a few words behind the tag. */
const STATED_REASON = /^[ /*]*@overBudget( +[^\s*]+){4}/m;

const number = (value: number): string => value.toLocaleString('en');

/** The share of the budget that a file uses, summed over both measures. It estimates the file's duration. */
export const weigh = (work: Work): number =>
  MEASURES.reduce((sum, measure) => sum + work[measure] / FILE_BUDGET[measure], 0);

export const describeWork = (work: Work): string =>
  MEASURES.map((measure) => `${number(work[measure])} ${measure}`).join(' and ');

export function sumWork(works: readonly Work[]): Work {
  const sum = (measure: Measure): number => works.reduce((total, work) => total + work[measure], 0);
  return { events: sum('events'), processes: sum('processes') };
}

/** Returns a message for each file that exceeds the budget and states no reason. */
export function checkFiles(measured: WorkByFile, readSource: (file: string) => string): string[] {
  return Object.entries(measured)
    .filter(([, work]) => MEASURES.some((measure) => work[measure] > FILE_BUDGET[measure]))
    .filter(([file]) => !STATED_REASON.test(readSource(file)))
    .map(
      ([file, work]) =>
        `test/${file} takes ${describeWork(work)}, and the budget of a file is ${describeWork(FILE_BUDGET)}.\n` +
        'Make its tests smaller, or write "@overBudget" and the reason in its first comment.',
    );
}

/** Returns a message for each measure whose sum has grown too far. Records of files that did not run are ignored. */
export function checkSums(measured: WorkByFile, recorded: WorkByFile): string[] {
  const files = Object.keys(measured);
  const recordOf = (file: string): Work => recorded[file] ?? NO_WORK;
  const now = sumWork(Object.values(measured));
  const before = sumWork(files.map(recordOf));
  // A tenth of a very small sum is less than one process.
  const limit = (measure: Measure): number => (1 + GROWTH_MAX) * Math.max(before[measure], FILE_BUDGET[measure]);
  return MEASURES.filter((measure) => now[measure] > limit(measure)).map((measure) => {
    const growth = (file: string): number => measured[file][measure] - recordOf(file)[measure];
    const grown = files.filter((file) => growth(file) > 0).sort((a, b) => growth(b) - growth(a));
    return [
      `The tests take ${number(now[measure])} ${measure}, over a tenth more than the recorded ${number(before[measure])}. These files grew most:`,
      ...grown.slice(0, NAMED_FILES_MAX).map((file) => `  test/${file}: ${number(growth(file))} more`),
      'If the work is needed, run these files with RECORD_WORK=1, and give the reason in the commit.',
    ].join('\n');
  });
}

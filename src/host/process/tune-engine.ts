/**
 * Node 20 has nothing between its quick compiler and its slow, optimizing one, and gives a function to the latter after a hundred
 * calls or so. A simulation has a thousand such functions, and each thread compiles them for itself: that took half of the CPU
 * time of a short hunt. Later versions have a compiler in between, and not this flag.
 *
 * For programs of this project only: a library must not change the engine flags of the program that imports it.
 */
import { setFlagsFromString } from 'node:v8';

const isNode20 = process.versions.node.startsWith('20.');

/** A function runs through fifteen times the default bytes of code before it is optimized. The other flags undo `BRIEF_FLAGS`. */
const LONG_RUN_FLAGS: readonly string[] = isNode20
  ? [
      '--interrupt-budget=1000000',
      '--ticks-before-optimization=3',
      '--max-inlined-bytecode-size-cumulative=920',
      '--turbo-escape',
      '--turbo-loop-peeling',
      '--allocation-site-pretenuring',
    ]
  : [];

/**
 * A hunt or a short command has no hot loop: its time is spread over all functions of the simulator. It gains most from optimizing
 * many of them early and cheaply, with little inlining. Long runs of one scenario would be a tenth slower with these flags.
 */
export const BRIEF_FLAGS: readonly string[] = isNode20
  ? [
      '--interrupt-budget=300000',
      '--ticks-before-optimization=1',
      '--max-inlined-bytecode-size-cumulative=150',
      '--no-turbo-escape',
      '--no-turbo-loop-peeling',
      // An object that V8 allocates in the old generation keeps its whole run alive until the next full collection.
      '--no-allocation-site-pretenuring',
    ]
  : [];

/** A hunt soon needs nearly every function that it calls once, so it skips the interpreter. */
const HUNT_FLAGS: readonly string[] = isNode20 ? [...BRIEF_FLAGS, '--always-sparkplug'] : [];

/** The code of a simulated program is dropped with its context, usually before optimizing it has paid off. */
const PROGRAM_FLAGS: readonly string[] = isNode20
  ? ['--interrupt-budget=5000000', '--ticks-before-optimization=3', '--always-sparkplug']
  : [];

/**
 * An estimate by incidents ends in under a minute, and each of its samples is a run of less than a second. A finished sample is garbage
 * in the old generation, which V8 would let grow to four times the live data before it collects it.
 */
const SAMPLE_FLAGS: readonly string[] = [
  '--heap-growing-percent=100',
  ...(isNode20 ? ['--interrupt-budget=300000', '--always-sparkplug', '--no-allocation-site-pretenuring'] : []),
];

const FLAGS = {
  simulation: LONG_RUN_FLAGS,
  brief: BRIEF_FLAGS,
  samples: SAMPLE_FLAGS,
  hunt: HUNT_FLAGS,
  programs: PROGRAM_FLAGS,
};

/** For all threads of the process. */
export function tuneEngine(work: keyof typeof FLAGS = 'simulation'): void {
  for (const flag of FLAGS[work]) setFlagsFromString(flag);
}

/** Each full collection discards the optimized code of finished samples, so the heap grows faster while the process is below this size. */
const SMALL_PROCESS_BYTES = 400 << 20;

/** To be called after each sample of an estimate. */
export function adjustHeapGrowth(): void {
  setFlagsFromString(`--heap-growing-percent=${process.memoryUsage.rss() < SMALL_PROCESS_BYTES ? 400 : 100}`);
}

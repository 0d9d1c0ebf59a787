/**
 * The flags of the processes that live through many tests. They return to all functions of the simulator again and again, and a
 * seventh of their time went to collecting garbage. All cores are busy, so a helping thread would only be waited for.
 */
export const V8_FLAGS: readonly string[] = [
  '--no-flush-bytecode',
  '--single-threaded-gc',
  '--min-semi-space-size=48',
  '--max-semi-space-size=48',
  '--initial-old-space-size=512',
];

/** Statistical tests and sweeps that take more than about three CPU seconds a file. `npm run test:system` runs them. */
export const LONG_TESTS: readonly string[] = [
  'bench/combinations/combinations',
  'bench/intervals/accuracy',
  'bench/intervals/coverage',
  'bench/real/predictions',
  'bench/truth/truth',
  'bench/zoo/correct',
  'bench/zoo/proofs',
  'scenarios-compare',
  'scenarios-storage',
  'simulation/fast-forward/fast-forward',
  'simulation/fast-forward/random-systems',
  'simulation/skipping/every-metric',
  'simulation/skipping/time-skipper',
  'testing/check-cluster',
].map((name) => `test/${name}.test.ts`);

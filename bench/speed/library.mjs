/** Whole scenarios run on the library as people import it, unless a profile is to tell its modules apart. */
export const { parseScenario, runScenario } = await import(
  process.execArgv.includes('--cpu-prof') ? '../../dist/index.js' : '../../dist/program/fivenines.js'
);

/**
 * One model in fivenines, simjs and SimPy, one after the other. Each gets a new process and runs the model twice: cold, and then warm.
 * The six speeds are one measurement and one line of the data file, so they cannot come from different runs of the benchmark.
 */
import { runInNewProcess } from '../measure-row.mjs';
import { runScript } from './simpy.mjs';

/** CPython has no compiler that a longer run would warm up, so SimPy does only this share of the work. */
const SIMPY_SHARE = 0.2;

/** By the name of the case and its script: our subject, and the script's arguments and result for a `size`. */
const MODELS = {
  hold: {
    ours: 'fivenines kernel',
    sizeIs: 'holds',
    values: ({ pending }, size) => [pending, size],
    result: (size) => ({ events: size }),
  },
  heartbeats: {
    ours: 'fivenines, datagrams',
    sizeIs: 'duration',
    values: (_, size) => [size],
    result: (_, events) => ({ events }),
  },
  pool: {
    ours: 'fivenines',
    sizeIs: 'requests',
    values: ({ servers, cores, load }, size) => [servers, cores, load, size],
    result: (size, sojourn) => ({ requests: size, sojourn }),
  },
};

/** `expected`: the mean `sojourn` by queueing theory, with a relative `tolerance`. Throws if a simulator misses it. */
export function run({ model, expected, ...parameters }) {
  const { ours, sizeIs, values, result } = MODELS[model];
  const inNode = (subject) => runInNewProcess(model, { ...parameters, subject, warm: false, repeats: 2 });
  const size = Math.round(parameters[sizeIs] * SIMPY_SHARE);
  const runs = {
    fivenines: inNode(ours),
    simjs: inNode('simjs'),
    SimPy: runScript(`${model}.py`, values(parameters, size), 2).map(([seconds, detail]) => ({
      seconds,
      ...result(size, detail),
    })),
  };
  for (const [name, [{ sojourn }]] of Object.entries(runs)) {
    if (expected !== undefined && !(Math.abs(sojourn / expected.sojourn - 1) <= expected.tolerance))
      throw new Error(`${name} has a mean sojourn of ${sojourn} service times, but theory gives ${expected.sojourn}`);
  }
  return {
    seconds: Object.values(runs)
      .flat()
      .reduce((sum, { seconds }) => sum + seconds, 0),
    runs,
  };
}

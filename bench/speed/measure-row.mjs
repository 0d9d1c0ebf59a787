/**
 * Measures one row, in turn with a baseline if there is one. A machine's speed varies by a third within an hour, so only measurements that
 * follow each other are compared. Each tree runs its own copy of the case, with the same parameters, unless the row `takesRoot`.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from './baseline.mjs';

export const medianOf = (values, numberOf = (value) => value) =>
  values.toSorted((a, b) => numberOf(a) - numberOf(b))[values.length >> 1];

/** Returns the measurements of a case of the tree at `root`. */
export function runInNewProcess(name, parameters, { root = ROOT, node = process.execPath } = {}) {
  const words = ['--expose-gc', join(root, 'bench/speed/run-case.mjs'), name, JSON.stringify(parameters)];
  return JSON.parse(execFileSync(node, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }));
}

function runCase({ root = ROOT, node }, row, parameters) {
  if (row.takesRoot) return runInNewProcess(row.case, { ...parameters, root }, { node })[0];
  return runInNewProcess(row.case, parameters, { root, node })[0];
}

/**
 * Returns the result of the median round, the median ratio of its speed to the baseline's, and that of the other Node's speed to its own.
 * `all` has the results of each round.
 * `compare(a, b)`: how many times as fast result `a` is as `b`. `baseline`: its folder. `otherNode`: an executable.
 * `onRound` is called with the results of each round.
 */
export function measureRow(row, { rounds, warm, compare, baseline, otherNode, onRound }, run = runCase) {
  // Another interpreter has nothing to gain from ours being warm.
  const parameters = { warm: warm && row.case !== 'simpy', repeats: 1, ...row.parameters };
  const sides = [
    ...(baseline !== undefined && !row.unpaired ? [['before', { root: baseline }]] : []),
    ['now', {}],
    ...(otherNode !== undefined && row.onOtherNode ? [['other', { node: otherNode }]] : []),
  ];
  const all = Array.from({ length: rounds }, (_, round) => {
    // Every second round goes backwards, so that a machine that slows down favours no side.
    const order = round % 2 === 0 ? sides : sides.toReversed();
    const results = Object.fromEntries(order.map(([name, side]) => [name, run(side, row, parameters)]));
    onRound?.(results, round);
    return results;
  });
  const ratio = (a, b) => (all[0][a] && all[0][b] ? medianOf(all.map((each) => compare(each[a], each[b]))) : undefined);
  const { now, before } = medianOf(all, (each) => each.now.seconds);
  return {
    result: now,
    before,
    ofBaseline: ratio('now', 'before'),
    onOtherNode: ratio('other', 'now'),
    all,
  };
}

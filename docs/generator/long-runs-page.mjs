/** The page on long runs. Each cell of its table is the answer of the functions that plan a run, for a scenario of `long-run-cases.mjs`. */
import { faultKinds, traitsOfFault } from '../../dist/engine/faults/registry.js';
import { kindOf } from '../../dist/engine/service-runtime/registry.js';
import { driftOf, whyNoFastForward } from '../../dist/scenario/memory/shortcuts.js';
import { whyNoIdleSkips } from '../../dist/scenario/simulated-seconds.js';
import { whyNoEstimate } from '../../dist/simulation/shortcuts/choose-method.js';
import { scheduleOf } from '../../dist/simulation/shortcuts/fault-schedule/schedule.js';
import { loadShareOf } from '../../dist/simulation/shortcuts/incidents/sample/reduce-load.js';
import { longRunCases } from './long-run-cases.mjs';
import { detailSections, page, table } from './markdown.mjs';

function skipCell(scenario) {
  if (whyNoIdleSkips(scenario) !== undefined) return 'no';
  const isObstacle = (fault) => faultKinds.get(fault.kind).lasting && !traitsOfFault(fault).inert;
  return scenario.faults.some(isObstacle) ? 'between faults' : 'yes';
}

const extrapolationCell = (scenario) => (whyNoFastForward(scenario) === undefined ? 'yes' : 'no');

export function estimateCell(scenario) {
  const declaresFailures = scenario.services.every((spec) => kindOf(spec).failures !== undefined);
  if (!declaresFailures || (whyNoEstimate(scenario) ?? driftOf(scenario)) !== undefined) return 'no';
  return loadShareOf(scenario, scheduleOf(scenario).draw(0)) < 1 ? 'yes' : 'full load';
}

/** The cases of a subject that have the same cells share a row. */
function rowsOf(cases) {
  const rows = new Map();
  for (const { subject, label, scenario } of cases) {
    const cells = [skipCell(scenario), extrapolationCell(scenario), estimateCell(scenario)];
    const key = [subject, ...cells].join();
    if (!rows.has(key)) rows.set(key, { subject, labels: [], cells });
    rows.get(key).labels.push(label);
  }
  return [...rows.values()].map(({ subject, labels, cells }) => [subject, labels.join('; '), ...cells]);
}

export const longRunsPage = () =>
  page(
    'Long runs',
    [
      'A long scenario has three shortcuts: its runs [skip idle time](../measures.md#skipped-time), they ' +
        '[extrapolate steady time](../measures.md#extrapolated-time), or it is [estimated by incidents](../incidents.md). ' +
        'This page lists what rules each of them out. See also the [index](index.md).',
    ],
    [
      [
        'What each setting allows',
        'A scenario can use a shortcut only if none of its parts says *no*, and even then [some time is simulated in full](#time-that-is-simulated-in-full). *Between faults* means that no time is skipped while that fault is active. ' +
          '*Full load* means that the samples which involve that part cannot have [a reduced load](#reduced-load), so their time grows with the request rate.',
        'The cells are computed from the declarations that the simulator itself reads, for a year of a small, busy system with that part. ' +
          'Algorithms have their default options, and faults those of their [examples](faults.md). What rules out a shortcut for a client of a store also does so for ' +
          'other clients, except for the closed loop.',
        table(['Part', 'With', 'Skips idle time', 'Extrapolates', 'Estimate by incidents'], rowsOf(longRunCases())),
      ],
      ...detailSections('long-runs'),
    ],
  );

/** An entry of `releases` of a pool: how a new version gets onto its servers, and what is wrong with it. */

import type { CanaryStep, DefectSpec, ReleaseStrategy } from '../../../services/pool/releases/release.ts';
import { either, oneKey, optionalPart } from '../../decode/alternatives.ts';
import { listOf } from '../../decode/collections.ts';
import { quantity, shareOr } from '../../decode/quantity.ts';
import { decodeDefault, optional, record, required, type WrittenDefault, withDefault } from '../../decode/record.ts';
import { choice, truth } from '../../decode/scalars.ts';
import { located, refine, type Shape } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import { alertsShape } from '../../format/alerts-shape.ts';
import { poolMessages } from './messages.ts';

const duration = quantity('duration');
const share = quantity('share', { min: 0, max: 1 });
const amount = shareOr({ min: 0, max: 1 }, 'integer', { min: 0, max: 1e6 });

const limits = {
  surge: withDefault(
    amount,
    DEFAULTS.releaseSurge,
    'new servers that there may be in addition, each beside an old one: a number, or a share of the servers, rounded up',
  ),
  unavailable: withDefault(
    amount,
    DEFAULTS.releaseBatch,
    'servers that may be missing: a number, or a share of them, rounded down; 1 where both are none',
  ),
};

const steps: Shape<readonly CanaryStep[]> = refine(
  listOf(
    'steps such as [{share: 5%, for: 5min}]',
    record('a step such as {share: 5%, for: 5min}', {
      share: required(
        quantity('share', { above: 0, max: 1 }),
        'of the servers are new: the nearest share that keeps a server of each version, with one extra server if surge allows it, as in Argo Rollouts; with trafficRouting, of the requests',
      ),
      for: required(duration, 'until the next step, if the analysis finds nothing'),
    }),
  ),
  (value, node, reporter) => {
    const isLess = value.some((step, index) => index > 0 && step.share <= value[index - 1].share);
    if (value.length > 0 && !isLess) return value;
    reporter.report(node, poolMessages.canarySteps());
    return undefined;
  },
);

const long: Shape<ReleaseStrategy> = oneKey<ReleaseStrategy>('strategy', {
  rolling: refine(record('limits such as {surge: 25%, unavailable: 0}', limits), (value) => ({
    kind: 'rolling',
    ...value,
  })),
  'blue-green': refine(
    record('a switch such as {keep: 10min}', {
      keep: withDefault(duration, DEFAULTS.releaseKeep, 'the old servers stand by for so long, to switch back at once'),
    }),
    (value) => ({ kind: 'blue-green', ...value }),
  ),
  canary: refine(
    record('steps such as {steps: [{share: 5%, for: 5min}]}', {
      steps: withDefault(steps, DEFAULTS.canarySteps, 'how many servers are new, and for how long that is looked at'),
      trafficRouting: withDefault(
        truth,
        DEFAULTS.no,
        'a router sends exactly the share of each step to the new servers, which run beside all old ones (Argo Rollouts: trafficRouting). Simplified: a new share applies at once, and a version without an available server passes its requests to the other',
      ),
      ...limits,
    }),
    ({ trafficRouting, ...value }) => ({ kind: 'canary', ...value, ...(trafficRouting ? { trafficRouting } : {}) }),
  ),
});

const short: Shape<ReleaseStrategy> = refine(
  choice('strategy', ['rolling', 'blue-green', 'canary']),
  (name) => decodeDefault(long, `{${name}: {}}`)().value,
);

const defect: Shape<DefectSpec> = record('a fault such as {errors: 5%}', {
  errors: withDefault(share, DEFAULTS.defectErrors, 'share of the requests concerned that fail'),
  load: withDefault(
    quantity('integer', { min: 0, max: 1e6 }),
    DEFAULTS.none,
    'only while so many requests at least are at the server',
  ),
  after: withDefault(duration, DEFAULTS.defectAfter, 'only once the server has run for so long'),
  keys: withDefault(share, DEFAULTS.defectKeys, 'share of the keys that are concerned'),
});

/** Of keys that must not be there beside others, and so have no value of their own where they are absent. */
const byDefault = ({ text, source }: WrittenDefault): string => `default ${text}: ${source}`;

export const releaseShape = record('a release such as {at: 1h, strategy: canary}', {
  at: required(located(duration), 'when it begins, counted from the end of the warm-up'),
  strategy: optional(
    located(either(short, long)),
    'rolling (the default), blue-green or canary: new servers are started beside old ones, which then stop',
  ),
  batch: optional(
    located(shareOr({ above: 0, max: 1 }, 'integer', { min: 1, max: 1e6 })),
    'in place of a strategy, servers restarted at a time, with none in addition: a number, or a share of them, rounded down',
  ),
  pause: optional(located(duration), 'between batches, which are 25% of the servers where nothing is said'),
  minReady: optional(
    located(duration),
    `a new server counts once it has been ready for so long (${byDefault(DEFAULTS.minReady)})`,
  ),
  progressDeadline: optional(
    located(quantity('duration', { min: 1 })),
    `with no new server available for so long a release is stalled, and is rolled back if it has an analysis (${byDefault(DEFAULTS.progressDeadline)})`,
  ),
  preStop: optional(
    located(duration),
    `an old server serves on for so long after it is off the lists (${byDefault(DEFAULTS.preStop)})`,
  ),
  analysis: optionalPart(
    located(alertsShape),
    'alerts that are about the new servers: if one of them fires, the release is rolled back; none by default',
  ),
  bad: optionalPart(defect, 'what is wrong with the new version; nothing by default'),
});

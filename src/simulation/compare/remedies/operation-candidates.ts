/** Candidates that apply to a service of any kind: its limits, the maintenance of its machines, its backups, and the repair of faults. */

import { parseDuration } from '../../../core/units/parse-duration.ts';
import { nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../../engine/service-runtime/service.ts';
import { childrenOf, nodeAt, scalarsIn } from '../../../scenario/yaml/paths.ts';
import type { TreeNode } from '../../../scenario/yaml/tree.ts';
import { calledBy } from '../../written-calls.ts';
import {
  type ChangeSettings,
  DATA_LOSS,
  OUTAGES,
  type RemedyCandidate,
  type RemedyContext,
  roundTime,
  SATURATION,
  withKeys,
} from './candidate.ts';
import { sized } from './sizes.ts';

export function limitCandidates({ name, limits }: BaseSpec, context: RemedyContext): RemedyCandidate[] {
  const { rate, maxConnections } = limits ?? {};
  const path = `services.${name}`;
  return [
    rate && {
      ...sized('limit', { current: rate.perSecond, usual: 2 * rate.perSecond }, (limit) => ({
        name: `a rate limit of ${limit}/s for ${name}`,
        settings: withKeys(context, `${path}.rateLimit`, { rate: `${limit}/s` }),
      })),
      name: `twice the rate limit of ${name}`,
      against: ['rate limit'],
      promise: 0.9,
    },
    maxConnections !== undefined && {
      ...sized('limit', { current: maxConnections, usual: 2 * maxConnections }, (count) => ({
        name: `${count} connections to ${name}`,
        settings: [[`${path}.maxConnections`, String(count)]],
      })),
      name: `twice the connections to ${name}`,
      against: ['too many connections'],
      promise: 0.9,
    },
  ].flatMap((each) => each || []);
}

/** The drain of a service's only machine would wait forever, which would look like a gain. */
export function maintenanceCandidates(spec: BaseSpec, context: RemedyContext): RemedyCandidate[] {
  const own = new Set(nodesOf(spec));
  if (own.size < 2 || context.lostTo('maintenance') === 0) return [];
  return (context.scenario.maintenance ?? [])
    .filter(({ nodes }) => nodes.some((node) => own.has(node)))
    .map(({ name }) => ({
      name: `maintenance ${name} with one drained machine at a time`,
      settings: withKeys(context, `maintenance.${name}`, { order: 'leader-last', unavailable: 1 }),
      against: [...OUTAGES, ...SATURATION],
      promise: 0.9,
    }));
}

export const ERROR_ANALYSIS = '{errors: {expr: errors > 2%, window: 1min}}';

export function configChangeCandidates(spec: BaseSpec, { scenario, written }: RemedyContext): RemedyCandidate[] {
  const bad = scenario.configChanges?.filter((change) => change.target === spec.name && change.bad) ?? [];
  return bad.map(({ name }) => {
    const safeguards: ChangeSettings = [
      [`configChanges.${name}.stages`, '[{share: 10%, for: 5min}]'],
      [`configChanges.${name}.analysis`, ERROR_ANALYSIS],
    ];
    const settings = safeguards.filter(([path]) => written(path) === undefined);
    return {
      name: `a staged rollout of ${name} with automatic rollback`,
      settings,
      against: ['bad configuration'],
      relaxes: { defaults: Object.fromEntries(settings.map(([path]) => [path, 'none'])) },
      promise: 0.95,
    };
  });
}

export function backupCandidates({ name }: BaseSpec, context: RemedyContext): RemedyCandidate[] {
  const backups = context.scenario.backups?.filter(({ service }) => service === name) ?? [];
  return backups.flatMap(({ full, incremental = full, retention }) => [
    {
      name: `more frequent backups of ${name}`,
      settings: [[`backups.${name}.incremental`, roundTime(incremental / 4)]],
      against: [DATA_LOSS],
      promise: 0.8,
    },
    {
      name: `a longer retention of the backups of ${name}`,
      settings: [[`backups.${name}.retention`, roundTime(4 * retention)]],
      against: [DATA_LOSS],
      promise: 0.5,
    },
  ]);
}

/** A rule that takes busy machines for broken ones removes the capacity that they lack. A preset has its rules under one key. */
export function repairRuleCandidates(spec: BaseSpec, { scenario, written }: RemedyContext): RemedyCandidate[] {
  const own = new Set(nodesOf(spec));
  const rules = scenario.repair?.filter(({ nodes }) => nodes.some((node) => own.has(node))) ?? [];
  return rules.map(({ name }) => {
    const isOwnRule = written(`repair.${name}`) !== undefined;
    return {
      name: isOwnRule ? `no repair rule ${name}` : 'repairs by people only',
      settings: [isOwnRule ? [`repair.${name}`, 'none'] : ['repair', 'people']],
      against: [...OUTAGES, ...SATURATION, DATA_LOSS],
      at: [...calledBy(scenario, spec.name)],
      relaxes: { activity: { subject: name, action: 'futile repair' } },
      promise: 0.95,
    };
  });
}

/** A repair of random length is written as a distribution of one time, such as `{exponential: 1h}`. */
function fasterRepair(path: string, repair: TreeNode | undefined): RemedyCandidate['settings'] {
  const [time, ...others] = scalarsIn(repair);
  const parsed = time && others.length === 0 ? parseDuration(time.text) : undefined;
  if (!parsed?.ok) return undefined;
  const shorter = roundTime(parsed.value / 3);
  return [[path, repair?.type === 'map' ? `{${repair.entries[0].key.text}: ${shorter}}` : shorter]];
}

export interface RepairCandidate {
  readonly name: string;
  readonly settings: ChangeSettings;
  /** The `name` of the fault if it has one, and its keys, one of which is its kind. */
  readonly fault: string | undefined;
  readonly keys: readonly string[];
}

function doubledRepairers(path: string, concurrency: TreeNode | undefined): ChangeSettings | undefined {
  const repairers = Number(scalarsIn(concurrency)[0]?.text);
  return repairers > 0 ? [[path, String(2 * repairers)]] : undefined;
}

/** For each fault that recurs and is repaired. How long a scripted fault lasts is part of the question, and stays. */
export function repairCandidates({ written }: Pick<RemedyContext, 'written'>): RepairCandidate[] {
  const faults = written('faults');
  return (faults === undefined ? [] : childrenOf(faults)).flatMap(([segment, node]) => {
    if (node.type !== 'map') return [];
    const keys = node.entries.map(({ key }) => key.text);
    const fault = scalarsIn(nodeAt(node, ['name']))[0]?.text;
    const after = `after ${fault ?? `${keys[0]} (fault ${Number(segment) + 1})`}`;
    const candidate = (change: string, settings: ChangeSettings | undefined): RepairCandidate[] =>
      settings === undefined ? [] : [{ name: `${change} ${after}`, settings, fault, keys }];
    const faster = fasterRepair(`faults.${segment}.repair`, nodeAt(node, ['repair']));
    const doubled = doubledRepairers(`faults.${segment}.repairConcurrency`, nodeAt(node, ['repairConcurrency']));
    return [
      ...candidate('a repair in a third of the time', faster),
      ...candidate('twice as many repairs at once', doubled),
    ];
  });
}

/** The options of `fivenines hunt` that narrow the search: faults, cluster sizes, transports and properties. */

import { nameHint } from '../core/nearest-name.ts';
import type { Range } from '../core/parameters.ts';
import { faultKinds } from '../engine/faults/registry.ts';
import { CRASHES } from '../engine/service-runtime/programs.ts';
import { propertyNames } from '../engine/verify/invariants.ts';
import { HANG } from '../host/campaigns/hunt/hunt-threads.ts';
import type { ArgumentsOf } from '../host/commands/parts/options.ts';
import { last, wholeNumber } from '../host/commands/parts/options.ts';
import { UsageError } from '../host/process/usage-error.ts';
import type { HuntSpace } from '../search/hunt/hunt-space.ts';
import { buildPlan } from '../search/hunt/plan-source.ts';
import { lastingFaultOf, type Restrictions } from '../search/hunt/restrictions.ts';
import { EXCEPTION } from '../search/hunt/run-plan.ts';
import { MESSAGE_STORM } from '../simulation/event-limit.ts';

type Text = string | string[] | undefined;

export type RestrictionArguments = ArgumentsOf<typeof RESTRICTION_OPTIONS>;

const VOTERS_MAX = 15;
const SPARES_MAX = 1000;
const TRANSPORTS = ['stream', 'datagram'] as const;

export const RESTRICTION_OPTIONS = {
  faults: { string: true, describe: 'Inject only these kinds of faults, such as crash,partition, or none [all]' },
  'exclude-faults': { string: true, describe: 'Do not inject these kinds of faults' },
  voters: { string: true, describe: `Initial number of voters, such as 3 or 3..5; at most ${VOTERS_MAX} [1..7]` },
  spares: {
    string: true,
    describe: 'Maximum number of spare replicas, which start outside the membership and can be added to it',
  },
  transport: { string: true, describe: 'Transport between replicas: stream or datagram [both]' },
  'admin-operations': {
    boolean: true,
    describe: 'Include membership changes and leadership transfers (--no-admin-operations leaves them out) [true]',
  },
  properties: { string: true, describe: 'Check only these properties, such as linearizability,liveness [all]' },
  ignore: { string: true, describe: 'Do not check these properties' },
} as const;

/** A clock fault that is asked for by name should show: as much drift as the fault allows, in parts per million. */
const ASKED_DRIFT = 100_000;

/** Empty without any of the options, so that the journal of an unrestricted hunt keeps its key. Load plug-ins first. */
export function readRestrictions(args: RestrictionArguments): Pick<HuntSpace, 'restrictions' | 'driftBound'> {
  const kinds = [...faultKinds.keys()].filter((kind) => kind !== 'heal');
  const named = last(args.faults) === 'none' ? [] : names('faults', args.faults, kinds);
  const excluded = names('exclude-faults', args.excludeFaults, kinds);
  const [transport, other] = names('transport', args.transport, TRANSPORTS) ?? [];
  const given = Object.entries({
    faults: (named ?? excluded) && (named ?? kinds).filter((kind) => !excluded?.includes(kind)),
    voters: readVoters(last(args.voters)),
    spares: wholeNumber('spares', last(args.spares), 0, SPARES_MAX),
    transport: other === undefined ? transport : undefined,
    adminOperations: args.adminOperations === false ? false : undefined,
    ignored: readIgnored(args),
  } satisfies Restrictions).filter(([, value]) => value !== undefined);
  return {
    ...(given.length > 0 && { restrictions: Object.fromEntries(given) }),
    ...(named?.some((kind) => faultKinds.get(kind)?.strains?.what === 'clock') && { driftBound: ASKED_DRIFT }),
  };
}

/** A list with commas, which may be given several times. */
export const splitNames = (text: Text): string[] | undefined =>
  text === undefined
    ? undefined
    : [text]
        .flat()
        .join(',')
        .split(',')
        .map((name) => name.trim());

/** The result is in the order of `known`. */
function names<T extends string>(option: string, text: Text, known: readonly T[]): T[] | undefined {
  const given = splitNames(text);
  if (given === undefined) return undefined;
  const unknown = given.find((name) => !known.includes(name as T));
  if (unknown === undefined) return known.filter((name) => given.includes(name));
  throw new UsageError(`--${option}: unknown name "${unknown}": ${nameHint(unknown, known, 'it takes any of')}`);
}

function readVoters(text: string | undefined): Range | undefined {
  if (text === undefined) return undefined;
  const [, from, to = from] = /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? [];
  const min = Number(from);
  const max = Number(to);
  if (min >= 1 && min <= max && max <= VOTERS_MAX) return { min, max };
  throw new UsageError(`--voters takes a number or a range from 1 to ${VOTERS_MAX}, such as 3 or 3..5, not "${text}"`);
}

/** A run cannot go on after these, so nothing else would be checked in it. */
const ALWAYS_REPORTED = [EXCEPTION, MESSAGE_STORM, HANG];

function readIgnored(args: RestrictionArguments): string[] | undefined {
  const crash = splitNames(args.ignore)?.find((name) => CRASHES.includes(name));
  if (crash !== undefined)
    throw new UsageError(
      `--ignore: ${crash} would hide every such crash. To pass over one, add a part of its message to its service, as in knownCrashes: ['log is locked']`,
    );
  const optional = propertyNames();
  const wanted = names('properties', args.properties, [...optional, ...ALWAYS_REPORTED]);
  const ignored = names('ignore', args.ignore, [...optional, ...ALWAYS_REPORTED]);
  if (wanted === undefined && ignored === undefined) return undefined;
  const fatal = ignored?.find((name) => ALWAYS_REPORTED.includes(name));
  if (fatal !== undefined) throw new UsageError(`--ignore: ${fatal} ends a run, so it is always reported`);
  const both = ignored?.find((name) => wanted?.includes(name));
  if (both !== undefined) throw new UsageError(`${both} is in both --properties and --ignore: remove it from one`);
  return optional.filter((name) => ignored?.includes(name) || wanted?.includes(name) === false);
}

/** Plans that are drawn to see which kinds of faults occur. */
const SAMPLE = 300;

/**
 * Throws a UsageError if no run fits the restrictions, or if none has any of the faults in `--faults`: such a hunt would pass
 * without testing what was asked for. Returns a warning if only some of these faults are missing.
 */
export function checkRestrictions(space: HuntSpace, args: RestrictionArguments): string | undefined {
  if (space.restrictions === undefined) return undefined;
  const wanted = args.faults === undefined ? [] : (space.restrictions.faults ?? []);
  const missing = new Set(wanted);
  try {
    for (let seed = 0; seed === 0 || (missing.size > 0 && seed < SAMPLE); seed++) {
      const plan = buildPlan(space, { seed });
      for (const { kind } of plan.faults) missing.delete(kind);
      missing.delete(lastingFaultOf(plan) ?? '');
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new UsageError(`${error.message}; change --voters, --spares or --transport`);
  }
  if (missing.size === 0) return undefined;
  const needsBeyond = !space.beyond && [...missing].some((kind) => faultKinds.get(kind)?.losesData);
  const hint = needsBeyond ? '; faults that lose data need --beyond' : '';
  const problem = `--faults: none of ${SAMPLE} generated runs of ${space.protocol} has ${[...missing].join(' or ')}${hint}`;
  if (missing.size === wanted.length) throw new UsageError(problem);
  return problem;
}

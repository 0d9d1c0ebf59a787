/** What the campaigns against a mutant came to. */
import { MESSAGE_STORM } from '../../src/simulation/event-limit.ts';
import type { CampaignResult, FirstFinding } from './hunt-mutant.ts';
import type { Mutant } from './mutant.ts';

export interface Judged {
  readonly mutant: Mutant;
  readonly campaigns: number;
  /** Campaigns that found it. */
  readonly found: number;
  /** Medians over the campaigns; Infinity where half of them found nothing. */
  readonly runs: number;
  readonly seconds: number;
  /** Of the smallest counterexample of a campaign that shrank what it found; NaN if none did. */
  readonly decisions: number;
  /** The properties that were named, the most frequent first. */
  readonly properties: readonly string[];
  /** Most campaigns found it and named one of the mutant's properties. */
  readonly pass: boolean;
}

export function judge(mutant: Mutant, results: readonly CampaignResult[]): Judged {
  const found = results.flatMap((result) => result.found ?? []);
  const of = (value: (finding: FirstFinding) => number): number =>
    median(results.map((result) => (result.found === undefined ? Number.POSITIVE_INFINITY : value(result.found))));
  const named = found.map(({ property }) => property);
  const properties = [...new Set(named)].sort((a, b) => count(named, b) - count(named, a));
  return {
    mutant,
    campaigns: results.length,
    found: found.length,
    runs: of(({ runs }) => runs),
    seconds: of(({ seconds }) => seconds),
    decisions: median(found.flatMap(({ decisions }) => decisions ?? [])),
    properties,
    pass: 2 * named.filter((property) => isExpected(mutant, property)).length > results.length,
  };
}

/** By property: the checks that report the same mistake before it has that effect. */
const EARLIER_SIGNS: Readonly<Record<string, readonly string[]>> = {
  // A storm keeps a run from reaching its liveness bound.
  liveness: [MESSAGE_STORM, 'hinted-handoff', 'swim-rules', 'lease-gap', 'lease-takeover'],
  linearizability: ['lease-reads', 'replica-reads'],
  'acknowledged-writes-kept': ['write-quorum', 'quorum-reads', 'acknowledged-copies'],
  'update-propagation': ['acknowledged-copies'],
  'mutual-exclusion': ['lease-gap'],
  'dependency-agreement': ['instance-ballots'],
  fencing: ['lease-gap'],
};

/** It names the record that a restart would lose, which can have any effect later. */
const AT_THE_CAUSE = 'durable-promises';

const isExpected = ({ properties }: Mutant, property: string): boolean =>
  property === AT_THE_CAUSE ||
  properties.includes(property) ||
  properties.some((each) => EARLIER_SIGNS[each]?.includes(property));

/** The lower one of the two in the middle; NaN of nothing. */
function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted.length === 0 ? Number.NaN : sorted[Math.floor((sorted.length - 1) / 2)];
}

const count = (list: readonly string[], value: string): number => list.filter((each) => each === value).length;

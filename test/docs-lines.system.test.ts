/** The lines to copy in the tables of the basic pages are valid where their page says to write them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { parseScenario } from '../src/scenario/parse-scenario.ts';
import { PROJECT } from './cli/fivenines.ts';

/** The code spans in a page's tables that look like YAML of this form. */
const linesOf = (page: string, form: RegExp): string[] =>
  readFileSync(join(PROJECT, `docs/${page}.md`), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('| '))
    .flatMap((row) => [...row.matchAll(/`([^`]+)`/g)].map(([, code]) => code))
    .filter((code) => form.test(code));

function problemsOf(scenario: object): string[] {
  const parsed = parseScenario({
    name: 'a.yaml',
    text: stringify({ name: 'a', duration: '1h', ...scenario }),
    sha256: '',
  });
  return parsed.ok ? [] : parsed.problems.map(({ message }) => message);
}

const USERS = { target: 'web', arrivals: { poisson: '10/s' } };
const WEB = { kind: 'pool', instances: 4, serviceTime: '10ms' };
const KEY_AND_VALUE = /^\w+: /;

describe('docs/faults.md', () => {
  it.each(linesOf('faults', /^\{/))('%s', (line) => {
    const zones = { a: { racks: { r1: { nodes: 3 } } }, b: { nodes: 2 } };
    const store = { kind: 'replicated-store', consensus: 'raft' };
    const clients = { probes: { kind: 'probe', target: 'store' } };
    expect(problemsOf({ topology: { zones }, services: { store }, clients, faults: [parse(line)] })).toEqual([]);
  });
});

describe('docs/load-balancing.md', () => {
  it.each(linesOf('load-balancing', KEY_AND_VALUE))('%s', (line) => {
    const { topology, keys, users, ...pool } = parse(line);
    const web = { ...WEB, healthChecks: {}, ...pool };
    expect(problemsOf({ topology, services: { web, db: WEB }, clients: { users: { ...USERS, keys, users } } })).toEqual(
      [],
    );
  });
});

describe('docs/autoscaling.md', () => {
  it.each(linesOf('autoscaling', KEY_AND_VALUE))('%s', (line) => {
    const web = { ...WEB, autoscaler: 'horizontal', scaling: { max: 10 }, ...parse(line) };
    expect(problemsOf({ services: { web, registry: WEB }, clients: { users: USERS } })).toEqual([]);
  });
});

describe('docs/clients.md', () => {
  it.each(linesOf('clients', KEY_AND_VALUE))('%s', (line) => {
    const own = parse(line);
    const isOwnLoad = ['concurrency', 'think', 'kind', 'every'].some((key) => key in own);
    const load = 'think' in own ? { concurrency: 1 } : 'every' in own ? { kind: 'probe' } : {};
    const users = { ...(isOwnLoad ? { target: 'web', ...load } : USERS), ...own };
    expect(problemsOf({ topology: { zones: ['a'] }, services: { web: WEB }, clients: { users } })).toEqual([]);
  });
});

describe('docs/scenarios.md', () => {
  it.each(linesOf('scenarios', / [<>=]= /))('%s', (line) => {
    const clients = { users: USERS, probes: { kind: 'probe', target: 'web' } };
    expect(problemsOf({ services: { web: WEB }, clients, expect: [line] })).toEqual([]);
  });
});

describe('docs/systems.md', () => {
  it.each(linesOf('systems', /^cross-/))('%s', (line) => {
    const topology = { regions: { us: { zones: ['a', 'b'] }, eu: { zones: ['c'] } }, links: parse(line) };
    expect(problemsOf({ topology, services: { web: WEB }, clients: { users: USERS } })).toEqual([]);
  });
});

describe('docs/consensus.md', () => {
  it.each(linesOf('consensus', /^(?!consensus|phase)\w+: /))('%s', (line) => {
    const store = { kind: 'replicated-store', consensus: 'raft', options: parse(line) };
    const clients = { probes: { kind: 'probe', target: 'store' } };
    expect(problemsOf({ topology: { nodes: 3 }, services: { store }, clients })).toEqual([]);
  });
});

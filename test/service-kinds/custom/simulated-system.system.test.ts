/** A system with a leader in a simulation: its clients, its options, and what the playground shows of it. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { registerSystem } from '../../../src/service-kinds/custom/register-system.ts';
import { StateFields } from '../../../src/service-kinds/custom/state-fields.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

/** Node 2 leads, once it has waited for `warmUp` after its start. Followers answer reads, so a redrawn operation would hide refusals. */
const fixedLeader = (name: string, redirect: number | undefined): SystemDefinition<{ leads: boolean }> => ({
  name,
  nodes: { node: 3 },
  options: { warmUp: { type: 'duration', doc: 'the time until the leader serves', default: 1000 } },
  operations: ['read', 'write'],
  isLeader: ({ leads }) => leads,
  create(env, { options }) {
    const state = { leads: false };
    return {
      state,
      *start() {
        yield* env.sleep(options.warmUp as number);
        env.setTimer('lead', 0);
      },
      timeout: (timer) => Object.assign(state, { leads: timer === 'lead' && env.self === 2 }),
      *request(operation, call) {
        if (operation === 'write' && !state.leads) return env.refuse(call, redirect);
        yield* env.persist(call);
        env.reply(call);
      },
    };
  },
});
registerSystem(fixedLeader('naming-leader', 2));
registerSystem(fixedLeader('silent-leader', undefined));

function run(service: string, faults = '[]') {
  const text = `name: r
duration: 20s
warmup: 1s
topology: {nodes: 3}
services: {s: {${service}}}
clients: {c: {target: s, arrivals: {poisson: 20/s}, timeout: 1s, retry: {attempts: 1}}}
faults: ${faults}`;
  const parsed = parseScenario({ name: 'r', text, sha256: '' });
  if (!parsed.ok) throw new Error('the scenario is not valid');
  return runScenario(parsed.scenario, 1)!;
}

describe.each(['naming-leader', 'silent-leader'])('the clients of %s', (kind) => {
  it('find the leader', () => expect(run(`kind: ${kind}`).availability.requests).toBe(1));

  it('lose their writes while no node leads, however often they try', () => {
    const { requests } = run(`kind: ${kind}, warmUp: 1h`).availability;
    expect(requests).toBeGreaterThan(0.4);
    expect(requests).toBeLessThan(0.6);
  });

  it('blame the downtime of the leader, and return to it', () => {
    const { availability, lostRequests = [] } = run(`kind: ${kind}`, '[{crash: leader of s, at: 5s, for: 4s}]');
    expect(availability.requests).toBeGreaterThan(0.75);
    expect(lostRequests.length).toBeGreaterThan(0);
    for (const lost of lostRequests) expect(JSON.stringify(lost)).toMatch(/replica down.*crash|crash.*replica down/);
  });
});

it('shows the fields of a state, and marks those of its last change', () => {
  const fields = new StateFields();
  fields.of({ term: 1, log: [1, 2, 3, 4] });
  const changed = fields.of({ term: 1, log: [1, 2, 3, 4, 5] });
  expect(changed).toEqual([
    { name: 'term', text: '1', hasChanged: false },
    { name: 'log', text: '5 items, last 5', hasChanged: true },
  ]);
  expect(fields.of({ term: 1, log: [1, 2, 3, 4, 5] })).toBe(changed);
});

/** Steps and records change no result, and the rows add up to it. */
import { isDeepStrictEqual } from 'node:util';
import { toSeconds } from '../../../src/core/time.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { type StepRows, startRun } from '../../../src/simulation/records/start-run.ts';
import type { JobRow, RequestRow } from '../../../src/simulation/records/tables.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { type Finding, unless } from './finding.ts';

/** As shares of the duration. Some steps end on whole seconds, at which a run reads its servers. */
const STEPS = [1 / 90, 0.0000123, 0.07, 1 / 9];

const same = (property: string, ofRows: unknown, reported: unknown): Finding[] =>
  unless(
    isDeepStrictEqual(ofRows, reported),
    property,
    () => `rows ${JSON.stringify(ofRows)}, result ${JSON.stringify(reported)}`,
  );

export function rowsGiveMetrics(scenario: Scenario, seed: number): Finding[] {
  const run = startRun(scenario, seed);
  const steps: StepRows[] = [];
  while (!run.isOver) steps.push(run.advance(STEPS[steps.length % STEPS.length] * toSeconds(scenario.duration)));
  const result = run.finish();
  const whole = runScenario(scenario, seed, { skip: false }) as RunResult;
  const changed = (Object.keys(whole) as (keyof RunResult)[]).filter(
    (key) => !isDeepStrictEqual(whole[key], result[key]),
  );
  const requests = steps.flatMap((step) => step.requests);
  const failovers = steps
    .flatMap((step) => step.failovers)
    .map(({ start, seconds, service, cause }) => `${start} ${seconds} ${service} ${cause}`);
  const reported = result.failovers.map(
    ({ startSeconds, seconds, service, cause }) => `${startSeconds} ${seconds} ${service} ${cause}`,
  );
  return [
    ...unless(changed.length === 0, 'steps do not change the result', () => changed.join(', ')),
    ...same('the rows have every failover', failovers.sort(), reported.sort()),
    ...giveRequests(requests, result),
    ...nameServers(requests, scenario),
    ...giveJobs(
      steps.flatMap((step) => step.jobs),
      result,
    ),
  ];
}

function giveRequests(rows: readonly RequestRow[], { availability, latency }: RunResult): Finding[] {
  const counted = rows.some(({ probe }) => !probe) ? rows.filter(({ probe }) => !probe) : rows;
  const count = (outcome: string): number => counted.filter((row) => row.outcome === outcome).length;
  const counts = { attempted: counted.length, ok: count('ok'), failed: count('failed'), unknown: count('unknown') };
  const answers = rows.filter(({ outcome }) => outcome === 'ok');
  const latencies = [...new Set(answers.map(({ client, operation }) => `${client}.${operation}`))].flatMap((name) => {
    const times = answers
      .filter(({ client, operation }) => `${client}.${operation}` === name)
      .map(({ seconds = 0 }) => seconds);
    const { count, sum, max } = latency[name];
    const ofRows = [
      times.length,
      times.reduce((a, b) => Math.max(a, b)),
      Math.round(1e6 * times.reduce((a, b) => a + b)),
    ];
    return same('the rows have every latency', ofRows, [count, max, Math.round(1e6 * sum)]);
  });
  return [...same('the rows have every request', counts, availability.counts), ...latencies];
}

/** An external service has no machines. */
function nameServers(rows: readonly RequestRow[], { clients, services, topology }: Scenario): Finding[] {
  const clientMachines = new Set(topology.nodes.filter(({ role }) => role === 'client').map(({ name }) => name));
  const isSimulated = new Set(
    clients
      .filter(({ target }) => services.some(({ name, kind }) => name === target && kind !== 'external'))
      .map(({ name }) => name),
  );
  const wrong = rows.find(
    ({ client, outcome, server }) =>
      clientMachines.has(server ?? '') || (outcome === 'ok' && isSimulated.has(client) && server === undefined),
  );
  return unless(wrong === undefined, 'an answered request names its server', () => JSON.stringify(wrong));
}

function giveJobs(rows: readonly JobRow[], { batches = {} }: RunResult): Finding[] {
  return Object.entries(batches).flatMap(([service, { submitted, finished, failed }]) => {
    const own = rows.filter((row) => row.service === service);
    const count = (outcome: string): number => own.filter((row) => row.outcome === outcome).length;
    return same(
      'the rows have every job',
      [own.length, count('finished'), count('failed')],
      [submitted, finished, failed],
    );
  });
}

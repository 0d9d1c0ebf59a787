/** The cases of `npm run bench -- speed` that have a model: ours and its peers simulate the same one. Speeds are not looked at. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { erlangC } from '../../../bench/validation/checks/mmc.ts';

const RUNNER = fileURLToPath(new URL('../../../bench/speed/run-case.mjs', import.meta.url));

interface Measurement {
  readonly seconds: number;
  readonly events: number;
  readonly requests?: number;
  readonly sojourn?: number;
  readonly fingerprint?: string;
}

async function measure(name: string, parameters: object): Promise<Measurement> {
  const { run } = await import(new URL(`../../../bench/speed/cases/${name}.mjs`, import.meta.url).href);
  const measurement: Measurement = await run(parameters);
  expect(measurement.seconds).toBeGreaterThan(0);
  return measurement;
}

/** Starts the case as the benchmark does. */
function measureInNewProcess(name: string, parameters: object): Measurement {
  const json = JSON.stringify({ warm: false, repeats: 1, ...parameters });
  const { status, stdout, stderr } = spawnSync(process.execPath, [RUNNER, name, json], { encoding: 'utf8' });
  expect(stderr).toBe('');
  expect(status).toBe(0);
  const [measurement]: readonly Measurement[] = JSON.parse(stdout);
  expect(measurement.seconds).toBeGreaterThan(0);
  return measurement;
}

/** In service times: 1/(1 − 0.8), Erlang C, and the supermarket model at 0.9; what a run as short as this allows. */
describe.each([
  [1, 1, 0.8, 5, 0.1],
  [1, 10, 0.8, 1 + erlangC(10, 0.8) / (10 * (1 - 0.8)), 0.04],
  [100, 1, 0.9, 2.614, 0.06],
])('%i servers of %i cores at %f', (servers, cores, load, sojourn, tolerance) => {
  it.each(['fivenines', 'simjs'])('are the same model in %s', async (subject) => {
    const { events, ...measured } = await measure('pool', { subject, servers, cores, load, requests: 60_000 });
    expect(Math.abs((measured.sojourn ?? 0) / sojourn - 1)).toBeLessThan(tolerance);
    expect(Math.abs((measured.requests ?? 0) / 60_000 - 1)).toBeLessThan(0.02);
    expect(events).toBeGreaterThanOrEqual(2 * (measured.requests ?? 0));
  });
});

describe('the costs of recording', () => {
  it('are counted by the event and by the latency', async () => {
    expect((await measure('recording', { subject: 'record', count: 100_000 })).events).toBe(100_000);
    expect((await measure('recording', { subject: 'event', count: 2000 })).events).toBeGreaterThan(4 * 1900);
  });
});

it('the ten services make about five calls for each request', async () => {
  const { events, requests = 0 } = await measure('tiers', { duration: 1 });
  expect(events / requests).toBeGreaterThan(12);
});

describe('a hunt', () => {
  it('finds its scenario', () => {
    expect(measureInNewProcess('hunt', { protocol: 'raft', jobs: 1, runs: 1 })).toMatchObject({ runs: 1 });
  });
});

describe('the histories of the isolation benchmark', () => {
  it.each([
    [{ kind: 'list-append', format: 'edn', model: 'strict-serializable', isSpoilt: true }, 'violated'],
    [{ kind: 'rw-register', format: 'json', model: 'snapshot-isolation', clients: 100 }, 'holds'],
  ])('%j get their verdict', async (parameters, verdict) => {
    expect(await measure('isolation', { ...parameters, count: 2000 })).toMatchObject({ verdict });
  });
});

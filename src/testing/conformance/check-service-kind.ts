/** Conformance tests for kinds of services: short runs of a few servers with a client, with and without faults. */

import fc from 'fast-check';
import type { ParameterValues } from '../../core/parameters.ts';
import { SECOND } from '../../core/time.ts';
import type { OperationObservation } from '../../engine/kernel/observation.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { printParameters } from '../../scenario/print/print-algorithm.ts';
import { inBrackets, mapping } from '../../scenario/print/yaml-layout.ts';
import type { ServiceKindDefinition } from '../../service-kinds/custom/definition.ts';
import { isRegistered, withServiceKind } from '../../service-kinds/custom/register-service-kind.ts';
import { buildChecked } from '../../simulation/run/build-run.ts';
import { optionValues } from './option-values.ts';
import type { ConformanceOptions } from './run-conformance-tests.ts';
import { demand, runConformanceTests } from './run-conformance-tests.ts';
import { declaredFaults, type FaultyCluster, faultyClusters, healthyClusters } from './service-faults.ts';

/** Each case is a whole run, or two. */
const RUNS = 10;
const SECONDS = 30;
/** Faults end within 10 s, and only requests from this second on show whether the service has recovered. */
const JUDGED_FROM = 25;

export interface ServiceKindOptions extends ConformanceOptions {
  /** The targets of the service's `calls`. Each is an external service that always answers. Default: one, named `dependency`. */
  readonly calls?: readonly string[];
}

interface DrawnCase extends FaultyCluster {
  readonly options: ParameterValues;
  readonly calls: readonly string[];
}

/**
 * Checks a kind of service. Throws an Error that names the failed test and shows a small case. Each test tries 10 cases, or `numRuns`,
 * for each fault in `hunt.faults` (default: the faults of a hunt).
 * One client sends two requests a second, with a timeout of 2 s.
 *
 * - `answers`: without faults, every request gets an answer or an error, and some succeed;
 * - `recovery`: the same holds 15 s after the faults have ended;
 * - `invariants`: no invariant is violated in such runs;
 * - `repeatability`: the same seed gives the same run, which fails if servers keep state outside themselves.
 *
 * @example
 * it('conforms', () => checkServiceKind(rateLimiter, { options: { rate: [5, 100] } }));
 */
export function checkServiceKind(definition: ServiceKindDefinition, options: ServiceKindOptions = {}): void {
  const { name } = definition;
  const { calls = ['dependency'] } = options;
  const values = optionValues(definition.options ?? {}, options.options).filter(
    (each) => definition.check?.(each) === undefined,
  );
  const cases = (clusters: fc.Arbitrary<FaultyCluster>): fc.Arbitrary<DrawnCase> =>
    fc.tuple(clusters, values).map(([cluster, chosen]) => ({ ...cluster, options: chosen, calls }));
  const answers = fc.property(cases(healthyClusters), (drawn) => demandAnswers(simulate(definition, drawn).requests));
  const testsOf = (faulty: fc.Arbitrary<DrawnCase>) => ({
    recovery: fc.property(faulty, (drawn) =>
      demandAnswers(simulate(definition, drawn).requests.filter(({ invokedAt }) => invokedAt >= JUDGED_FROM * SECOND)),
    ),
    invariants: fc.property(faulty, (drawn) => {
      const [violation] = simulate(definition, drawn).violations;
      demand(violation === undefined, `${violation?.property} is violated: ${violation?.detail}`);
    }),
    repeatability: fc.property(faulty, (drawn) => {
      const [once, again] = [1, 2].map(() => simulate(definition, drawn).digest);
      demand(once === again, 'a second run with the same seed was different');
    }),
  });
  const clusters = [healthyClusters, ...declaredFaults(definition).map((kind) => faultyClusters(definition, kind))];
  const run = (): void => {
    for (const tests of [{ answers }, ...clusters.map(cases).map(testsOf)])
      runConformanceTests(name, tests, { numRuns: RUNS, ...options });
  };
  if (isRegistered(definition)) run();
  else withServiceKind(definition, run);
}

function demandAnswers(requests: readonly OperationObservation[]): void {
  const lost = requests.find(({ type }) => type === 'info');
  demand(lost === undefined, `the request at ${(lost?.invokedAt ?? 0) / SECOND} s got no answer`);
  demand(
    requests.some(({ type }) => type === 'ok'),
    'no request succeeded',
  );
}

function simulate(
  { name, options: declared = {} }: ServiceKindDefinition,
  { options, servers, faults, calls }: DrawnCase,
) {
  const keys = inBrackets(
    mapping(
      ['kind', name],
      ['calls', JSON.stringify(calls.map((target) => ({ target })))],
      ...printParameters(declared, options),
    ),
  );
  const dependencies = [...new Set(calls)].map((target) => `${JSON.stringify(target)}: {kind: external, latency: 1ms}`);
  const text = `
name: conformance
duration: ${SECONDS}s
warmup: 0s
topology: {nodes: ${servers}}
services: {${[`tested: ${keys}`, ...dependencies].join(', ')}}
clients: {users: {target: tested, arrivals: {constant: 2/s}, timeout: 2s, retry: {attempts: 1}}}
faults: [${faults.join(', ')}]`;
  const parsed = parseScenario({ name: 'conformance', text, sha256: '' });
  demand(parsed.ok, parsed.ok ? '' : parsed.problems.map(({ message }) => message).join('; '));
  const requests: OperationObservation[] = [];
  const { simulation, check } = buildChecked(parsed.scenario, 1, (trace) =>
    trace.subscribe('operation', (operation) => operation.type !== 'invoke' && requests.push(operation)),
  );
  simulation.kernel.run(simulation.end);
  const digest = `${simulation.kernel.fingerprint} ${requests.map(({ type }) => type)}`;
  return { requests, digest, violations: check.finish(simulation.end) };
}

/** Conformance tests for kinds of services: short runs of a few servers with a client, with and without faults. */

import fc from 'fast-check';
import type { ParameterValues } from '../../core/parameters.ts';
import { SECOND } from '../../core/time.ts';
import type { OperationObservation } from '../../kernel/observation.ts';
import type { ServiceKindDefinition } from '../../kinds/custom/definition.ts';
import { isRegistered, withServiceKind } from '../../kinds/custom/register-service-kind.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { printParameters } from '../../scenario/print/print-algorithm.ts';
import { inBrackets, mapping } from '../../scenario/print/yaml-layout.ts';
import { buildChecked } from '../../simulation/run-scenario.ts';
import { optionValues } from './option-values.ts';
import type { ConformanceOptions } from './run-conformance-tests.ts';
import { demand, runConformanceTests } from './run-conformance-tests.ts';

/** Each case is a whole run, or two. */
const RUNS = 10;
const SECONDS = 30;
/** Faults end before this time, and only later requests show whether the service has recovered. */
const HEALED_AT = 10;
const JUDGED_FROM = 25;
const DEFAULT_FAULTS = ['crash', 'pause', 'isolate'];

interface DrawnCase {
  readonly options: ParameterValues;
  readonly servers: number;
  readonly faults: readonly { readonly kind: string; readonly server: number; readonly at: number }[];
}

/**
 * Checks a kind of service. Throws an Error that names the failed test and shows a small case. Each test tries 10 cases
 * unless `numRuns` asks for more. One client sends two requests a second, with a timeout of 2 s.
 *
 * - `answers`: without faults, every request gets an answer or an error, and some succeed;
 * - `recovery`: the same holds 15 s after servers have crashed, paused or been cut off, as far as `hunt.faults` allows that;
 * - `invariants`: no invariant is violated in such runs;
 * - `repeatability`: the same seed gives the same run, which fails if servers keep state outside themselves.
 *
 * @example
 * it('conforms', () => checkServiceKind(rateLimiter, { options: { rate: [5, 100] } }));
 */
export function checkServiceKind(definition: ServiceKindDefinition, options: ConformanceOptions = {}): void {
  const { name, hunt } = definition;
  const kinds = DEFAULT_FAULTS.filter((kind) => hunt?.faults?.includes(kind) ?? true);
  const fault = fc.record({
    kind: fc.constantFrom(...(kinds.length === 0 ? DEFAULT_FAULTS : kinds)),
    server: fc.nat(2),
    at: fc.integer({ min: 1, max: HEALED_AT - 2 }),
  });
  const values = optionValues(definition.options ?? {}, options.options).filter(
    (each) => definition.check?.(each) === undefined,
  );
  const cases = (faults: number): fc.Arbitrary<DrawnCase> =>
    fc.record({
      options: values,
      servers: fc.integer({ min: 1, max: 3 }),
      faults: fc.array(fault, { minLength: Math.min(1, faults), maxLength: faults }),
    });
  const faulty = cases(kinds.length === 0 ? 0 : 2);
  const tests = {
    answers: fc.property(cases(0), (drawn) => demandAnswers(simulate(definition, drawn).requests)),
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
  };
  const run = (): void => runConformanceTests(name, tests, { numRuns: RUNS, ...options });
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

function simulate({ name, options: declared = {} }: ServiceKindDefinition, { options, servers, faults }: DrawnCase) {
  const keys = inBrackets(mapping(['kind', name], ...printParameters(declared, options)));
  const injected = faults.map(({ kind, server, at }) => `{${kind}: n${1 + (server % servers)}, at: ${at}s, for: 2s}`);
  const text = `
name: conformance
duration: ${SECONDS}s
warmup: 0s
topology: {nodes: ${servers}}
services: {tested: ${keys}}
clients: {users: {target: tested, arrivals: {constant: 2/s}, timeout: 2s, retry: {attempts: 1}}}
faults: [${injected.join(', ')}]`;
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

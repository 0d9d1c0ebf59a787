/** Conformance tests for alerting rules, on generated service metrics as a monitoring system would see them. */
import * as fc from 'fast-check';
import { type AlertingRule, type MonitoredService, WHOLE_SERVICE } from '../../algorithms/alerting/alerting.ts';
import { detachedEnvironment } from '../../algorithms/inert-environment.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const MACHINES = 5;
const OBJECTIVE = 0.999;

const count = fc.double({ min: 0, max: 1e6, noNaN: true });
const share = fc.oneof(fc.double({ min: 0, max: 1, noNaN: true }), fc.constant(Number.NaN));
const services = fc
  .record({
    errors: share,
    requests: count,
    latency: fc.oneof(count, fc.constant(Number.NaN)),
    utilization: share,
    queue: count,
    silent: fc.subarray(Array.from({ length: MACHINES }, (_, machine) => machine)),
  })
  .map(({ silent, ...figures }): MonitoredService => {
    const answering = Array.from({ length: MACHINES }, (_, machine) => machine).filter((one) => !silent.includes(one));
    return {
      name: 'web',
      errors: () => figures.errors,
      requests: () => figures.requests,
      latency: () => figures.latency,
      utilization: () => figures.utilization,
      queue: () => figures.queue,
      ready: () => answering.length,
      silent: () => silent,
      answering: () => answering,
      nameOf: (machine) => `n${machine + 1}`,
    };
  });

/**
 * Checks an alerting rule. Throws an Error that names the failed test and shows a small case:
 *
 * - `window`: the rule has a look-back window for all option values;
 * - `elements`: it fires only for the service's machines or for the whole service, and once for each;
 * - `explanation`: it explains each alert in one line;
 * - `repeatability`: the same metrics give the same result.
 *
 * @example
 * it('conforms', () => checkAlertingRule(fewServers, { options: { fewServers: [1, 3] } }));
 */
export function checkAlertingRule(rule: AlertingRule, options: ConformanceOptions = {}): void {
  const values = optionValues(rule.options, options.options);
  runConformanceTests(
    rule.name,
    {
      window: fc.property(values, (chosen) => {
        const window = rule.window(chosen);
        demand(Number.isFinite(window) && window >= 0, `its window is ${window} µs`);
      }),
      elements: fc.property(values, services, (chosen, service) => {
        const elements = rule.create(chosen, OBJECTIVE, detachedEnvironment(rule)).holds(service);
        const known = [WHOLE_SERVICE, ...service.silent(), ...service.answering()];
        const stranger = elements.find((element) => !known.includes(element));
        demand(stranger === undefined, `it fires for ${stranger}, which is not a node of the service`);
        demand(new Set(elements).size === elements.length, 'it fires for the same element twice');
      }),
      explanation: fc.property(values, services, (chosen, service) => {
        const expression = rule.create(chosen, OBJECTIVE, detachedEnvironment(rule));
        for (const element of expression.holds(service)) {
          const text = expression.explain(service, element);
          demand(typeof text === 'string' && /^.+$/.test(text), `it explains itself by ${JSON.stringify(text)}`);
        }
      }),
      repeatability: fc.property(values, services, (chosen, service) => {
        const evaluate = (): string => rule.create(chosen, OBJECTIVE, detachedEnvironment(rule)).holds(service).join();
        const once = evaluate();
        const again = evaluate();
        demand(once === again, 'it gave a different result for the same input');
      }),
    },
    options,
  );
}

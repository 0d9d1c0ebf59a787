import { expect, it } from 'vitest';
import { type AlertingRule, WHOLE_SERVICE } from '../../../src/algorithms/alerting/alerting.ts';
import { alertingRules } from '../../../src/algorithms/alerting/registry.ts';
import { checkAlertingRule } from '../../../src/testing/conformance/check-alerting-rule.ts';

const VALUES = {
  expr: ['errors > 5%', 'up == 0', 'p99 > 100ms', 'queue >= 10', 'ready < 3'],
  burnRate: [1, 14.4],
  longWindow: [3_600_000_000],
};

it.each([...alertingRules.values()])('$name passes the conformance tests of alerting rules', (rule) =>
  checkAlertingRule(rule, { options: VALUES }),
);

it.each([
  [
    'fires for a machine that the service does not have',
    { holds: () => [7], explain: () => 'x' },
    /elements: it fires for 7/,
  ],
  ['explains nothing', { holds: () => [WHOLE_SERVICE], explain: () => '' }, /explanation: it explains itself by ""/],
])('one that %s is found out', (_, expression, message) => {
  const rule = { ...(alertingRules.get('expr') as AlertingRule), name: 'mine', create: () => expression };
  expect(() => checkAlertingRule(rule, { options: VALUES })).toThrow(message);
});

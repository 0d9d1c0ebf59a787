/** The registry of alerting rules, by the option that selects them. Plug-ins add theirs before a scenario is read. */

import { builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics } from '../metric-registry.ts';
import type { AlertingRule } from './alerting.ts';
import { burnRate } from './burn-rate.ts';
import { threshold } from './threshold.ts';

const rules = builtInsByName<AlertingRule>([threshold, burnRate]);

export const alertingRules: ReadonlyMap<string, AlertingRule> = rules;

/**
 * Registers `rule` under its name, which is one of its options. Throws if the name is taken or a required member is
 * missing.
 */
export const registerAlertingRule = (rule: AlertingRule): void =>
  addWithMetrics(rules, rule, {
    called: 'an alerting rule',
    needs: ['options', 'window(options)', 'reads(options)', 'create(options, objective)'],
  });

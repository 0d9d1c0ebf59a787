/** `alerts`: the alerting rules by name. `monitoring`: the system that evaluates them, and its objective. */

import { ALERT_OPTIONS, type AlertingRule } from '../../algorithms/alerting/alerting.ts';
import { alertPresets } from '../../algorithms/alerting/presets.ts';
import { alertingRules } from '../../algorithms/alerting/registry.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { MILLISECOND } from '../../core/time.ts';
import type { AlertSpec, MonitoringSpec } from '../../engine/service-runtime/monitoring/monitoring.ts';
import { definedValues, parameterFields, reportConflict } from '../decode/algorithm-shape.ts';
import { either } from '../decode/alternatives.ts';
import { mapOf } from '../decode/collections.ts';
import { positive, quantity } from '../decode/quantity.ts';
import { record, withDefault } from '../decode/record.ts';
import { choice } from '../decode/scalars.ts';
import { expectMap, type Shape } from '../decode/shape.ts';
import { nameMeant } from '../decode/usual-words.ts';
import { DEFAULTS } from '../defaults.ts';
import { messages } from '../messages.ts';
import { printParameters } from '../print/print-algorithm.ts';
import { type Mapping, mapping, type WrittenField } from '../print/yaml-layout.ts';
import type { Reporter } from '../problems/reporter.ts';
import { entryOf, type MapNode } from '../yaml/tree.ts';

/** With a shorter interval, monitoring would dominate the run. */
const interval = quantity('duration', { min: 100 * MILLISECOND });

export const monitoringShape = record('monitoring such as {scrapeInterval: 15s, objective: 99.9%}', {
  scrapeInterval: withDefault(
    interval,
    DEFAULTS.scrapeInterval,
    'the interval at which the metrics of services and nodes are scraped',
  ),
  delay: withDefault(quantity('duration'), DEFAULTS.now, 'the delay from a scrape until alerts can see its values'),
  evaluationInterval: withDefault(interval, DEFAULTS.evaluationInterval, 'the interval at which alerts are evaluated'),
  objective: withDefault(
    quantity('share', { max: 0.999_999_999_999 }),
    DEFAULTS.objective,
    'the service level objective for alerts: the share of requests that must succeed. The rest is the error budget, whose burn rate alerts can watch',
  ),
  period: withDefault(
    positive,
    DEFAULTS.objectivePeriod,
    'the period over which the objective and its error budget apply',
  ),
  significant: withDefault(
    quantity('share'),
    DEFAULTS.significant,
    'an incident that uses this share of the error budget is significant. Alerts are expected to fire only for such incidents, and their precision and recall are measured against those',
  ),
});

export interface AlertDraft {
  readonly rule: AlertingRule;
  /** The rule's own options, and those common to all alerts. */
  readonly options: ParameterValues;
  readonly common: ParameterValues;
}

const recordOf = (rule: AlertingRule) =>
  record(`an alert such as ${rule.example}`, { ...parameterFields(rule.options), ...parameterFields(ALERT_OPTIONS) });

/** Finds the rule that knows the most keys of an entry, including misspelt ones. */
const findRule = (map: MapNode, reporter: Reporter): AlertingRule | undefined => {
  const common = Object.keys(ALERT_OPTIONS);
  const names = [...alertingRules.keys()];
  const own = map.entries.map(({ key }) => key).filter(({ text }) => !common.includes(text));
  const known = (rule: AlertingRule): number =>
    own.filter(({ text }) =>
      nameMeant(
        text,
        Object.entries(rule.options).map(([name, { knownAs }]) => ({ name, knownAs })),
      ),
    ).length;
  const chosen = names.filter((name) => entryOf(map, name) !== undefined);
  if (chosen.length > 1)
    return reporter.report(entryOf(map, chosen[1])?.key ?? map, messages.onlyOneOf('rule', chosen[0]));
  const [best] = [...alertingRules.values()].sort((a, b) => known(b) - known(a));
  const rule = alertingRules.get(chosen[0]) ?? (known(best) > 0 ? best : undefined);
  if (rule === undefined) reporter.report(map.key ?? map, messages.alertWithoutRule(names));
  return rule;
};

const alertShape = (): Shape<AlertDraft> => {
  const what = 'an alert such as {expr: errors > 5%, for: 10min}';
  return {
    what,
    schema: (definitions) => ({ anyOf: [...alertingRules.values()].map((rule) => recordOf(rule).schema(definitions)) }),
    decode: (node, reporter) => {
      const map = expectMap(node, what, reporter);
      const rule = map && findRule(map, reporter);
      if (map === undefined || rule === undefined) return undefined;
      const before = reporter.problems.length;
      const values = recordOf(rule).decode(map, reporter);
      if (values === undefined) return undefined;
      const defined = Object.entries(definedValues(values));
      const options = Object.fromEntries(defined.filter(([name]) => name in rule.options));
      const common = Object.fromEntries(defined.filter(([name]) => name in ALERT_OPTIONS));
      const conflict = rule.check?.(options);
      if (conflict === undefined) return { rule, options, common };
      // An invalid option was replaced by its default, so a conflict with the others would be spurious.
      if (reporter.problems.length === before || conflict.option === rule.name)
        reportConflict(conflict, map, map, reporter);
      return undefined;
    },
  };
};

const preset = choice('set of alerts', [...alertPresets.keys()]);

/** Alerts by name. A name may also stand for a whole preset. */
export const alertsByName = mapOf(
  'alerts such as {failing: {expr: errors > 5%, for: 10min}}',
  either(preset, alertShape()),
);

export const alertsShape = either(preset, alertsByName);

const printAlert = ({ name, rule, options, ...common }: AlertSpec): WrittenField => {
  const known = alertingRules.get(rule);
  if (known === undefined) throw new RangeError(`there is no alerting rule ${rule}`);
  return [name, mapping(...printParameters(known.options, options), ...printParameters(ALERT_OPTIONS, { ...common }))];
};

/** Prints alerts. Sets of alerts are written out. */
export const printAlerts = ({ alerts }: Pick<MonitoringSpec, 'alerts'>): Mapping => mapping(...alerts.map(printAlert));

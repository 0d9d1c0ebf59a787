/** Prints alerts. Sets of alerts are written out. */
import { ALERT_OPTIONS } from '../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../algorithms/alerting/registry.ts';
import type { AlertSpec, MonitoringSpec } from '../../services/monitoring/monitoring.ts';
import { printParameters } from './print-algorithm.ts';
import { type Mapping, mapping, type WrittenField } from './yaml-layout.ts';

const printAlert = ({ name, rule, options, ...common }: AlertSpec): WrittenField => {
  const known = alertingRules.get(rule);
  if (known === undefined) throw new RangeError(`there is no alerting rule ${rule}`);
  return [name, mapping(...printParameters(known.options, options), ...printParameters(ALERT_OPTIONS, { ...common }))];
};

export const printAlerts = ({ alerts }: Pick<MonitoringSpec, 'alerts'>): Mapping => mapping(...alerts.map(printAlert));

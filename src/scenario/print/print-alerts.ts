/** The monitoring system and its alerts. Sets of alerts are written out. */
import { ALERT_OPTIONS } from '../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../algorithms/alerting/registry.ts';
import type { AlertSpec, MonitoringSpec } from '../../services/monitoring/monitoring.ts';
import { decodeDefault } from '../decode/record.ts';
import { monitoringShape } from '../format/alerts-shape.ts';
import { printParameters } from './print-algorithm.ts';
import { printQuantity } from './print-quantity.ts';
import { differing, type Mapping, mapping, type WrittenField } from './yaml-layout.ts';

const standard = decodeDefault(monitoringShape, '{}');
const duration = (value: number): string => printQuantity('duration', value);
const share = (value: number): string => printQuantity('share', value);

/** Empty if all settings have their defaults. */
export const printMonitoring = (spec: MonitoringSpec, objective?: number): Mapping => {
  const usual = standard().value;
  return mapping(
    ['scrapeInterval', differing(spec.scrapeInterval, usual.scrapeInterval, duration)],
    ['delay', differing(spec.delay, usual.delay, duration)],
    ['evaluationInterval', differing(spec.evaluationInterval, usual.evaluationInterval, duration)],
    ['objective', differing(spec.objective, objective ?? usual.objective, share)],
    ['period', differing(spec.period, usual.period, duration)],
    ['significant', differing(spec.significant, usual.significant, share)],
  );
};

const printAlert = ({ name, rule, options, ...common }: AlertSpec): WrittenField => {
  const known = alertingRules.get(rule);
  if (known === undefined) throw new RangeError(`there is no alerting rule ${rule}`);
  return [name, mapping(...printParameters(known.options, options), ...printParameters(ALERT_OPTIONS, { ...common }))];
};

export const printAlerts = ({ alerts }: Pick<MonitoringSpec, 'alerts'>): Mapping => mapping(...alerts.map(printAlert));

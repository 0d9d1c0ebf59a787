/**
 * Published sets of recommended alerts, by name. They are written in scenario syntax, so users can copy and change
 * them.
 */

export interface AlertPreset {
  readonly name: string;
  readonly summary: string;
  readonly source: string;
  /** The preset's expansion: a value for `alerts`. */
  readonly example: string;
}

const presets: readonly AlertPreset[] = [
  {
    name: 'sre-workbook',
    summary: 'three multi-window burn-rate alerts: two that page, and one that opens a ticket',
    source: 'Google, "The Site Reliability Workbook", 2018, table 5-8',
    example: `{burn-1h: {burnRate: 14.4, longWindow: 1h, shortWindow: 5min},
      burn-6h: {burnRate: 6, longWindow: 6h, shortWindow: 30min},
      burn-3d: {burnRate: 1, longWindow: 3d, shortWindow: 6h, severity: ticket}}`,
  },
  {
    name: 'prometheus',
    summary: 'two alerts: a node is down, and request latency is high',
    source: 'Prometheus 3, documentation of alerting rules: InstanceDown and APIHighRequestLatency',
    example: `{instance-down: {expr: up == 0, for: 5min},
      high-latency: {expr: p50 > 1s, for: 10min}}`,
  },
];

export const alertPresets: ReadonlyMap<string, AlertPreset> = new Map(presets.map((preset) => [preset.name, preset]));

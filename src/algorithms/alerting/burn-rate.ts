/**
 * Alerts on how fast the error budget of an objective is spent, over a long and a short window (Google, "The Site
 * Reliability Workbook", 2018, chapter 5, "Multiwindow, Multi-Burn-Rate Alerts"). At a burn rate of 1, the budget (1 −
 * objective of all requests) lasts exactly for the objective's period. The long window shows that the errors are
 * significant. The short one shows that they continue, and resolves the alert soon after they stop.
 */
import type { BuiltIn, ParameterValues } from '../../core/parameters.ts';
import { HOUR, type Micros } from '../../core/time.ts';
import { formatDecimal, formatShare } from '../../core/units/format-quantity.ts';
import { type AlertElement, type AlertingRule, WHOLE_SERVICE } from './alerting.ts';

/** The default short window, as a share of the long one. */
const SHORT_SHARE = 1 / 12;

const WHOLE: readonly AlertElement[] = [WHOLE_SERVICE];
const NONE: readonly AlertElement[] = [];

const windowsOf = ({ longWindow, shortWindow }: ParameterValues): readonly [long: Micros, short: Micros] => {
  const long = longWindow as Micros;
  return [long, (shortWindow as Micros | undefined) ?? Math.round(long * SHORT_SHARE)];
};

export const burnRate: BuiltIn<AlertingRule> = {
  name: 'burnRate',
  summary:
    'fires when the error budget of a service level objective (SLO) burns too fast over both a long and a short window',
  source: 'Google, "The Site Reliability Workbook", 2018, chapter 5',
  example: '{burnRate: 14.4, longWindow: 1h, shortWindow: 5min}',
  memory: 0,
  options: {
    burnRate: {
      type: 'number',
      doc: 'the alert fires when, in both windows, the share of failed requests is more than this many times the share that `objective` allows',
      min: 0.001,
      max: 1e9,
    },
    longWindow: {
      type: 'duration',
      doc: 'the longer of the two windows over which failures are counted; it shows that the problem is significant. Outside an `analysis`, any part of it that lies before the start of the run counts as normal load without errors',
      default: HOUR,
      source: 'The Site Reliability Workbook, table 5-8, first line',
      min: 1,
    },
    shortWindow: {
      type: 'duration',
      doc: 'the shorter window, which shows that the errors still continue. It must be long enough to contain two scrapes (samples) of the metrics, which are 15 s apart by default (default: a twelfth of longWindow, as in The Site Reliability Workbook)',
      optional: true,
      min: 1,
    },
    objective: {
      type: 'share',
      doc: "the service level objective: the share of requests that must succeed (default: the scenario's monitoring.objective, and 99.9% in an `analysis`)",
      optional: true,
      min: 0,
      max: 0.999_999_999_999,
    },
  },
  check(options) {
    const [long, short] = windowsOf(options);
    if (short <= long) return undefined;
    return {
      option: 'shortWindow',
      message: 'the short window is longer than the long one',
      expected: 'a shorter one',
    };
  },
  window: (options) => windowsOf(options)[0],
  reads: () => 'requests',
  create(options, standard) {
    const [long, short] = windowsOf(options);
    const budget = 1 - ((options.objective as number | undefined) ?? standard);
    const limit = (options.burnRate as number) * budget;
    return {
      holds: (service) => (service.errors(short) > limit && service.errors(long) > limit ? WHOLE : NONE),
      explain(service) {
        const share = service.errors(long);
        if (Number.isNaN(share)) return `${service.name}: no requests`;
        const rate = formatDecimal(share / budget, 1);
        return `${service.name}: ${formatShare(share)} of the requests fail, ${rate} times what the budget allows`;
      },
    };
  },
};

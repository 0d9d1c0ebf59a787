/** Prints a pool's routing: how its balancers get their view, and which servers they avoid. */

import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { differing, type Mapping, mapping, unlessEmpty, type Written } from '../../../scenario/print/yaml-layout.ts';
import type { RoutingSpec } from '../pool.ts';
import { checkTimeoutFor, maxEjectionTimeFor } from './routing-shapes.ts';

const duration = (value: number): string => printQuantity('duration', value);
const count = (value: number): string => printQuantity('integer', value);
const share = (value: number): string => printQuantity('share', value);

/** The values that differ from their defaults, each formatted by its writer. */
const figures = <T extends object>(
  spec: T,
  standard: T | undefined,
  writers: { readonly [K in keyof T]: (value: number) => string },
): Mapping =>
  mapping(
    ...Object.entries(writers).map(([name, write]): [string, Written | undefined] => [
      name,
      differing(spec[name as keyof T], standard?.[name as keyof T], (value) =>
        (write as (value: number) => string)(value as number),
      ),
    ]),
  );

const printEjection = (
  ejection: NonNullable<RoutingSpec['outlierEjection']>,
  standard: RoutingSpec['outlierEjection'],
): Written => {
  if ('maxFails' in ejection) {
    const { maxFails, failTimeout, http500, http503, ignoreAborts } = ejection;
    return mapping([
      'nginx',
      mapping(
        ['maxFails', count(maxFails)],
        ['failTimeout', duration(failTimeout)],
        ['http500', http500 && 'true'],
        ['http503', http503 && 'true'],
        ['ignoreAborts', ignoreAborts && 'true'],
      ),
    ]);
  }
  return figures(
    ejection,
    standard && 'baseTime' in standard ? { ...standard, maxTime: maxEjectionTimeFor(ejection.baseTime) } : undefined,
    { consecutiveFailures: count, baseTime: duration, maxTime: duration, maxShare: share },
  );
};

/** `standard` has everything on, each with its defaults. */
export const printRouting = (routing: RoutingSpec, standard: RoutingSpec): [string, Written | undefined][] => {
  const { instances, view, discovery, healthChecks, outlierEjection, slowStart, circuitBreaker } = routing;
  const { panicThreshold = 0 } = routing;
  const balancers = figures(
    { instances, ...view, discovery, panicThreshold },
    {
      instances: standard.instances,
      ...standard.view,
      discovery: standard.discovery,
      panicThreshold: standard.panicThreshold ?? 0,
    },
    { instances: count, poll: duration, propagation: duration, discovery: duration, panicThreshold: share },
  );
  return [
    ['balancers', unlessEmpty(balancers)],
    [
      'healthChecks',
      healthChecks &&
        figures(
          healthChecks,
          standard.healthChecks && { ...standard.healthChecks, timeout: checkTimeoutFor(healthChecks.every) },
          {
            every: duration,
            timeout: duration,
            unhealthyAfter: count,
            healthyAfter: count,
            countFrom: String,
            failWhenRefused: String,
            connectOnly: String,
            everyInTransition: duration,
            everyWhileUnhealthy: duration,
            queued: String,
          },
        ),
    ],
    ['outlierEjection', outlierEjection && printEjection(outlierEjection, standard.outlierEjection)],
    [
      'slowStart',
      slowStart &&
        mapping(
          ['window', duration(slowStart.window)],
          ['aggression', printQuantity('number', slowStart.aggression)],
          ['least', share(slowStart.least)],
        ),
    ],
    [
      'circuitBreaker',
      circuitBreaker &&
        figures(circuitBreaker, standard.circuitBreaker, {
          window: duration,
          minimum: count,
          failures: share,
          open: duration,
          probes: count,
          maxInFlight: (value) => printLimit('integer', value),
        }),
    ],
  ];
};

/** Alerts, analyses, repair rules and maintenance settings that can never act in their scenario. */

import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { loadSourcesOf } from '../../engine/service-runtime/calls/readiness-calls.ts';
import { holdsWith, type QueriedMetric, queriesOf } from '../../engine/service-runtime/monitoring/alert-queries.ts';
import { watchesService } from '../../engine/service-runtime/monitoring/alert-watch.ts';
import type { AlertSpec } from '../../engine/service-runtime/monitoring/monitoring.ts';
import { isMovable, kindOf, nodesOf, successorsOf } from '../../engine/service-runtime/registry.ts';
import { repairActions } from '../../engine/service-runtime/repair/actions.ts';
import type { RepairRule } from '../../engine/service-runtime/repair/repair.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import { offered } from '../offered-load.ts';
import type { Scenario } from '../scenario.ts';
import type { Ineffective, IneffectiveRule } from './ineffective-settings.ts';

type Reason = Ineffective['why'];

const REASONS = {
  noAlerts: ['it evaluates alerts, and there are none', 'alerts: sre-workbook, for example'],
  neverCalled: ['no client calls such a service, so no request can fail', 'a service that clients call'],
  noLatency: ['no client calls such a service, so it has no latency', 'a service that clients call'],
  noMachines: ['its service has no machines to measure', 'errors, requests, ready or a latency'],
  timesOutFirst: [
    'the clients time out before that, so no request takes that long',
    'a threshold below their timeout, or an alert on errors',
  ],
  outlastsRun: ['its `for` is longer than the run', 'a shorter `for`, or a longer duration'],
  beyondBudget: [
    'the budget cannot burn that fast, even if all requests fail',
    'a burnRate below 1 / (1 - objective), or a higher objective',
  ],
  errorsOnly: ['the analysis of a configuration change measures no latency', 'an alert on errors'],
  outlastsChange: ['the analysis ends before it has enough samples to fire', 'a longer bake, or longer stages'],
  oneMachine: [
    'a control plane that hears no machine suspects none, so it never finds its only machine silent or gone',
    'a second machine, or a rule whose trigger is unhealthy or an alert',
  ],
  nothingToRepair: ['its service has no machines to repair', 'a service with nodes'],
  neverUnhealthy: [
    'only the callers of a pool report a node as unhealthy, and none can take its nodes out of rotation',
    'healthChecks or outlierEjection at a pool that is called, or the trigger silent',
  ],
  otherNodes: ['its trigger watches none of its nodes', 'the service that the trigger watches'],
  noAction: ['none of its actions applies to the services on its nodes', 'restart, replace or page'],
  noCulprit: [
    'its alert is about a whole service, and its actions need to know the broken node',
    'an alert on up, or the action page',
  ],
  noTasks: ['it applies to batch tasks, and none run on these nodes', 'drain at a pool, for its requests'],
  notDrained: ['the order as-listed drains no node', 'order: leader-last'],
} as const;

/** The values that metrics are limited to. */
type Limits = Partial<Record<QueriedMetric, readonly number[]>>;

const UNCALLED: Limits = { errors: [Number.NaN], requests: [0], latency: [Number.NaN] };
const WITHOUT_MACHINES: Limits = { utilization: [Number.NaN], queue: [0], up: [Number.NaN] };

/** Whether the alert reads only these metrics, and holds at neither end of their values. */
function staysSilent(alert: AlertSpec, objective: number, limits: Limits): boolean {
  const queries = queriesOf(alert, objective);
  if (queries.length === 0 || !queries.every(({ metric }) => metric in limits)) return false;
  return ![0, -1].some((end) => holdsWith(alert, objective, ({ metric }) => limits[metric]?.at(end) ?? Number.NaN));
}

const servicesOn = ({ services }: Scenario, nodes: readonly NodeId[]): ServiceSpec[] =>
  services.filter((spec) => nodesOf(spec).some((node) => nodes.includes(node)));

/** Infinity unless only clients call the service. */
function longestLatency({ name }: ServiceSpec, { services, clients, security }: Scenario): Micros {
  if (security !== undefined || services.some((spec) => successorsOf(spec, services).includes(name))) return Infinity;
  return Math.max(0, ...clients.filter(({ target }) => target === name).map(({ timeout }) => timeout));
}

function whySilent(alert: AlertSpec, objective: number, scenario: Scenario): Reason | undefined {
  const { services, duration, warmup } = scenario;
  const watched = services.filter(({ name }) => watchesService(alert, name));
  const called = offered(services, loadSourcesOf(scenario), () => 1);
  const isSilent = (limits: Limits): boolean => staysSilent(alert, objective, limits);
  if (!watched.some(({ name }) => called.has(name)) && isSilent(UNCALLED))
    return isSilent({ latency: UNCALLED.latency }) ? REASONS.noLatency : REASONS.neverCalled;
  if (watched.every((spec) => nodesOf(spec).length === 0) && isSilent(WITHOUT_MACHINES)) return REASONS.noMachines;
  const longest = Math.max(0, ...watched.map((spec) => longestLatency(spec, scenario)));
  if (isSilent({ latency: [0, longest] }) && !isSilent({ latency: [Infinity] })) return REASONS.timesOutFirst;
  return alert.for > warmup + duration ? REASONS.outlastsRun : undefined;
}

export const idleInAlerts: IneffectiveRule = (scenario) => {
  if (scenario.monitoring === undefined) return [{ path: ['monitoring'], why: REASONS.noAlerts }];
  const { alerts, objective } = scenario.monitoring;
  return alerts.flatMap((alert): Ineffective[] => {
    const { name, rule, options } = alert;
    const why = whySilent(alert, objective, scenario);
    if (why !== undefined) return [{ path: ['alerts', name], why }];
    const budget = 1 - ((options.objective as number | undefined) ?? objective);
    const beyond = rule === 'burnRate' && (options.burnRate as number) * budget >= 1;
    return beyond ? [{ path: ['alerts', name, 'burnRate'], why: REASONS.beyondBudget }] : [];
  });
};

/** Unlike a release, a configuration change does not wait for its analysis. */
export const idleInConfigChanges: IneffectiveRule = ({ configChanges = [] }) =>
  configChanges.flatMap(({ name, analysis, stages, propagation, bake }) => {
    if (analysis === undefined) return [];
    const { alerts, objective, every } = analysis;
    const length = stages.reduce((sum, stage) => sum + stage.for + propagation, bake);
    return alerts.flatMap((alert): Ineffective[] => {
      const place = { path: ['configChanges', name, 'analysis'], name: `analysis.${alert.name}` };
      if (staysSilent(alert, objective, { latency: [0] })) return [{ ...place, why: REASONS.errorsOnly }];
      const earliest = every * (1 + Math.ceil(alert.for / every));
      return earliest >= length ? [{ ...place, why: REASONS.outlastsChange }] : [];
    });
  });

function whyNeverRepairs({ when, nodes, do: steps }: RepairRule, scenario: Scenario): Reason | undefined {
  const { services, repair = [], controlPlane, monitoring } = scenario;
  if (nodes.length === 0) return REASONS.nothingToRepair;
  const covered = servicesOn(scenario, nodes);
  const actions = steps
    .flatMap(({ name }) => repairActions.get(name) ?? [])
    .filter((action) => covered.some((spec) => action.suits?.(spec, kindOf(spec)) !== false));
  if (actions.length === 0) return REASONS.noAction;
  if (when === 'silent' || when === 'gone') {
    // See `engine/service-runtime/control-plane/node-controller.ts`.
    const watched = new Set([...services.filter(isMovable).flatMap(nodesOf), ...repair.flatMap((rule) => rule.nodes)]);
    return watched.size > 1 || controlPlane?.detection !== undefined ? undefined : REASONS.oneMachine;
  }
  if (when === 'unhealthy')
    return covered.some((spec) => kindOf(spec).canBeUnhealthy?.(spec, scenario)) ? undefined : REASONS.neverUnhealthy;
  if (covered.some((spec) => spec.name === when && kindOf(spec).detectsFailures)) return undefined;
  const alert = monitoring?.alerts.find(({ name }) => name === when);
  if (monitoring === undefined || alert === undefined) return REASONS.otherNodes;
  if (queriesOf(alert, monitoring.objective).some(({ metric }) => metric === 'up'))
    return covered.some(({ name }) => watchesService(alert, name)) ? undefined : REASONS.otherNodes;
  return actions.some(({ byPeople, findsMachine }) => byPeople || findsMachine) ? undefined : REASONS.noCulprit;
}

export const idleRepairRules: IneffectiveRule = (scenario) =>
  (scenario.repair ?? []).flatMap((rule) => {
    const why = whyNeverRepairs(rule, scenario);
    return why === undefined ? [] : { path: ['repair'], name: `repair.${rule.name}`, why };
  });

export const idleInMaintenance: IneffectiveRule = (scenario) =>
  (scenario.maintenance ?? []).flatMap(({ name, nodes, order }): Ineffective[] => {
    const path = ['maintenance', name, 'grace'];
    if (order === 'as-listed') return [{ path, why: REASONS.notDrained }];
    const hasTasks = servicesOn(scenario, nodes).some((spec) =>
      scenario.jobs?.some(({ target }) => target === spec.name),
    );
    return hasTasks ? [] : [{ path, why: REASONS.noTasks }];
  });

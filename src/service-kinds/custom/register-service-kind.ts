/** Turns the definition of a plug-in into a kind like the built-in ones. */

import type { PolicyMetric } from '../../algorithms/own-metrics.ts';
import { checkMembers } from '../../core/add-to-registry.ts';
import type { ParameterValue } from '../../core/parameters.ts';
import { MINUTE } from '../../core/time.ts';
import { type DeclaredMetric, declarationOf, type MetricFamily } from '../../engine/measure/metric-family.ts';
import { declareSettings, NO_MEMORY, within } from '../../engine/service-runtime/declared-settings.ts';
import { addServiceKind, withKind } from '../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import { groupOf } from '../../engine/service-runtime/service.ts';
import type { ServiceKind } from '../../engine/service-runtime/service-kind.ts';
import { compileCalls } from '../../scenario/compile/compile-calls.ts';
import { serviceNodes } from '../../scenario/compile/service-context.ts';
import { definedValues, parameterFields } from '../../scenario/decode/algorithm-shape.ts';
import type { Field, RecordOf } from '../../scenario/decode/record.ts';
import { optional, record } from '../../scenario/decode/record.ts';
import type { Shape } from '../../scenario/decode/shape.ts';
import { callsField } from '../../scenario/format/call-shape.ts';
import { placementFields } from '../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../scenario/format/service-fields.ts';
import { callSettings } from '../../scenario/memory/call-settings.ts';
import { say } from '../../scenario/problems/phrases.ts';
import type { ServiceFormat } from '../../scenario/service-format.ts';
import { writtenKinds } from '../../scenario/service-formats.ts';
import { entryOf } from '../../scenario/yaml/tree.ts';
import type { Kind } from '../kind.ts';
import { connectCustom } from './custom-caller.ts';
import { memoryOf } from './custom-extrapolator.ts';
import type { CustomServers } from './custom-messages.ts';
import type { CustomSpec, ServiceKindDefinition } from './definition.ts';
import { installCustom } from './install-custom.ts';
import { serviceEventTrace } from './service-event-trace.ts';

const CALLED = 'a kind of service';
/** A request and its reply each cross the network, and the caller sets a timer. */
const EVENTS_PER_REQUEST = 3;

/** With a longer memory, the state of a server lags behind a load that changes. */
const MEMORY_MAX = 10 * MINUTE;

type KindDeclaration = Omit<ServiceKindDefinition, 'server'>;

/** How the servers of a kind run. */
interface KindServers extends Pick<ServiceKind<CustomSpec, CustomServers>, 'install'> {
  /** The positions of the nodes that take requests. Absent: the kind cannot be called. */
  readonly entries: ((spec: CustomSpec) => readonly number[]) | undefined;
  /** Its services tell their leader. */
  readonly hasLeader?: boolean;
  /** Further keys of its services. */
  readonly fields?: Readonly<Record<string, Field<unknown>>>;
  /** Says why a service cannot have so many nodes. */
  checkNodes?(count: number): string | undefined;
}

const sharedFields = ({ name, summary }: KindDeclaration) => ({
  kind: serviceKindField(name, summary),
  nodes: optional(nodesShape, 'the nodes, with one server on each; all nodes by default'),
  ...placementFields,
  calls: callsField,
});

type CustomDraft = RecordOf<ReturnType<typeof sharedFields>>;

const registered = new WeakSet<ServiceKindDefinition>();

/** Throws if the name is taken, or if the definition is incomplete. */
export function registerServiceKind(definition: ServiceKindDefinition): void {
  addServiceKind(kindOfServers(definition));
  registered.add(definition);
}

export const isRegistered = (definition: ServiceKindDefinition): boolean => registered.has(definition);

/** Calls `act` with the kind registered. The registration ends when `act` returns. */
export const withServiceKind = <T>(definition: ServiceKindDefinition, act: () => T): T =>
  withKind(kindOfServers(definition), act);

const sectionNameOf = (kind: string): string => kind.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

function declarationsOf(metrics: NonNullable<KindDeclaration['metrics']>): MetricFamily['metrics'] {
  // The family reports a declaration that is no object.
  if (typeof metrics !== 'object' || metrics === null) return metrics;
  const entries = Object.entries(metrics as Readonly<Record<string, PolicyMetric>>);
  return Object.fromEntries(
    entries.map(([name, metric]) => {
      const declared = metric?.measures ? declarationOf(metric) : (metric as DeclaredMetric);
      // Only counters are extrapolated.
      const isNoCounter = declared?.over === 'quantiles' || declared?.over === 'max' || declared?.measures === 'mean';
      return [name, isNoCounter ? { ...declared, needsWholeRun: true } : declared];
    }),
  );
}

function kindOfServers(definition: ServiceKindDefinition): Kind {
  checkMembers(definition, { called: CALLED, needs: ['server(host)'], hasMetrics: true });
  return customKind(definition, {
    entries: ({ nodes }) => [...nodes.keys()],
    install: (spec, context) => installCustom(definition, spec, context),
  });
}

export function customKind(
  definition: KindDeclaration,
  { entries, hasLeader, checkNodes, fields, install }: KindServers,
): Kind {
  checkDefinition(definition);
  const { name, metrics = {}, route, holdsData, invariants, hunt } = definition;
  const obstacle = (spec: CustomSpec): string | undefined => {
    if (definition.memory === undefined) return `${spec.name} is a ${name}, and that kind declares no memory`;
    return memoryOf(definition, spec) > MEMORY_MAX
      ? `${spec.name} remembers its load for more than ten minutes`
      : undefined;
  };
  const kind: ServiceKind<CustomSpec, CustomServers> = {
    name,
    hasLoad: true,
    cpuNodes: () => [],
    hasLeader,
    holdsData,
    callable: entries && {
      connect(spec, caller, context) {
        const positions = entries(spec);
        const taking = (all: readonly number[]): number[] => positions.map((position) => all[position]);
        let servers: CustomServers | undefined;
        return connectCustom({ ...spec, nodes: taking(spec.nodes) }, route, caller, context, () => {
          const { addresses, inspect } = groupOf(kind, context.service(spec.name));
          servers ??= { addresses: taking(addresses), inspect };
          return servers;
        });
      },
    },
    metrics: { section: sectionNameOf(name), title: `Services of kind ${name}`, metrics: declarationsOf(metrics) },
    invariants,
    settings: declareSettings<CustomSpec, keyof BaseSpec>({
      nodes: NO_MEMORY,
      calls: within(callSettings),
      options: {
        memory: (_, spec) => (definition.memory === undefined ? 0 : memoryOf(definition, spec)),
        drift: (_, spec) => obstacle(spec),
      },
    }),
    fastForward: {},
    failures: definition.memory === undefined ? undefined : {},
    nodes: ({ nodes }) => nodes,
    dependencies: ({ calls }) => calls,
    install,
  };
  return {
    ...kind,
    format: customFormat(definition, kind, { checkNodes, fields }),
    hunt,
    report: { trace: serviceEventTrace },
  };
}

function customFormat(
  definition: KindDeclaration,
  kind: ServiceKind<CustomSpec>,
  { checkNodes, fields }: Pick<KindServers, 'checkNodes' | 'fields'>,
): ServiceFormat<CustomSpec, CustomDraft> {
  const { name: kindName, options: declared = {}, check } = definition;
  return {
    kind,
    placeholder: `<${kindName}>`,
    shape: () =>
      record(`a service of kind ${kindName}`, {
        ...sharedFields(definition),
        ...fields,
        ...parameterFields(declared),
      }) as Shape<CustomDraft>,
    compile({ name, key, node, draft }, context) {
      const { places, reporter } = context;
      const values = draft as unknown as Readonly<Record<string, ParameterValue | undefined>>;
      const options = definedValues(
        Object.fromEntries(Object.keys(declared).map((option) => [option, values[option]])),
      );
      const conflict = check?.(options);
      if (conflict !== undefined) {
        const written = node.type === 'map' ? entryOf(node, conflict.option) : undefined;
        reporter.report(written?.value ?? key, say('conflict', conflict.message, { expected: conflict.expected }));
      }
      const nodes = serviceNodes(name, key, draft.nodes, places, reporter);
      const misfit = checkNodes?.(nodes.length);
      if (misfit !== undefined)
        reporter.report(key, say('conflict', misfit, { expected: 'as many nodes as its roles need' }));
      return { kind: kindName, name, nodes, options, calls: compileCalls(draft.calls, context) };
    },
    written: ({ options }) => options,
    cost: () => ({ eventsPerRequest: EVENTS_PER_REQUEST }),
  };
}

function checkDefinition(definition: KindDeclaration): void {
  const { name, summary, options = {}, memory = 0 } = definition;
  const refuse = (problem: string): never => {
    throw new TypeError(`the kind of service "${name}" ${problem}`);
  };
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) refuse('needs a name of lower-case words joined by hyphens');
  if (writtenKinds().has(name)) refuse('is registered already: it needs another name');
  if (typeof summary !== 'string') refuse('has no summary: a line that says what it is');
  if (!['boolean', 'undefined'].includes(typeof definition.holdsData)) refuse('needs true or false as holdsData');
  if (typeof memory !== 'function' && !(typeof memory === 'number' && memory >= 0))
    refuse('needs a memory that is a number of microseconds from 0 on, or a function of the options');
  const taken = Object.keys(options).find(
    (key) => key in sharedFields(definition) || ['name', 'product', 'settings'].includes(key),
  );
  if (taken !== undefined) refuse(`has an option ${taken}, but that key has a meaning in every service`);
}

/** Reads the declarations of a scenario's settings: which shortcuts they allow, and for how long the past matters. */

import type { Memory } from '../../core/parameters.ts';
import { DAY, type Micros } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { Obstacle } from '../../engine/measure/estimate-result.ts';
import type {
  Declaration,
  DeclaredSettings,
  SettingContext,
  UsedAlgorithm,
} from '../../engine/service-runtime/declared-settings.ts';
import { kindOf, successorsOf } from '../../engine/service-runtime/registry.ts';
import type { Scenario } from '../scenario.ts';
import { clientSettings } from './client-settings.ts';
import { obstacles } from './messages.ts';
import { scenarioSettings } from './scenario-settings.ts';
import { serviceSettings } from './service-settings.ts';

/** A sample would have to begin earlier than this before its incident. */
export const MEMORY_MAX: Micros = DAY;

/** A key that is present in a scenario. */
interface Setting {
  readonly key: string;
  readonly declaration: Declaration<unknown, unknown>;
  readonly question: readonly [value: unknown, spec: unknown, context: SettingContext];
  /** The service whose requests it affects first. Undefined: any. */
  readonly service: string | undefined;
}

export function settingsOf(scenario: Scenario): Setting[] {
  const all: Setting[] = [];
  const add = (table: DeclaredSettings, spec: object, name: string, service?: string): void => {
    for (const [key, declaration] of table) {
      const value = (spec as Readonly<Record<string, unknown>>)[key];
      if (value === undefined) continue;
      all.push({ key, declaration, question: [value, spec, { name, system: scenario }], service });
      const { inner } = declaration;
      if (inner !== undefined) for (const item of [value].flat()) add(inner, item as object, name, service);
    }
  };
  add(scenarioSettings, scenario, 'the scenario');
  for (const spec of scenario.services) {
    add(serviceSettings, spec, spec.name, spec.name);
    add(kindOf(spec).settings, spec, spec.name, spec.name);
  }
  for (const client of scenario.clients) add(clientSettings, client, client.name, client.target);
  return all;
}

export const algorithmsOf = (scenario: Scenario): UsedAlgorithm[] =>
  settingsOf(scenario).flatMap(({ declaration, question }) => declaration.algorithm?.(...question) ?? []);

function firstAnswer(scenario: Scenario, ...asked: ('drift' | 'everyRequest' | 'neverIdle')[]): string | undefined {
  for (const { declaration, question } of settingsOf(scenario)) {
    for (const name of asked) {
      const answer = declaration[name]?.(...question);
      if (answer !== undefined) return answer;
    }
  }
  return undefined;
}

// The following answers are clauses that follow "because", or undefined if no setting is an obstacle.

export const whyNeverIdle = (scenario: Scenario): string | undefined => firstAnswer(scenario, 'neverIdle');

export const whyNoFastForward = (scenario: Scenario): string | undefined =>
  firstAnswer(scenario, 'drift', 'everyRequest');

export const whyEveryRequest = (scenario: Scenario): string | undefined => firstAnswer(scenario, 'everyRequest');

/** The first setting whose state can drift. */
export function driftOf(scenario: Scenario): Obstacle | undefined {
  for (const { declaration, question } of settingsOf(scenario)) {
    const reason = declaration.drift?.(...question);
    if (reason !== undefined) return { reason, ...(declaration.isRareTrigger && { rulesOutFastForward: true }) };
  }
  return undefined;
}

const memoryOfSetting = ({ declaration: { memory }, question }: Setting): Memory =>
  memory === 0 ? 0 : memory(...question);

/** Why a short run cannot stand for any moment of a long one. `ignored`: keys that the caller accounts for. */
export function whyPastMatters(scenario: Scenario, ignored: readonly string[] = []): string | undefined {
  for (const setting of settingsOf(scenario).filter(({ key }) => !ignored.includes(key))) {
    const memory = memoryOfSetting(setting);
    if (typeof memory !== 'number') return memory.forEver;
    if (memory > MEMORY_MAX) return obstacles.longMemory(setting.question[2].name, setting.key, formatDuration(memory));
  }
  return undefined;
}

/** Why the quiet time between incidents cannot be left out. */
export function whyTimeMatters(scenario: Scenario): string | undefined {
  return settingsOf(scenario).flatMap((setting) => {
    const { declaration, question } = setting;
    const memory = memoryOfSetting(setting);
    if (typeof memory !== 'number' && memory.followsTime) return memory.forEver;
    return (declaration.losesInQuietTime && declaration.drift?.(...question)) ?? [];
  })[0];
}

/** The longest memory of each service and of its callers, direct or not. Memories for ever are left out. */
const memories = new WeakMap<Scenario, ReadonlyMap<string, Micros>>();

function memoriesOf(scenario: Scenario): ReadonlyMap<string, Micros> {
  const { services } = scenario;
  const byService = new Map(services.map(({ name }) => [name, 0]));
  const raise = (name: string, memory: Micros): void => {
    const spec = services.find((service) => service.name === name);
    if (spec === undefined || memory <= (byService.get(name) ?? 0)) return;
    byService.set(name, memory);
    for (const next of successorsOf(spec, services)) raise(next, memory);
  };
  for (const setting of settingsOf(scenario)) {
    const memory = memoryOfSetting(setting);
    if (typeof memory !== 'number') continue;
    for (const name of setting.service === undefined ? byService.keys() : [setting.service]) raise(name, memory);
  }
  return byService;
}

/** The longest limited time for which one of these services, or a caller of it, depends on its past. Default: all services. */
export function memoryOf(scenario: Scenario, names?: readonly string[]): Micros {
  const byService = memories.get(scenario) ?? memoriesOf(scenario);
  memories.set(scenario, byService);
  return Math.max(0, ...(names ?? [...byService.keys()]).map((name) => byService.get(name) ?? 0));
}

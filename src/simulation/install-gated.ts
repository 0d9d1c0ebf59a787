/** Installs the features that act through request gates: backups with their restores, and configuration changes. */

import type { DataFault } from '../engine/cluster/data-damage.ts';
import { backupFamily } from '../engine/measure/backups/backup-metrics.ts';
import { configFamily } from '../engine/measure/config-changes/config-metrics.ts';
import { type BackupWorld, installBackups } from '../engine/service-runtime/backups/install-backups.ts';
import { ConfigRollout, type ConfigWorld } from '../engine/service-runtime/config-changes/config-rollout.ts';
import { kindOf } from '../engine/service-runtime/registry.ts';
import { RequestGate } from '../engine/service-runtime/request-gate/request-gate.ts';
import type { Service } from '../engine/service-runtime/service.ts';
import { recoverableStores } from '../scenario/recoverable-stores.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { servicesWithSecurityGates } from '../scenario/secured-services.ts';

/** By service. Only the services that need a gate have one. */
export type Gates = ReadonlyMap<string, RequestGate>;

export interface GatedFeatures {
  injectDataFault(fault: DataFault): void;
  /** Whether the store has lost data with its disks, and has backups to begin again from. */
  beginsAgain(store: string): boolean;
  /** Their part of `RunResult.blindSafeguards`. */
  blindSafeguards(): string[];
  /** Their sections of the run's result. To be called at the end of the run. */
  results(): Record<string, unknown>;
}

export function createGates(scenario: Scenario, kernel: BackupWorld['kernel']): Gates {
  const names = new Set([
    ...recoverableStores(scenario),
    ...(scenario.configChanges ?? []).map(({ target }) => target),
  ]);
  const secured = new Set(servicesWithSecurityGates(scenario));
  return new Map(
    scenario.services.flatMap((spec) => {
      const { requests } = kindOf(spec);
      return secured.has(spec.name) || (names.has(spec.name) && requests)
        ? [[spec.name, new RequestGate(kernel, spec.name, requests)]]
        : [];
    }),
  );
}

/** RangeError if a configuration change has a target without a gate. */
export function installGated(
  scenario: Scenario,
  gates: Gates,
  service: (name: string) => Service,
  world: BackupWorld & ConfigWorld,
): GatedFeatures {
  const gateOf = (name: string): RequestGate => {
    const gate = gates.get(name);
    if (gate === undefined) throw new RangeError(`${name} is neither a pool nor a store`);
    return gate;
  };
  const stores = recoverableStores(scenario).map((name) => ({
    service: service(name),
    gate: gateOf(name),
    spec: scenario.backups?.find((spec) => spec.service === name),
  }));
  const backups = installBackups(world, stores);
  const rollouts = (scenario.configChanges ?? []).map(
    (spec) => [spec.name, new ConfigRollout(world, spec, service(spec.target), gateOf(spec.target))] as const,
  );
  return {
    injectDataFault: backups.inject,
    beginsAgain: backups.beginsAgain,
    blindSafeguards: () => rollouts.flatMap(([, rollout]) => [...rollout.blindSafeguards]),
    results: () => ({
      ...(stores.length > 0 && { [backupFamily.section]: backups.result() }),
      ...(rollouts.length > 0 && {
        [configFamily.section]: Object.fromEntries(rollouts.map(([name, rollout]) => [name, rollout.result()])),
      }),
    }),
  };
}

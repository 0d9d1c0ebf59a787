/** The memory of the keys at the top of a scenario. */
import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import type { SecuritySpec } from '../../engine/service-runtime/channels/security-spec.ts';
import {
  choosesAlgorithm,
  declareSettings,
  followsTimeIf,
  forEverIf,
  NO_MEMORY,
} from '../../engine/service-runtime/declared-settings.ts';
import type { Scenario } from '../scenario.ts';
import { longestAccessCache } from '../secured-services.ts';
import { whyDisksFill } from './disk-use.ts';
import { whyFaultsLast } from './fault-memory.ts';
import { obstacles } from './messages.ts';

function whySecurityLasts({ access, certificates }: SecuritySpec, { duration }: Scenario): string | undefined {
  const revoking = access.find(({ grants }) => grants.some(({ until = duration }) => until < duration));
  if (revoking !== undefined) return obstacles.lasting(`a revocation at ${revoking.service}`);
  const { rotations, renewAt, lifetime, age, spread } = certificates;
  const mayExpire = renewAt === undefined && lifetime - age - spread < duration;
  return rotations.length > 0 && mayExpire ? obstacles.movedExpiry : undefined;
}

const whyNever = (mode: Scenario['fastForward']): string | undefined =>
  mode === 'never' ? obstacles.sets('fastForward: never') : undefined;

const whyStreamsTimeOut = ({ streamTimeout }: Scenario['topology']): string | undefined =>
  streamTimeout === undefined ? undefined : obstacles.streamTimeout;

/** `services` and `clients` have tables of their own. */
export const scenarioSettings = declareSettings<Scenario>({
  fastForward: { memory: 0, drift: whyNever, everyRequest: whyNever },
  wholeRunsFor: { memory: 0 },
  skipIdle: { memory: 0, neverIdle: () => obstacles.sets('skipIdle: false') },
  topology: { memory: 0, drift: whyStreamsTimeOut, everyRequest: whyStreamsTimeOut, neverIdle: whyStreamsTimeOut },
  clients: {
    memory: (clients) => forEverIf(clients.length === 0 && obstacles.noClients),
    everyRequest: (clients, { jobs = [] }) => (clients.length + jobs.length === 0 ? obstacles.noClients : undefined),
  },
  countMessages: {
    memory: () => ({ forEver: obstacles.sets('countMessages') }),
    everyRequest: () => obstacles.sets('countMessages'),
    neverIdle: () => obstacles.sets('countMessages'),
  },
  jobs: { memory: (jobs) => forEverIf(jobs.length > 0 && obstacles.jobs) },
  rareEvents: { memory: () => ({ forEver: obstacles.sets('rareEvents') }) },
  verify: {
    memory: ({ linearizability, liveness, steadyLeader }) =>
      forEverIf(Boolean(linearizability || liveness || steadyLeader) && obstacles.verifiesRuns),
    everyRequest: ({ linearizability }) => (linearizability ? obstacles.history : undefined),
  },
  // Services can share a disk.
  services: {
    memory: (_, scenario) => followsTimeIf(whyDisksFill(scenario)),
    drift: (_, scenario) => whyDisksFill(scenario),
  },
  maintenance: {
    memory(plans) {
      const upgrade = plans.find(({ speed, version, rollback }) => (speed ?? version ?? rollback) !== undefined);
      return forEverIf(upgrade && obstacles.lasting(`the maintenance ${upgrade.name}`));
    },
  },
  security: {
    memory: (security, scenario) => forEverIf(whySecurityLasts(security, scenario)) || longestAccessCache(scenario),
    neverIdle: ({ access: [checked] }) => checked && obstacles.checksAccess(checked.service),
  },
  faults: { memory: (_, scenario) => forEverIf(whyFaultsLast(scenario)) },
  // Servers stay on the machines to which they were moved. The chained run tests whether that matters.
  controlPlane: choosesAlgorithm(({ detection }) => ({
    subject: 'the failure detector',
    entry: detection && detectionAlgorithms.get(detection.detector),
    options: detection?.options ?? {},
  })),
  // A budget remembers only the incidents that were repaired, so `recovery-times.ts` adds its period to those.
  repair: NO_MEMORY,
  // Alerts observe the system and never change it.
  monitoring: NO_MEMORY,
  backups: NO_MEMORY,
  configChanges: NO_MEMORY,
  compression: NO_MEMORY,
  objective: NO_MEMORY,
  expect: NO_MEMORY,
  name: NO_MEMORY,
  description: NO_MEMORY,
  sha256: NO_MEMORY,
  duration: NO_MEMORY,
  warmup: NO_MEMORY,
  runs: NO_MEMORY,
  seed: NO_MEMORY,
  assumed: NO_MEMORY,
  leftOut: NO_MEMORY,
  compare: NO_MEMORY,
});

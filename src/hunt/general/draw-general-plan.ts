/**
 * Draws a run of the general space. A run is a few episodes, each a fault of one service and, for a scripted service, calls around it.
 * It uses only some kinds of episodes (Groce et al., Swarm Testing, ISSTA 2012). A pure function of its arguments.
 */

import type { OperationName } from '../../algorithms/client-library/client-library.ts';
import { constantSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues, Range } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import { MILLISECOND } from '../../core/time.ts';
import type { FaultKind } from '../../faults/fault-kind.ts';
import { faultKinds } from '../../faults/registry.ts';
import { shuffled } from '../../faults/shuffled.ts';
import { kindOf } from '../../services/registry.ts';
import type { ScriptedOperation } from '../../workload/client.ts';
import type { Draw } from '../draw/draw.ts';
import { createDraw } from '../draw/draw.ts';
import { faultValues } from '../fault-values.ts';
import type { HuntSpace } from '../hunt-space.ts';
import type { Plan, PlannedFault, PlannedOperation } from '../plan.ts';
import type { MutationBase } from '../plan-source.ts';
import { allowsFault } from '../restrictions.ts';
import { joinParts } from '../shrink/machine-names.ts';
import { faultsFor, withinTolerance } from './general-fault-model.ts';
import { emptyPlan, withHealing } from './general-system.ts';
import type { HuntedScenario, HuntedService } from './hunted-scenario.ts';
import { scenarioOf } from './hunted-scenario.ts';

const EPISODE_COUNTS = [1, 1, 2, 2, 3, 4];
/** The chance of each kind of episode to be possible in a run. */
const ENABLED = 0.4;
/** How long a fault lasts, in time scales. */
const LENGTHS = [0.1, 0.5, 1, 1.5, 2, 3, 5];
const POLLS = 8;
/** The share of a script's runs that watch recoveries, the length of each in time scales, and its rounds of reads. */
const RECOVERY = { share: 0.2, length: 2, rounds: [16, 24, 32] };
/** The share of episodes that have a second fault. */
const SECONDARY = 0.4;
/** A mutation continues a run no later than this many time scales, so that runs do not grow with each generation. */
const CONTINUED_MAX = 12;

/** A service as the target of faults. */
interface FaultedService {
  readonly name: string;
  /** The names of its nodes. */
  readonly nodes: readonly string[];
  readonly hasLeader: boolean;
  readonly faults: readonly string[];
}

class PlanDraft {
  readonly faults: PlannedFault[] = [];
  readonly calls: ScriptedOperation[] = [];
  readonly random: RandomStream;
  readonly draw: Draw;
  readonly timeScale: Micros;
  readonly latency: Range;
  private readonly subject: HuntedService;
  private readonly keys: readonly string[];
  private readonly writes: readonly OperationName[];

  constructor(space: HuntSpace, seed: number, latency: Range | undefined) {
    const { subject, timeScale } = scenarioOf(space);
    [this.subject, this.timeScale] = [subject, timeScale];
    this.random = randomStream(seed, 'hunt/general');
    this.draw = createDraw(this.random);
    // Slow enough for messages to cross, and far below the service's timeouts.
    const slowest = Math.min(this.draw.pick([1, 2, 5, 20]) * MILLISECOND, timeScale / 50);
    this.latency = latency ?? { min: Math.round(slowest / 5), max: Math.round(slowest) };
    this.keys = this.draw.pick([['x'], ['x'], ['x', 'y']]);
    const writes = subject.script?.operations.filter((f) => f !== 'read');
    this.writes = writes === undefined || this.draw.chance(0.6) ? ['write'] : writes;
  }

  /** Up to `longest`, in whole milliseconds. */
  upTo(longest: Micros): Micros {
    return Math.round((this.random() * longest) / MILLISECOND) * MILLISECOND;
  }

  length(): Micros {
    const length = this.draw.pick(LENGTHS) * this.timeScale;
    return Math.max(MILLISECOND, Math.round(length / 2) + this.upTo(length));
  }

  /** The leader, more often than not. */
  victim({ name, nodes, hasLeader }: FaultedService): string {
    return hasLeader && this.draw.chance(0.6) ? `leader of ${name}` : this.draw.pick(nodes);
  }

  /** Two groups that are not empty. */
  halves({ nodes }: FaultedService): string[] {
    const names = shuffled(nodes, this.random);
    const cut = 1 + this.draw.integer(names.length - 1);
    return [names.slice(0, cut), names.slice(cut)].map(joinParts);
  }

  /** Injects nothing if the service does not tolerate the kind. */
  fault(
    { faults }: FaultedService,
    kind: string,
    groups: readonly string[],
    at: Micros,
    length?: Micros,
    parameters: ParameterValues = {},
  ): void {
    const isLasting = length !== undefined && faultKinds.get(kind)?.lasting === true;
    if (faults.includes(kind)) this.faults.push({ kind, groups, at, parameters, ...(isLasting && { for: length }) });
  }

  /** At one node, or at all of them, since only the service knows which ones believe that they lead. */
  call(at: Micros, kind: 'read' | 'write'): void {
    const { draw, subject } = this;
    if (subject.script === undefined) return;
    const key = draw.pick(this.keys);
    for (const via of draw.chance(0.5) ? subject.nodes : [draw.pick(subject.nodes)])
      this.calls.push({ at, f: kind === 'read' ? kind : draw.pick(this.writes), key, via });
  }

  /** One node takes writes at a steady pace, and all nodes are read in between. This finds short periods with two leaders. */
  poll(at: Micros, length: Micros): void {
    const { nodes, script } = this.subject;
    if (script === undefined) return;
    const [key, writer] = [this.draw.pick(this.keys), this.draw.pick(nodes)];
    const half = MILLISECOND * Math.ceil(Math.min(length, 1.5 * this.timeScale) / (2 * POLLS * MILLISECOND));
    for (let time = at + half, polls = 0; polls < POLLS; polls++, time += 2 * half) {
      this.calls.push({ at: time, f: 'write', key, via: writer });
      for (const via of nodes) this.calls.push({ at: time + half, f: 'read', key, via });
    }
  }

  /**
   * A node that has just taken over or restarted may answer before it has caught up (Ongaro's thesis, section 6.4), typically for one
   * round trip or fsync. So a write ends just before the fault at `at`, the service is slowed down until such a step spans two rounds
   * of reads, and no further write makes it catch up. The reads begin at `from`. Returns how long they last.
   */
  watchRecovery(service: FaultedService, at: Micros, from: Micros): Micros {
    const { draw, subject } = this;
    const [key, rounds] = [draw.pick(this.keys), draw.pick(RECOVERY.rounds)];
    const step = MILLISECOND * Math.ceil((RECOVERY.length * this.timeScale) / (rounds * MILLISECOND));
    const callAll = (time: Micros, f: OperationName): void => {
      for (const via of subject.nodes) this.calls.push({ at: time, f, key, via });
    };
    callAll(at - MILLISECOND * Math.ceil((6 * this.latency.max) / MILLISECOND) - this.upTo(step / 2), 'write');
    const [nodes, length] = [[`nodes of ${service.name}`], from - at + rounds * step];
    if (service.faults.includes('slow-disk') && draw.chance(0.5))
      this.fault(service, 'slow-disk', nodes, at, length, { stall: step / 2 });
    else this.fault(service, 'delay', nodes, at, length, { by: constantSpec(step / 2) });
    for (let round = 1; round <= rounds; round++) callAll(from + round * step, 'read');
    return rounds * step;
  }

  /** Writes just around the start of a fault, writes and then reads in its course, and reads just after it. */
  callDuring(at: Micros, length: Micros): void {
    const { draw } = this;
    const trip = 4 * this.latency.max + MILLISECOND;
    if (draw.chance(0.5)) this.call(at - this.upTo(trip), 'write');
    if (draw.chance(0.6)) this.call(at + MILLISECOND + this.upTo(trip), 'write');
    for (let pairs = draw.pick([0, 1, 2, 3, 5]); pairs > 0; pairs--) {
      const time = at + this.upTo(length);
      this.call(time, 'write');
      this.call(time + trip + this.upTo(4 * trip), 'read');
    }
    if (draw.chance(0.5)) this.call(at + length + this.upTo(this.timeScale), 'read');
  }
}

interface Episode {
  /** Its fault is one of these. */
  readonly kinds: readonly string[];
  /** `peers`: more than one node. `followers`: and a leader. `others`: machines outside the service that matter to it. */
  readonly needs?: 'peers' | 'followers' | 'others';
  /** Default: one victim. */
  groups?(service: FaultedService, draft: PlanDraft): readonly string[];
  parameters?(draft: PlanDraft): ParameterValues;
  /** The fault lasts for a random part of the episode. */
  readonly isBrief?: true;
  /** The chance that the victim crashes during the fault. */
  readonly crashes?: number;
  /** The service recovers from the `start` or the `end` of the fault on, and a script watches that. */
  readonly recoversFrom?: 'start' | 'end';
}

const isolatedLeader: Episode = {
  kinds: ['partition'],
  needs: 'followers',
  groups: ({ name }) => [`leader of ${name}`, `followers of ${name}`],
};

const EPISODES: readonly Episode[] = [
  // Three times, because most bugs of replication need a former leader that is still running.
  ...[isolatedLeader, isolatedLeader, isolatedLeader],
  { kinds: ['partition'], needs: 'peers', groups: (service, draft) => draft.halves(service) },
  { kinds: ['one-way-partition'], needs: 'peers', groups: (service, draft) => draft.halves(service) },
  { kinds: ['partition'], needs: 'followers', groups: ({ name }) => [`leader of ${name}`, `a follower of ${name}`] },
  { kinds: ['isolate'], needs: 'others' },
  { kinds: ['pause'] },
  { kinds: ['reset'] },
  {
    kinds: ['link-loss', 'link-loss', 'duplicate', 'reorder'],
    groups: (service, draft) => [draft.draw.pick([`nodes of ${service.name}`, draft.victim(service)])],
    parameters: ({ draw }) => ({ share: draw.pick([0.1, 0.3, 0.5]) }),
  },
  {
    kinds: ['delay'],
    parameters: (draft) => ({
      by: constantSpec(MILLISECOND + draft.upTo(draft.timeScale)),
      oneWay: draft.draw.chance(0.5),
    }),
  },
  { kinds: ['crash', 'crash', 'kill', 'torn-write', 'stop'] },
  {
    kinds: ['crash', 'torn-write'],
    isBrief: true,
    groups: ({ name, hasLeader }, { draw }) => [`${hasLeader && draw.chance(0.5) ? 'a majority' : 'nodes'} of ${name}`],
  },
  { kinds: ['slow-disk'], crashes: 0.5, parameters: (draft) => ({ stall: MILLISECOND + draft.upTo(draft.timeScale) }) },
  { kinds: ['lost-fsync', 'bit-rot'], crashes: 1 },
  { kinds: ['wipe'] },
];

/** They get runs of their own, because the writes of other episodes would hide what they look for. */
const RECOVERIES: readonly Episode[] = [
  { ...isolatedLeader, recoversFrom: 'start' },
  { kinds: ['crash'], needs: 'followers', groups: ({ name }) => [`leader of ${name}`], recoversFrom: 'start' },
  { kinds: ['crash', 'kill'], groups: ({ name }) => [`nodes of ${name}`], recoversFrom: 'end' },
];

/** For a fault that a kind names and that has no episode above, such as one from a plug-in. */
function plainEpisode(kind: FaultKind): Episode[] {
  const values = faultValues(kind, []);
  if (kind.groups.min > 2 || values.some(([, choices]) => choices.length === 0)) return [];
  return [
    {
      kinds: [kind.name],
      ...(kind.groups.min === 2 && { needs: 'peers', groups: (service, draft) => draft.halves(service) }),
      parameters: ({ draw }) => Object.fromEntries(values.map(([name, choices]) => [name, draw.pick(choices)])),
    },
  ];
}

/** An episode with only the faults that its service tolerates. */
type ServiceEpisode = Episode & { readonly service: FaultedService };

function episodesOf(space: HuntSpace, isRecovery: boolean): ServiceEpisode[] {
  const scenario = scenarioOf(space);
  const { base, services, subject } = scenario;
  return services.flatMap((hunted) => {
    const faults = faultsFor(hunted, scenario, space.beyond).filter((kind) =>
      allowsFault(space.restrictions ?? {}, kind),
    );
    const nodes = hunted.nodes.map((node) => base.topology.nodes[node].name);
    const service = { name: hunted.spec.name, nodes, faults, hasLeader: kindOf(hunted.spec).hasLeader === true };
    const peers = nodes.length > 1;
    const has = {
      peers,
      followers: peers && service.hasLeader,
      others: services.length > 1 || subject.script === undefined,
    };
    const further = faults.filter((kind) => !EPISODES.some(({ kinds }) => kinds.includes(kind)));
    const usual = [...EPISODES, ...further.flatMap((kind) => plainEpisode(faultKinds.get(kind) as FaultKind))];
    return (isRecovery ? RECOVERIES : usual)
      .map((episode) => ({ ...episode, service, kinds: episode.kinds.filter((kind) => faults.includes(kind)) }))
      .filter(({ kinds, needs }) => kinds.length > 0 && (needs === undefined || has[needs]));
  });
}

function inject(draft: PlanDraft, episode: ServiceEpisode, at: Micros, length: Micros): void {
  const { draw, timeScale } = draft;
  const { service, kinds, isBrief, crashes = 0 } = episode;
  const groups = episode.groups?.(service, draft) ?? [draft.victim(service)];
  draft.fault(
    service,
    draw.pick(kinds),
    groups,
    at,
    isBrief ? MILLISECOND + draft.upTo(length) : length,
    episode.parameters?.(draft),
  );
  if (draw.chance(crashes)) draft.fault(service, 'crash', groups, at + draft.upTo(length), draft.length());
  if (service.nodes.length === 1 || !draw.chance(SECONDARY)) return;
  // A brief fault of another node early in the episode can make the nodes act before their timeouts would.
  const other = [service.hasLeader ? `a follower of ${service.name}` : draw.pick(service.nodes)];
  const kind = service.faults.includes('crash') && draw.chance(0.25) ? 'crash' : 'reset';
  draft.fault(
    service,
    kind,
    other,
    at + draft.upTo(Math.min(length, timeScale) / 3),
    MILLISECOND + draft.upTo(timeScale / 10),
  );
}

/** Returns its length. Without an episode there are only calls. */
function drawEpisode(draft: PlanDraft, episodes: readonly ServiceEpisode[], at: Micros): Micros {
  const length = draft.length();
  const episode = episodes.length > 0 ? draft.draw.pick(episodes) : undefined;
  if (episode !== undefined) inject(draft, episode, at, length);
  if (episode?.recoversFrom !== undefined) {
    const wait = episode.recoversFrom === 'end' ? length : 0;
    return Math.max(length, wait + draft.watchRecovery(episode.service, at, at + wait));
  }
  if (draft.draw.chance(0.3)) draft.poll(at, length);
  else draft.callDuring(at, length);
  return length;
}

/** With `near`, the run repeats that plan up to where it reached a rare state, and continues with other episodes. */
export function drawGeneralPlan(space: HuntSpace, seed: number, near?: MutationBase): Plan {
  const scenario = scenarioOf(space);
  const { timeScale, subject } = scenario;
  const draft = new PlanDraft(space, seed, near?.plan.latency);
  const { draw, latency } = draft;
  const isRecovery = subject.script !== undefined && randomStream(seed, 'hunt/general/recovery')() < RECOVERY.share;
  const recoveries = isRecovery ? episodesOf(space, true) : [];
  const possible = recoveries.length > 0 ? recoveries : episodesOf(space, false);
  const enabled = possible.length === 0 ? [] : [draw.pick(possible), ...possible.filter(() => draw.chance(ENABLED))];
  const from = Math.min(near?.reached ?? 0, CONTINUED_MAX * timeScale);
  let at = Math.max(MILLISECOND * Math.ceil(from / MILLISECOND), timeScale + draft.upTo(timeScale));
  for (let writes = at > from + MILLISECOND ? draw.pick([1, 1, 2, 3]) : 0; writes > 0; writes--) {
    draft.call(at, 'write');
    at += MILLISECOND + 5 * latency.max + draft.upTo(timeScale / 2);
  }
  for (let episodes = draw.pick(EPISODE_COUNTS); episodes > 0; episodes--) {
    const length = drawEpisode(draft, enabled, at);
    // The next one begins during this one, or after it.
    at += draw.chance(0.3) ? draft.upTo(length) : length + draft.upTo(2 * timeScale);
  }
  const calls = draft.calls
    .flatMap((call) => subject.script?.expand?.(call, latency.max, draft.random) ?? call)
    .map((call): PlannedOperation => ({ ...call, client: 0 }));
  const joined = <T extends { readonly at: Micros }>(drawn: readonly T[], earlier: readonly T[] = []): T[] =>
    [...earlier.filter((step) => step.at < from), ...drawn].sort((a, b) => a.at - b.at);
  const delays = subject.script && { latency, fsync: { min: 200, max: draw.pick([1, 2, 10]) * MILLISECOND } };
  return withHealing({
    ...(near?.plan ?? { ...emptyPlan(space.protocol, space.scenario as HuntedScenario, seed), ...delays }),
    faults: withinTolerance(joined(draft.faults, near?.plan.faults), scenario),
    operations: joined(calls, near?.plan.operations),
  });
}

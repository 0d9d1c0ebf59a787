/**
 * Puts a pool of servers onto its machines and keeps them running as it is told: what a container orchestrator does.
 * Service discovery lists a server while it is wanted and has said that it is ready.
 */

import type { ProcessId } from '../../algorithms/environment.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { createDraw } from '../../core/distributions/create-draw.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { InstanceObservation, NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { CallWatcher } from '../../measure/pools/call-log.ts';
import type { ServerFlow } from '../../verify/server-flow.ts';
import { createDiscoveryUpdates, type UpdateChannel } from './discovery-updates.ts';
import { type CalledServices, installEgresses } from './egress/install-egresses.ts';
import { fillUp, moveServers } from './keep-size.ts';
import { createPlacement, type ServerPlacement } from './placement.ts';
import type { PoolSpec } from './pool.ts';
import { PoolLedger } from './pool-ledger.ts';
import type { PoolView } from './pool-view.ts';
import { ArrivalPrefetch, MANY_SERVERS } from './prefetch-arrival.ts';
import { prefetchEnds } from './prefetch-ends.ts';
import { relativeWeights } from './relative-weights.ts';
import { createAnalyst, type RunningAnalysis } from './releases/analyse-release.ts';
import { DefectiveServer } from './releases/defective-server.ts';
import { isGuided, routesTraffic } from './releases/release.ts';
import { releasedPool } from './releases/released-pool.ts';
import { scheduleReleases } from './releases/schedule-releases.ts';
import type { ServerNews, ServerWatcher } from './scaling/server-watcher.ts';
import { PoolServer, type RequestObserver, type ServerObserver, type ServerParts, type ServerState } from './server.ts';
import { type CallsOver, createServerCalls } from './server-calls.ts';
import { ServerJobs } from './server-job.ts';
import { BEFORE_THE_RUN, initialState, isWanted, type ServerSlot } from './server-slot.ts';

/**
 * A pool as clients, faults, autoscalers and observers know it. A `ServiceView` (faults/world.ts), too.
 *
 * Where a release puts new servers beside the old ones, each machine has two `servers`: callers see both, the second ones behind all
 * of the first. To everybody else a server is that of a machine, whichever of the two it is, by its number in `spec.nodes`.
 */
export interface Pool extends PoolView {
  readonly placement: ServerPlacement;
  /** Its machines: `spec.nodes`. */
  replicas(): readonly NodeId[];
  /** RangeError: servers of a pool are equals. */
  leader(): never;
  /** `off`: not wanted, or being restarted; `down`: its machine is. */
  state(server: number): ServerState | 'off' | 'down';
  /** Whether it is to run: false from `drainAndStop` on. */
  wanted(server: number): boolean;
  /**
   * From now on a control plane learns of deaths instead of knowing them, and callers hear of changes through it. Once, before
   * the boot.
   */
  followControlPlane(channel: UpdateChannel): void;
  /** Whether somebody is there who could scale it. */
  steered(): boolean;
  /**
   * Whether its machine is heard, as far as a control plane knows, and nobody works on it: the others are neither listed nor
   * free.
   */
  heard(server: number): boolean;
  setHeard(server: number, heard: boolean): void;
  /** It is wanted there no more, and nobody there can be told. Ends with its machine, or by `drainAndStop` or `start`. */
  abandon(server: number): void;
  abandoned(server: number): boolean;
  /** Starts servers on free machines for those that were abandoned. */
  replace(): void;
  /** Starts a server that is off; one that is draining or abandoned is started again when it has ended. Otherwise no effect. */
  start(server: number): void;
  /**
   * The server leaves service discovery, serves on for `preStop` (default 0) and then takes no new requests. It ends when it has
   * nothing left, after `spec.drain` at the latest.
   */
  drainAndStop(server: number, preStop?: Micros): void;
  /** Drains it in the same way, ends it and starts it again. */
  restart(server: number, preStop?: Micros): void;
  /** The `preStop` after which callers have heard that a server has left service discovery. */
  readonly preStop: Micros;
  /**
   * Drains a machine for maintenance: its server moves to a free machine, and nothing starts there until the returned function
   * is called. That function also restarts a server that has found no other machine.
   */
  vacate(machine: number): () => void;
  /** Moves the servers of drained machines to machines that have become free since. */
  moveDrained(): void;
  /** Releases are held to so many missing servers until the answer is called, whatever they may miss otherwise. */
  limitMissing(servers: number): () => void;
  /** Nothing runs on the machine. */
  isEmpty(machine: number): boolean;
  /** Tells an observer of calls from now on; one at most. */
  watchCalls(watcher: CallWatcher): void;
  /** When the requests that are at a server now have arrived. */
  arrivals(server: number): readonly Micros[];
  /** Requests at all servers, waiting and in progress. */
  pending(): number;
  /** Request-microseconds that requests have waited at the server up to now, over all of its lives. */
  waited(server: number): number;
  /** The books of each server, over all of its lives. */
  flows(): readonly ServerFlow[];
  /** Tells whoever runs the pool what becomes of its servers; one at most. */
  watchServers(watcher: ServerWatcher): void;
}

/** Of the end of a server: callers have heard that it is about to go. */
const OFF_ALL_LISTS = 1;

/** All of it before `cluster.boot`. RangeError for a call to an unknown service. */
export function installPool(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  spec: PoolSpec,
  seed: number,
  services: CalledServices,
): Pool {
  const { name: service } = spec;
  const callers: ProcessId[] = [];
  const known = new Set<ProcessId>();
  let controlPlane: UpdateChannel | undefined;
  const news = createDiscoveryUpdates(kernel, () => controlPlane);
  const balancerShare = sharesOf(services.balancerZones(service));
  let watcher: ServerWatcher | undefined;
  let calls: CallWatcher | undefined;

  const size = spec.nodes.length;
  const placement = createPlacement(spec, cluster.topology.nodes);
  const initial = new Set(placement.toStart(placement.machines, [], spec.initial));
  /** Where both of a machine may be at once. */
  const doubled = spec.releases.some(isGuided);
  const isAnalysed = spec.releases.some((release) => isGuided(release) && release.analysis !== undefined);
  /** By machine: which of its servers is the one that scaling and repairs are about. */
  const first = Int32Array.from(spec.nodes, (_, machine) => machine);
  const firstOf = (machine: number): ServerSlot => places[first[machine]];
  const numbersOf = (machine: number): readonly number[] => (doubled ? [machine, machine + size] : [machine]);
  const secondOf = (machine: number): number => 2 * machine + size - first[machine];

  const publish = ({ node, price }: ServerSlot, server: number, change: InstanceObservation['change']): void => {
    const second = server < size ? {} : ({ second: true } as const);
    trace.publish({ kind: 'instance', time: kernel.now, service, node, change, price, ...second });
  };
  const tellWatcher = (server: number, news: ServerNews): void => {
    if (first[server % size] === server) watcher?.state(server % size, news);
  };

  function list(server: number): void {
    const place = places[server];
    const listed = place.intent === 'on' && !place.hidden && place.heard && place.living?.state === 'ready';
    if (listed === place.listed) return;
    place.listed = listed;
    news.tell(server);
  }

  const end = kernel.register(
    (server, stage) => {
      const place = places[server];
      if (stage === OFF_ALL_LISTS) {
        if (place.intent !== 'on') place.living?.drain();
        return;
      }
      place.end = 0;
      const again = place.intent === 'restarting';
      place.intent = place.intent === 'vacating' ? 'vacated' : 'off';
      cluster.switchOff(place.processes);
      list(server);
      if (again) switchOn(server);
      else publish(place, server, 'stopped');
      releases.changed();
    },
    { name: `end of a server of ${service}`, node: (server) => places[server].node },
  );

  function switchOn(server: number): void {
    places[server].intent = 'on';
    cluster.switchOn(places[server].processes);
  }

  function endAtOnce(place: ServerSlot, server: number): void {
    if (place.end === 0) place.end = kernel.after(0, end, server);
    else kernel.rearm(place.end, 0);
  }

  /** For `preStop` it still takes what callers send who have not heard of it. */
  function drain(server: number, intent: 'stopping' | 'restarting' | 'vacating', preStop = 0): void {
    const place = places[server];
    place.intent = intent;
    place.readySince = Number.POSITIVE_INFINITY;
    list(server);
    // One that was abandoned may be on its way out already.
    if (place.end === 0) place.end = kernel.after(place.living === undefined ? 0 : preStop + spec.drain, end, server);
    if (preStop > 0) kernel.after(preStop, end, server, OFF_ALL_LISTS);
    else place.living?.drain();
  }

  function stateChanged(server: number, state: ServerState): void {
    const place = places[server];
    publish(place, server, state === 'starting' ? 'started' : state);
    if (place.readySince === BEFORE_THE_RUN) return;
    place.readySince = state === 'ready' && place.intent === 'on' ? kernel.now : Number.POSITIVE_INFINITY;
    tellWatcher(server, state);
    list(server);
    // It was to end and has crashed instead: it is not to start again first.
    if (state === 'starting' && place.end > 0) kernel.rearm(place.end, 0);
    releases.changed();
  }

  const nodesOfPlaces = doubled ? [...spec.nodes, ...spec.nodes] : spec.nodes;
  const jobs = new ServerJobs();
  const ledger = new PoolLedger({
    service,
    nodes: nodesOfPlaces,
    jobs,
    kernel,
    trace,
    answered: (sojourn) => watcher?.answered(sojourn),
  });
  const observer: ServerObserver = {
    state: stateChanged,
    empty: (server) => void kernel.rearm(places[server].end, 0),
  };
  const serverParts: ServerParts = {
    spec,
    calendar: kernel,
    compute: cluster.compute,
    callers,
    observer,
    books: isAnalysed ? countedFor() : ledger,
    jobs,
  };
  cluster.prefetchComputing(prefetchEnds(cluster, serverParts));
  const prices = new Map(
    spec.scaling?.nodePools.flatMap(({ nodes, pricePerHour }) => nodes.map((node) => [node, pricePerHour])),
  );
  const readinessTime = createDistribution(spec.startUp.readiness);

  /** What servers of the version that is looked at do with their requests. */
  function countedFor(): RequestObserver {
    return {
      present: (server) => ledger.present(server),
      arrived: (server) => ledger.arrived(server),
      started: (server) => ledger.started(server),
      ended(server, job, outcome, late) {
        if (analysed?.version === places[server].version && outcome !== 'cancelled') {
          analysed.count(outcome === 'ok' && !late, kernel.now - jobs.arrivedOn(job));
        }
        ledger.ended(server, job, outcome, late);
      },
      refused(server, request) {
        const { version, living } = places[server];
        // Whoever is starting or going is no worse for it.
        if (analysed?.version === version && living?.state === 'ready') analysed.count(false, 0);
        ledger.refused(server, request);
      },
    };
  }

  function addServer(node: NodeId, server: number): ServerSlot {
    const { zone, name: machineName } = cluster.topology.nodes[node];
    const name = server < size ? machineName : `${machineName}/2`;
    const processName = `${service}@${name}`;
    const readiness = createDraw(readinessTime, seed, `readiness/${processName}`);
    const hiccup = createHiccups(spec, seed, processName);
    const luck = randomStream(seed, `defect/${processName}`);
    const egresses = installEgresses({ spec, node, server, name: processName, services });
    const process: ProcessId = cluster.addProcess({
      name: processName,
      service,
      node,
      transport: spec.transport,
      create(environment) {
        const calls =
          egresses.length === 0
            ? undefined
            : (finish: CallsOver) =>
                createServerCalls(environment, { jobs, calls: spec.calls, egresses, seed, service }, finish);
        const plan = { server, readiness, hiccup, calls, established: place.readySince === BEFORE_THE_RUN };
        const { version: release } = place;
        const defect = spec.releases[release - 1]?.bad;
        const spoiled = (session: number): void =>
          trace.publish({ kind: 'defect', time: kernel.now, service, release, session });
        place.living =
          defect === undefined
            ? new PoolServer(environment, serverParts, plan)
            : new DefectiveServer(environment, serverParts, plan, defect, luck, spoiled);
        prefetch?.started(server, place.living);
        return place.living;
      },
      ended() {
        place.living = undefined;
        place.readySince = Number.POSITIVE_INFINITY;
        jobs.clear(server, (job) => ledger.ended(server, job, 'lost', false));
        // Whoever has not ended it has to learn of it.
        tellWatcher(server, controlPlane === undefined || place.intent === 'off' ? 'gone' : 'down');
        if (place.intent === 'abandoned') endAtOnce(place, server);
      },
    });
    const place: ServerSlot = {
      process,
      node,
      name,
      zone,
      weight: weights[server % size],
      processes: [process, ...egresses.map((egress) => egress.process)],
      price: prices.get(node) ?? spec.pricePerHour,
      ...initialState(initial.has(server)),
    };
    return place;
  }

  const weights = relativeWeights(spec.weights);
  const places: readonly ServerSlot[] = [
    ...spec.nodes.map(addServer),
    ...(doubled ? spec.nodes.map((node, machine) => addServer(node, machine + size)) : []),
  ];
  for (const { intent, processes } of places) if (intent === 'off') cluster.switchOff(processes);

  const processes = places.map(({ process }) => process);
  const prefetch =
    size < MANY_SERVERS ? undefined : new ArrivalPrefetch(cluster, serverParts, processes, nodesOfPlaces);

  /** Of those who work on its machines. */
  const limits = new Set<{ readonly servers: number }>();
  const workedOn = new Set<number>();

  const pool: Pool = {
    name: service,
    spec,
    placement,
    trafficSplit: spec.releases.some(routesTraffic) ? { share: undefined, isCanary: () => false } : undefined,
    servers: places,
    processes,
    prefetch,
    listed: (server) => places[server].listed,
    onListed: news.listen,
    load: (server) => ledger.present(server),
    called() {
      calls?.called(kernel.now);
      return kernel.now;
    },
    answered: (madeAt) => calls?.answered(madeAt),
    balancerShare,
    addCaller(process) {
      if (known.has(process)) return;
      known.add(process);
      callers.push(process);
    },
    replicas: () => spec.nodes,
    leader() {
      throw new RangeError(`${service} is a pool of servers, none of which leads`);
    },
    state(machine) {
      const { intent, living } = firstOf(machine);
      return living?.state ?? (intent === 'off' ? 'off' : 'down');
    },
    wanted: (machine) => isWanted(firstOf(machine)),
    followControlPlane(channel) {
      controlPlane = channel;
    },
    steered: () => controlPlane?.works() !== false,
    heard: (machine) => places[machine].heard && !workedOn.has(machine),
    setHeard(machine, heard) {
      for (const server of numbersOf(machine)) {
        places[server].heard = heard;
        list(server);
      }
      const { intent, living } = firstOf(machine);
      if (!heard) watcher?.state(machine, 'silent');
      else if (intent === 'on' && living?.state === 'ready') watcher?.state(machine, 'ready');
    },
    abandon(machine) {
      for (const server of numbersOf(machine)) {
        const place = places[server];
        if (place.intent === 'off' || place.intent === 'abandoned') continue;
        place.intent = 'abandoned';
        list(server);
        tellWatcher(server, 'abandoned');
        if (place.living === undefined) endAtOnce(place, server);
        releases.changed();
      }
    },
    abandoned: (machine) => firstOf(machine).intent === 'abandoned',
    replace() {
      if (watcher === undefined) fillUp(pool);
      else watcher.replace();
    },
    start(machine) {
      const version = releases.versionToStart();
      if (isWanted(firstOf(machine))) return;
      if (firstOf(machine).intent === 'off' && places[machine].intent === 'off') first[machine] = machine;
      Object.assign(firstOf(machine), { version, hidden: false });
      startAgain(first[machine]);
    },
    preStop: 2 * spec.routing.discovery,
    drainAndStop(machine, preStop) {
      stop(first[machine], preStop);
      if (doubled) stop(secondOf(machine), preStop);
    },
    restart(machine, preStop) {
      if (firstOf(machine).intent === 'on') drain(first[machine], 'restarting', preStop);
    },
    vacate(machine) {
      workedOn.add(machine);
      for (const server of numbersOf(machine)) if (isWanted(places[server])) drain(server, 'vacating', pool.preStop);
      pool.moveDrained();
      return () => {
        workedOn.delete(machine);
        for (const server of numbersOf(machine)) {
          const place = places[server];
          if (place.intent === 'vacated') switchOn(server);
          else if (place.intent === 'vacating') place.intent = 'restarting';
        }
      };
    },
    moveDrained: () => moveServers(pool, workedOn, watcher),
    limitMissing(servers) {
      const limit = { servers };
      limits.add(limit);
      return () => {
        limits.delete(limit);
        releases.changed();
      };
    },
    isEmpty: (machine) => machine < 0 || numbersOf(machine).every((server) => places[server].living === undefined),
    pending: () => places.reduce((sum, _, server) => sum + ledger.present(server), 0),
    waited: (machine) => ledger.waited(machine) + (doubled ? ledger.waited(machine + size) : 0),
    flows: () =>
      spec.nodes.map((_, machine) =>
        numbersOf(machine)
          .map((server) => ledger.flow(server, places[server].living, jobs.at(server)))
          .reduce(addFlows),
      ),
    watchServers(next) {
      watcher = next;
    },
    watchCalls(next) {
      calls = next;
    },
    arrivals: (machine) => numbersOf(machine).flatMap((server) => jobs.at(server).map((job) => jobs.arrivedOn(job))),
  };

  function startAgain(server: number): void {
    const place = places[server];
    const again = workedOn.has(server % size) ? 'vacating' : 'restarting';
    if (place.intent === 'stopping') place.intent = again;
    else if (place.intent === 'abandoned') drain(server, again);
    else if (place.intent === 'off' && again === 'vacating') place.intent = 'vacated';
    else if (place.intent === 'off') switchOn(server);
  }

  function stop(server: number, preStop = 0): void {
    const place = places[server];
    if (place.intent === 'on' || place.intent === 'abandoned') drain(server, 'stopping', preStop);
    else if (place.intent === 'restarting' || place.intent === 'vacating') place.intent = 'stopping';
    else if (place.intent === 'vacated') place.intent = 'off';
    releases.changed();
  }

  let analysed: (RunningAnalysis & { readonly version: number }) | undefined;
  const analyst = isAnalysed
    ? createAnalyst(cluster, kernel, {
        name: service,
        calledAs: [service],
        nodes: spec.nodes,
        machines: () => spec.nodes.filter((_, machine) => pool.wanted(machine)),
        ready: () => places.filter(({ listed }) => listed).length,
        waited: () => spec.nodes.reduce((sum, _, machine) => sum + pool.waited(machine), 0),
      })
    : undefined;
  const releases = scheduleReleases(
    kernel,
    trace,
    service,
    spec.releases,
    releasedPool(pool, {
      ...{ slots: places, first, secondOf, drained: workedOn, limits },
      ...{ start: startAgain, stop, list, tell: tellWatcher },
    }),
    ({ analysis }, version, failed) => {
      if (analysis === undefined || analyst === undefined) return undefined;
      const isServing = (): boolean => places.some((place) => place.listed && place.version === version);
      analysed = { ...analyst(analysis, failed, isServing), version };
      return analysed;
    },
  );
  return pool;
}

/** What the two servers of a machine have done together. */
const addFlows = (a: ServerFlow, b: ServerFlow): ServerFlow => ({
  ...a,
  arrived: a.arrived + b.arrived,
  waiting: a.waiting + b.waiting,
  inProgress: a.inProgress + b.inProgress,
  arrivals: [...a.arrivals, ...b.arrivals],
  waited: a.waited + b.waited,
  waitingIntegral: a.waitingIntegral + b.waitingIntegral,
  presentIntegral: a.presentIntegral + b.presentIntegral,
});

/** How often each of the names is among them, as a share. */
function sharesOf(names: readonly string[]): (name: string) => number {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return (name) => (counts.get(name) ?? 0) / names.length;
}

const NO_HICCUP = (): number => 0;

/** Stream `hiccup/<process>`: a draw for whether there is one, and those of its length. */
function createHiccups({ hiccup }: PoolSpec, seed: number, process: string): () => number {
  if (hiccup === undefined) return NO_HICCUP;
  const { chance } = hiccup;
  const time = createDistribution(hiccup.time);
  const random = randomStream(seed, `hiccup/${process}`);
  return () => (random() < chance ? time.sample(random) : 0);
}

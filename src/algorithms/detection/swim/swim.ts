/**
 * SWIM: each member probes one other in every period, through others if it does not answer, and what is found out rides on
 * the probes as gossip. A member sends the same few messages however large the group is.
 *
 * Source: A. Das, I. Gupta and A. Motivala, "SWIM: Scalable weakly-consistent infection-style process group membership
 * protocol" (DSN 2002), with the rules and defaults of hashicorp/memberlist on a local network. Lifeguard's three parts can
 * be switched on one by one; `lifeguard` has them all. Not here: that memberlist also probes over TCP, encryption, and
 * members that join or leave: the group is known. That who was away is looked for again is a rule of Serf.
 */
import type { Parameters } from '../../../core/parameters.ts';
import { MILLISECOND, SECOND } from '../../../core/time.ts';
import type { DetectionAlgorithm } from '../detector.ts';
import { createMember } from './member.ts';

const OFF = { default: false, source: 'Das et al. 2002 do without' } as const;

export const swimOptions = {
  probeInterval: {
    type: 'duration',
    doc: 'the protocol period: each member probes one other in it',
    default: SECOND,
    source: 'memberlist, LAN: ProbeInterval; 5 s for WAN',
    min: 1000,
  },
  probeTimeout: {
    type: 'duration',
    doc: 'after so long without an answer others are asked to probe',
    default: 500 * MILLISECOND,
    source: 'memberlist, LAN: ProbeTimeout; 3 s for WAN',
    min: 1000,
  },
  indirectProbes: {
    type: 'integer',
    doc: 'how many others are asked',
    default: 3,
    source: 'memberlist: IndirectChecks',
    min: 0,
    max: 100,
  },
  targets: {
    type: { oneOf: ['round-robin', 'random'] },
    doc: 'whom to probe: everybody once, in an order drawn anew each time, or whoever is drawn',
    default: 'round-robin',
    source: 'Das et al. 2002, §4.3: detected after 2n − 1 periods at most',
  },
  suspicionMultiplier: {
    type: 'number',
    doc: 'a suspected member has so many periods, times log10 of the group, to refute it',
    default: 4,
    source: 'memberlist, LAN: SuspicionMult; 6 for WAN',
    min: 0,
    max: 1000,
  },
  gossipInterval: {
    type: 'duration',
    doc: 'news that no probe has carried away is sent by itself this often',
    default: 200 * MILLISECOND,
    source: 'memberlist, LAN: GossipInterval; 500 ms for WAN',
    min: 1000,
  },
  gossipNodes: {
    type: 'integer',
    doc: 'to so many members each time',
    default: 3,
    source: 'memberlist, LAN: GossipNodes; 4 for WAN',
    min: 0,
    max: 100,
  },
  gossipToTheDead: {
    type: 'duration',
    doc: 'also to those that failed up to so long ago, so that they can refute it',
    default: 30 * SECOND,
    source: 'memberlist, LAN: GossipToTheDeadTime; 60 s for WAN',
    min: 0,
  },
  retransmitMultiplier: {
    type: 'integer',
    doc: 'each member passes a piece of news on so many times, times log10 of the group',
    default: 4,
    source: 'memberlist: RetransmitMult',
    min: 1,
    max: 1000,
  },
  exchangeInterval: {
    type: 'duration',
    doc: 'from one exchange of all that is known with some member to the next; longer in groups above 32',
    default: 30 * SECOND,
    source: 'memberlist, LAN: PushPullInterval; 60 s for WAN',
    min: 1000,
  },
  reconnectInterval: {
    type: 'duration',
    doc: 'how often a failed member is looked for again',
    default: 30 * SECOND,
    source: 'Serf: ReconnectInterval',
    min: 1000,
  },
  tags: {
    type: 'size',
    doc: 'what a member says about itself whenever it says that it is alive: less news fits into a packet',
    default: 0,
    source: 'memberlist: NodeMeta, 512 B at most; 115 B of an agent of Consul 1.7',
    min: 0,
    max: 512,
  },
  lhaProbe: {
    type: 'boolean',
    doc: "Lifeguard's LHA-Probe: who misses answers that were due gives others more time",
    ...OFF,
    swarm: [false, true],
  },
  lhaSuspicion: {
    type: 'boolean',
    doc: "Lifeguard's LHA-Suspicion: suspicion lasts long, unless independent accusers confirm it",
    ...OFF,
    swarm: [false, true],
  },
  buddy: {
    type: 'boolean',
    doc: "Lifeguard's Buddy System: a probe tells a suspected member that it is suspected",
    ...OFF,
    swarm: [false, true],
  },
  maxAwareness: {
    type: 'integer',
    doc: 'LHA-Probe: periods are stretched up to so many times',
    default: 8,
    source: 'memberlist: AwarenessMaxMultiplier',
    min: 1,
    max: 1000,
  },
  suspicionMaxMultiplier: {
    type: 'number',
    doc: 'LHA-Suspicion: how many times as long it lasts while nobody confirms it',
    default: 6,
    source: 'memberlist: SuspicionMaxTimeoutMult',
    min: 1,
    max: 1000,
  },
} satisfies Parameters;

type Flag = 'lhaProbe' | 'lhaSuspicion' | 'buddy';
export type SwimOptions = Readonly<Record<Exclude<keyof typeof swimOptions, Flag | 'targets'>, number>> &
  Readonly<Record<Flag, boolean>> & { readonly targets: 'round-robin' | 'random' };

export const swim: DetectionAlgorithm = {
  name: 'swim',
  summary: 'each member probes one other in a period, directly and through others, and gossips what it finds',
  source: 'Das, Gupta and Motivala, DSN 2002; hashicorp/memberlist',
  options: swimOptions,
  rhythm: (values) => (values as SwimOptions).probeInterval,
  check(values) {
    const { probeInterval, probeTimeout } = values as SwimOptions;
    if (probeTimeout < probeInterval) return undefined;
    return {
      option: 'probeTimeout',
      message: 'the period would be over before others are asked',
      expected: 'a probeTimeout below the probeInterval',
    };
  },
  create: (environment, values) => createMember(environment, values as SwimOptions),
};

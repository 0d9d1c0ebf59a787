/** The messages about scenarios that rare-event sampling cannot handle. */
import { quote, say } from '../problems/phrases.ts';
import type { FaultMemory } from './compile-rare-events.ts';

/** Why rare-event sampling cannot handle a fault, and what it can handle. */
const MEMORIES: Readonly<Record<FaultMemory, readonly [why: string, expected: string]>> = {
  'fixed-time': ['a fault cannot be injected at fixed times', 'mtbf or every, with an exponential distribution'],
  gap: ['the time between failures must be memoryless', 'an exponential distribution, such as {exponential: 30d}'],
  bounds: ['a fault must be equally likely at all times', 'no from, to or limit'],
  burst: ['faults must be independent of each other', 'no burst; an outage of each rack or zone can take its place'],
  endless: ['every fault must end by itself', 'for: how long it lasts'],
  heal: ['every fault must end by itself, without heal', 'for or repair: how long it lasts'],
};

export const rareEventMessages = {
  rareEventsRepaired: () =>
    say('conflict', 'rareEvents needs faults that end by themselves, without repair rules', {
      expected: 'repair: none',
    }),
  rareEventsOnTheMove: () =>
    say('conflict', 'rareEvents needs identical cycles, and run-on moves the store to other nodes', {
      expected: 'either rareEvents or run-on',
    }),
  rareEventsWithRecovery: () =>
    say('conflict', 'rareEvents needs identical cycles, and restores and configuration changes depend on the time', {
      expected: 'either rareEvents, or data faults and configChanges',
    }),
  rareEventsWithoutProbe: () =>
    say('missing-key', 'rare events are measured by probes, and no client is one', {
      expected: 'a client such as probes: {kind: probe, target: store, every: 1s}',
    }),
  rareEventsUnsteady: (client: string) =>
    say('conflict', `rareEvents needs a steady load, which client ${quote(client)} does not have`, {
      expected: 'probes, and clients with poisson or constant arrivals',
    }),
  rareEventsElsewhere: (service: string) =>
    say('conflict', `rareEvents cannot sample ${service} in this system`, {
      expected: 'replicated stores alone, file systems alone, or no rareEvents',
    }),
  rareEventsWithoutFaults: () =>
    say('missing-key', 'there are no faults, so there are no rare events', {
      expected: 'faults such as {crash: each node, mtbf: {exponential: 30d}, repair: 10min}',
    }),
  rareEventsUnplanned: () =>
    say(
      'questionable',
      'rareEvents samples the time after all maintenance, so its estimate omits downtime from maintenance',
      {
        expected: 'no maintenance, or no rareEvents',
      },
    ),
  rareEventsWithMemory: (memory: FaultMemory) =>
    say('conflict', `with rareEvents, ${MEMORIES[memory][0]}`, { expected: MEMORIES[memory][1] }),
};

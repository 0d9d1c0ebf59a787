/** The messages about services of kind `replicated-store` in scenario files. */
import { anyOf, list, quote, say } from '../../../scenario/problems/phrases.ts';

export const storeMessages = {
  needsNoConfiguration: (scheme: string) => say('conflict', `${scheme} does not use a configuration store`),
  keepsNoConfiguration: (name: string, stores: readonly string[]) =>
    say('unknown-name', `${quote(name)} cannot be the configuration store`, {
      expected:
        stores.length === 0
          ? 'a store with a consensus protocol'
          : `a store with a consensus protocol: ${stores.join(', ')}`,
    }),
  takesNoSentinels: (store: string) =>
    say('conflict', `${store} cannot have Sentinels`, {
      expected: 'replication: primary-backup, without a store under configuration',
    }),
  manySentinels: (most: number) => say('out-of-range', 'too many Sentinels', { expected: `at most ${most}` }),
  tooFewSentinels: (store: string, count: number, needed: number) =>
    say(
      'questionable',
      needed > count
        ? `${store} never fails over: that needs ${needed} Sentinels, and it has ${count}`
        : `${store} cannot fail over when a Sentinel fails with the primary's node: that needs ${needed} Sentinels, and ${count - 1} would be left`,
      {
        expected: `sentinels: ${2 * Math.max(2, needed) - 1} for Sentinels on nodes of their own, or the nodes on which they run`,
      },
    ),
  onlyWithConsensus: (key: string, scheme: string) =>
    say('conflict', `${key}: only with a consensus protocol, not with ${scheme}`),
  hasNoStateMachine: (scheme: string) =>
    say('conflict', `${scheme} takes no stateMachine: it does not order the commands of different keys`, {
      expected: 'no stateMachine, or a store with consensus',
    }),
  staysWhereItIs: (scheme: string) =>
    say('conflict', `${scheme} cannot move to other nodes: the replicas of each key are fixed`, {
      expected: 'no run-on, or a store with consensus, primary-backup, chain or craq',
    }),
  hasNoLeader: (scheme: string) =>
    say('conflict', `${scheme} has no leader to which its replicas could forward requests`, {
      expected:
        'no forwarding and the default client library, or a store with consensus, primary-backup, chain or craq',
    }),
  needsForwarding: (library: string) =>
    say('conflict', `${library} follows no redirects, so the replicas must forward its requests`, {
      expected: 'forwarding: true, or clientLibrary: session-client',
    }),
  forwardsNothing: (store: string) =>
    say('questionable', `forwardingTimeout has no effect, because ${store} forwards no requests`, {
      expected: 'forwarding: true beside it',
    }),
  notAnEndpoint: (name: string, store: string, known: readonly string[]) =>
    say('unknown-name', `${quote(name)} is not a member of ${store}`, {
      expected: `all, local, or some of ${list(known)}`,
    }),
  onlyBeside: (key: string, other: string) => say('conflict', `${key} needs ${other}, which is missing`),
  notAVersion: (version: string, protocol: string, known: readonly string[]) =>
    say('unknown-name', `${quote(version)} is not a version of ${protocol}`, { expected: anyOf(known) }),
  versionWithoutRestart: () =>
    say('conflict', 'a version is installed by a restart', { expected: 'restart: n1 beside it, or finalize' }),
  refusedByScheme: (operation: string, service: string, scheme: string, known: readonly string[]) =>
    say(
      'conflict',
      `${service} does not support ${operation}: ${scheme} replication with these options cannot carry it out`,
      {
        expected: list(known),
      },
    ),
  tooManySpares: (spares: number, free: number) =>
    say('out-of-range', `${spares} spares are more than the ${free} nodes without another role`, {
      expected: 'fewer spares, or `instances`, which adds nodes for them',
    }),
  nodesAndVoters: () =>
    say('conflict', 'both nodes and voters are given', {
      expected: 'voters (who votes), or nodes (where it runs, all but learners and spares vote)',
    }),
  stopsNeededVoter: (service: string) =>
    say(
      'questionable',
      `remove-first stops a replica without which ${service} has no quorum, so the store may never recover`,
      {
        expected: 'order: learner-first',
      },
    ),
  manyVoters: (count: number, service: string) =>
    say(
      'questionable',
      `${count} nodes vote in ${service}: every write waits for ${Math.floor(count / 2) + 1} of them`,
      {
        expected: 'voters: with 3 to 9 nodes, the others as learners or not at all',
      },
    ),
  callOfShards: (store: string) =>
    say('conflict', `${store} has several shards, and only clients can call those`, {
      expected: 'a store without shards',
    }),
};

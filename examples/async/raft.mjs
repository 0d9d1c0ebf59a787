// A Raft with classes and async/await as a protocol definition, and as a plug-in.
import { defineSystem } from 'fivenines';
import { asyncNode } from 'fivenines/testing';

export const raft = defineSystem({
  name: 'async-raft',
  nodes: { server: 3 },
  create: await asyncNode(new URL('./raft-node.mjs', import.meta.url)),
  isLeader: ({ role }) => role === 'leader',
  operations: [{ f: 'read' }, { f: 'write' }],
  stamp: ({ f }, call) => (f === 'write' ? { f, value: call } : { f }),
  model: 'register',
  always: {
    'election-safety': ({ nodes }) => {
      const terms = nodes.filter(({ state }) => state.role === 'leader').map(({ state }) => state.term);
      return new Set(terms).size === terms.length;
    },
  },
  succeedsAfterHealing: true,
});

export default ({ registerSystem }) => registerSystem(raft);

/** The forms of `target.ts`, for people: each with names that a scenario of its own would replace. */
export const TARGET_FORMS: readonly { readonly name: string; readonly summary: string }[] = [
  { name: 'n1', summary: 'that node' },
  { name: 'n1 and n2', summary: 'the union of two targets; any forms can be joined, except `rest` and `each`' },
  { name: 'control-plane', summary: "the control plane's node, which monitors the nodes of pools and batch clusters" },
  {
    name: 'web@a',
    summary:
      "the machine of client web in zone a, for network faults; a replicated store's scripted client can also crash",
  },
  { name: 'all nodes', summary: 'every server' },
  { name: 'zone a', summary: 'all nodes of the zone, including client machines; likewise `rack r1` and `region eu`' },
  { name: 'nodes of store', summary: 'the servers that run this service' },
  { name: 'leader of store', summary: 'the node that is leader when the fault is injected' },
  {
    name: 'a follower of store',
    summary: 'a random replica that does not lead; `2 followers of store`, `followers of store`',
  },
  {
    name: 'a minority of store',
    summary: 'the largest random set of replicas that leaves a quorum; `a majority of store` is one more',
  },
  {
    name: 'a random node',
    summary:
      'drawn again at each occurrence; also `2 random nodes in zone a`, `a random zone`, `a random node of store`',
  },
  {
    name: 'each node',
    summary:
      'each node fails on its own independent schedule; also `each node of store`, `each rack in region eu`, `each zone`',
  },
  { name: 'rest', summary: 'all nodes, including client machines, that are in no other group of the fault' },
];

/** The forms of `target.ts`, for people: each with names that a scenario of its own would replace. */
export const TARGET_FORMS: readonly { readonly name: string; readonly summary: string }[] = [
  { name: 'n1', summary: 'the node with this name' },
  {
    name: 'n1 and n2',
    summary: 'the union of two targets of any form in this table, except `rest` and the forms that begin with `each`',
  },
  { name: 'control-plane', summary: "the control plane's node, which monitors the nodes of pools and batch clusters" },
  {
    name: 'web@a',
    summary:
      'the machine in zone a from which the client named web sends its requests. Only network faults can target it. As an exception, the machine of a scripted client that calls a replicated store can also crash',
  },
  { name: 'all nodes', summary: 'every node, except the machines of clients and the control plane' },
  { name: 'zone a', summary: 'all nodes of the zone, including client machines; likewise `rack a/r1` and `region eu`' },
  { name: 'nodes of store', summary: 'the nodes that run this service' },
  { name: 'leader of store', summary: 'the node that is leader when the fault is injected' },
  {
    name: 'a follower of store',
    summary:
      'a random replica that does not lead, and that runs if any does. `2 followers of store` selects two, and `followers of store` all of them',
  },
  {
    name: 'a minority of store',
    summary: 'as many random replicas as can fail without losing the quorum; `a majority of store` is one replica more',
  },
  {
    name: 'a server of store',
    summary:
      'a random node that has a server of the service when the fault is injected; `a spare of store` is a free node of a pool',
  },
  {
    name: 'a random node',
    summary:
      'a node that is drawn anew each time the fault is injected; also `2 random nodes in zone a`, `a random zone`, `a random node of store`',
  },
  {
    name: 'each node',
    summary:
      'each node fails on its own independent schedule; also `each node of store`, `each rack in region eu`, `each zone`',
  },
  {
    name: 'rest',
    summary: 'in a fault between groups, such as a partition: all nodes and client machines that no other group names',
  },
];

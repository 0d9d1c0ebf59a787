/** Leader election by a lock: who goes on when its lease is over, and what should have stopped its writes. */
import type { Mutant } from '../mutant.ts';

export const lockElections: readonly Mutant[] = [
  {
    id: 'H16',
    protocol: 'chubby',
    set: 'seen',
    wrong: 'a session is relied on for a whole lease from the response to a renewal, not from its request',
    source: 'Burrows 2006, §2.8: the client allows for the time that the reply was in flight',
    properties: ['mutual-exclusion', 'lease-gap'],
    pattern:
      'lockDelay 0: the response to a renewal is delayed by a quarter of the lease, and the leader is then cut off from the store. It leads for that much longer than its session lasts, while the next worker takes the lock.',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/election/parts/session.ts',
        find: 'Math.max(0, sentAt + reliance - environment.now())',
        replace: 'reliance',
      },
    ],
  },
  {
    id: 'H17',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'the late response to an abandoned call is taken for the response to the current one',
    source: 'client-go, leaderelection.go: the renew deadline cancels the call in flight',
    properties: ['mutual-exclusion', 'lease-gap', 'fencing', 'lease-takeover', 'exception'],
    pattern:
      'Any options: the renew deadline passes with a call in flight, so two attempts overlap from then on. The response to one read starts a compare-and-set that is lost, the other counts as its success, and the worker leads while another takes the lease.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/election/client-go.ts',
        find: '      if (answered !== call) return;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'H18',
    protocol: 'zookeeper',
    set: 'seen',
    wrong: 'a worker leads as soon as its predecessor is gone, without reading the line again',
    source: 'ZooKeeper recipes, Leader Election: list the children again when the watch fires',
    properties: ['mutual-exclusion', 'lease-gap', 'fencing', 'lease-takeover'],
    pattern:
      'Three workers, any options: the second in line crashes and its session expires. The third starts to lead while the first still does.',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/zookeeper.ts',
        find: '  let leads = false;\n',
        replace: '  let leads = false;\n  let fromOwn: readonly string[] = [];\n',
      },
      {
        file: 'algorithms/election/zookeeper.ts',
        find: '    if (place < 0) join();\n',
        replace: '    fromOwn = nodes.slice(place);\n    if (place < 0) join();\n',
      },
      {
        file: 'algorithms/election/zookeeper.ts',
        find: 'gone: look,',
        replace: 'gone: () => take(fromOwn),',
      },
    ],
  },
  {
    id: 'J17',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'a lease record counts as observed when the attempt began, not when the response arrived',
    source: 'client-go, leaderelection.go: setObservedRecord reads the clock',
    properties: ['lease-gap', 'mutual-exclusion', 'lease-takeover'],
    pattern:
      'The read of a candidate is delayed and returns a renewal made seconds after it was sent. The response to that renewal is slow too, and the leader is then cut off, so the candidate takes over before the guaranteed gap.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/election/client-go.ts',
        find: 'observedTime = environment.now();',
        replace: 'observedTime = now;',
      },
    ],
  },
  {
    id: 'J18',
    protocol: 'chubby',
    set: 'seen',
    wrong: 'a worker recognizes its lock by its own identity, not by its current session',
    source: 'Chubby §2.4 and §2.8: a lock belongs to a session',
    properties: ['mutual-exclusion', 'lease-gap', 'liveness'],
    pattern:
      'The leader is cut off until its session expires, and opens a new one during the lock-delay. It leads under the lock of the old session, and keeps leading when another worker takes the freed lock.',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/election/chubby.ts',
        // biome-ignore lint/suspicious/noTemplateCurlyInString: this is source text.
        find: '!holder.endsWith(` ${own}`)',
        replace: "!holder.includes('/' + environment.identity + '.')",
      },
    ],
  },
  {
    id: 'K1',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'loses the lease without notifying the program, which keeps acting as the leader',
    source: 'kubernetes#23731, #44887',
    properties: ['mutual-exclusion', 'liveness'],
    pattern: 'the leader is cut off from the store but not from its storage',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/client-go.ts',
        find: 'environment.stop();',
        replace: '',
      },
    ],
  },
  {
    id: 'K2',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'keeps acting beyond the end of the lease while a stop hook blocks',
    source: 'cilium PR#42920',
    properties: ['mutual-exclusion'],
    pattern: 'the leader is cut off from the store but not from its storage',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/client-go.ts',
        find: 'environment.stop();',
        replace: 'environment.setTimer(2, leaseDuration);',
      },
      {
        file: 'algorithms/election/client-go.ts',
        find: 'if (timer === RETRY) {',
        replace: 'if (timer === 2) return leads ? undefined : environment.stop();\nif (timer === RETRY) {',
      },
    ],
  },
  {
    id: 'K3',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'a lock without fencing: the storage receives tokens but does not compare them',
    source: 'Jepsen, etcd 3.4.3',
    properties: ['fencing'],
    pattern: 'pause the leader for longer than its lease',
    decisions: 1,
    patches: [
      {
        file: 'service-kinds/worker-group/storage.ts',
        find: '!fence || token >= greatest',
        replace: 'true',
      },
    ],
  },
  {
    id: 'K4',
    protocol: 'client-go',
    set: 'seen',
    wrong: 'judges expiry by the wall-clock time that the holder wrote into the record',
    source: 'client-go, leaderelection.go: only locally measured times count',
    properties: ['mutual-exclusion'],
    pattern: 'the clock of a candidate jumps ahead',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/client-go.ts',
        find: 'observedTime + observedRecord.leaseDuration > now',
        replace: 'observedRecord.renewTime + observedRecord.leaseDuration > environment.wallClock()',
      },
    ],
  },
  {
    id: 'K5',
    protocol: 'zookeeper',
    set: 'seen',
    wrong: 'leads until it is told that its session has expired, which cannot reach it during a partition',
    source: 'Curator’s leader latch stops while the connection is suspended',
    properties: ['mutual-exclusion'],
    pattern: 'the leader is cut off from the store but not from its storage',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/zookeeper.ts',
        find: 'doubted: stop,',
        replace: 'doubted() {},',
      },
    ],
  },
  {
    id: 'K6',
    protocol: 'chubby',
    set: 'seen',
    wrong: 'does not recheck its lock when a session in jeopardy survives',
    source: 'Burrows 2006, §2.8',
    properties: ['liveness'],
    pattern: 'the store is down for longer than the lease',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/election/chubby.ts',
        find: 'confirmed: look,',
        replace: 'confirmed() {},',
      },
    ],
  },
  {
    id: 'K7',
    protocol: 'zookeeper',
    set: 'seen',
    wrong: 'starts to lead while its session is already in doubt, so no later doubt stops it',
    source: 'found by a hunt of this project',
    properties: ['mutual-exclusion'],
    pattern:
      'the leader crashes, the next one’s renewals go unanswered, and it is cut off from the store once it leads',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/election/zookeeper.ts',
        find: ' && session.isReliable()',
        replace: '',
      },
    ],
  },
];

/** A balancer from `export function pick(servers, random, request, environment)`. */
import { toSeconds } from '../../core/time.ts';
import type { Backend, Balancer, BalancerEnvironment } from '../balancing/balancer.ts';
import { balancingAlgorithms, registerBalancing } from '../balancing/registry.ts';
import { chooseFrom, type ListChoice } from './choose-from.ts';
import { commonPart, type Instantiate, type OneFunctionKind, seededRandom } from './one-function.ts';
import { strictPrototype } from './strict-fields.ts';

/** An available server, as far as this balancer knows it. */
export interface PickedServer extends Backend {
  readonly index: number;
  /** The requests that this balancer has sent there, and that have not ended. */
  readonly inFlight: number;
  /** Seconds that the last of its requests took, whether it succeeded or not; 0 before the first. */
  readonly latency: number;
  /** The requests that have failed there since the last success. */
  readonly failures: number;
  /** The requests that have ended there. */
  readonly ended: number;
}

export interface PickedRequest {
  /** The hash of its key, an integer in [0, 2³²). */
  readonly key: number;
  /** Seconds on the balancer's clock. */
  readonly time: number;
}

type ServerRecord = { -readonly [Field in Exclude<keyof PickedServer, keyof Backend | 'index'>]: number };

const SERVER = strictPrototype('a server');
const REQUEST = strictPrototype('the request');

function createBalancer(name: string, instantiate: Instantiate, environment: BalancerEnvironment): Balancer {
  const random = seededRandom(() => environment.random());
  const pick = instantiate(random);
  const common = commonPart(environment);
  const choice: ListChoice = { name, noun: 'balancer', item: 'a server', prototype: SERVER };
  let backends: readonly Backend[] = [];
  let records: ServerRecord[] = [];
  return {
    update(list) {
      const known = new Map(backends.map((backend, position) => [backend.name, records[position]]));
      records = list.map((backend) => known.get(backend.name) ?? { inFlight: 0, latency: 0, failures: 0, ended: 0 });
      backends = list;
    },
    pick({ key }) {
      const positions = [...backends.keys()].filter((position) => environment.available(position));
      if (positions.length === 0) return -1;
      const servers = positions.map((position): Omit<PickedServer, 'index'> => {
        const { name, weight, zone } = backends[position];
        const { inFlight, latency, failures, ended } = records[position];
        return { name, weight, zone, inFlight, latency, failures, ended };
      });
      const request: PickedRequest = { key, time: toSeconds(environment.now()) };
      Object.setPrototypeOf(request, REQUEST);
      return positions[chooseFrom(servers, (list) => pick(list, random, request, common), choice)];
    },
    sent(backend) {
      records[backend].inFlight++;
    },
    ended(backend, latency, ok) {
      const record = records[backend];
      record.inFlight = Math.max(0, record.inFlight - 1);
      record.latency = toSeconds(latency);
      record.failures = ok ? 0 : record.failures + 1;
      record.ended++;
    },
  };
}

export const pickKind: OneFunctionKind = {
  functionName: 'pick',
  noun: 'balancer',
  key: 'balancer',
  isRegistered: (name) => balancingAlgorithms.has(name),
  register: (entry, instantiate) =>
    registerBalancing({
      ...entry,
      complexity: 'pick O(n) and the work of the function, update O(n)',
      create: (environment) => createBalancer(entry.name, instantiate, environment),
    }),
};

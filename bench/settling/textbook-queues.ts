/** Queues whose steady mean latency follows from the formulas of Pollaczek and Khinchine, or of Erlang. */

export interface TextbookQueue {
  readonly name: string;
  /** A scenario without `duration`, `warmup`, `runs` and `seed`. */
  readonly text: string;
  /** Per second. */
  readonly rate: number;
  readonly meanSeconds: number;
}

interface Model {
  readonly servers: number;
  readonly cores: number;
  /** The squared coefficient of variation of the service time. It is 1 with several cores. */
  readonly variation: number;
  serviceTime(seconds: number): string;
}

const exponential = (seconds: number): string => `{exponential: ${seconds}s}`;

export const MODELS = {
  'M/M/1': { servers: 1, cores: 1, variation: 1, serviceTime: exponential },
  '20 × M/M/1': { servers: 20, cores: 1, variation: 1, serviceTime: exponential },
  'M/M/8': { servers: 1, cores: 8, variation: 1, serviceTime: exponential },
  'M/D/1': { servers: 1, cores: 1, variation: 0, serviceTime: (seconds) => `${seconds}s` },
  'M/G/1': {
    servers: 1,
    cores: 1,
    variation: 4,
    serviceTime: (seconds) => `{gamma: {shape: 0.25, scale: ${4 * seconds}s}}`,
  },
} as const satisfies Record<string, Model>;

/** Erlang's C formula. With one core it is the load. */
function chanceOfWaiting(cores: number, load: number): number {
  let loss = 1;
  for (let count = 1; count <= cores; count++) loss = (cores * load * loss) / (count + cores * load * loss);
  return loss / (1 - load * (1 - loss));
}

export function textbookQueue(model: keyof typeof MODELS, load: number, seconds: number): TextbookQueue {
  const { servers, cores, variation, serviceTime }: Model = MODELS[model];
  const rate = (servers * cores * load) / seconds;
  const wait = (chanceOfWaiting(cores, load) * seconds * (1 + variation)) / (2 * cores * (1 - load));
  return {
    name: `${model}, load ${load}, ${seconds} s`,
    rate,
    meanSeconds: wait + seconds,
    text: `
services:
  web:
    kind: pool
    instances: ${servers}
    node: {cores: ${cores}}
    serviceTime: ${serviceTime(seconds)}
    balancer: random
    queue: {limit: 100000}
clients:
  users: {target: web, arrivals: {poisson: ${rate.toFixed(9)}/s}, timeout: 30d}
`,
  };
}

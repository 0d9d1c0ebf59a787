/** Clients that each wait for an answer before they ask again. */
import type { ProcessId } from '../../src/algorithms/environment.ts';
import type { KeyValueCommand } from '../../src/algorithms/state-machine/key-value-command.ts';
import { type Micros, toSeconds } from '../../src/core/time.ts';
import type { BareReplicas } from './bare-replicas.ts';

export interface Asked {
  readonly replica: ProcessId;
  readonly command: KeyValueCommand;
}

/** Longer than any loop takes. */
const LONG = 1e15;

/**
 * Requests a second, once a tenth of `requests` has been answered. `wire`: one way between a client and a replica. Throws if one
 * is refused.
 */
export function throughput(
  { kernel, call }: BareReplicas,
  { clients, requests, wire }: { readonly clients: number; readonly requests: number; readonly wire: Micros },
  next: () => Asked,
): number {
  const warmUp = Math.ceil(requests / 10);
  let answers = 0;
  let since = 0;
  const ask = (delay: Micros): void => {
    const { replica, command } = next();
    call(delay, replica, command, (answer) => {
      if (!('value' in answer)) throw new Error(`replica ${replica} refused a ${command.op}: ${answer.status}`);
      answers++;
      if (answers === warmUp) since = kernel.now;
      if (answers === warmUp + requests) kernel.stop();
      ask(2 * wire);
    });
  };
  for (let client = 0; client < clients; client++) ask(wire);
  kernel.run(LONG);
  return requests / toSeconds(kernel.now - since);
}

/** Describes the queues of a scenario to the invariants. */

import type { CheckContext, KindChecks } from '../../../simulation/simulated-kind.ts';
import { checkedStore } from '../../replicated-store/verify/checks.ts';
import type { Queue } from '../install-queue.ts';
import { isQueue, logOf } from '../queue.ts';
import { type QueueListener, queueMachine } from '../queue-machine.ts';

const UNOBSERVED: QueueListener = { replaced() {}, appended() {}, removed() {} };

export function queueChecks({ scenario, built }: CheckContext): KindChecks {
  const queueOf = (name: string): Queue | undefined => built()?.services.get(name)?.groups[0] as Queue | undefined;
  return {
    // The invariants of its protocol apply to the log. It has no history of reads and writes.
    services: scenario.services.filter(isQueue).map((spec) => ({
      ...checkedStore(scenario, logOf(spec), () => queueOf(spec.name)?.log),
      ...{ linearizable: false, machine: { type: queueMachine(spec, UNOBSERVED), options: {} } },
    })),
  };
}

/** The client library of a store with a callback for each call, for services that call a store. */
import type {
  ClientPlan,
  Demand,
  OperationName,
  OperationOutcome,
  StoreClient,
} from '../../algorithms/client-library/client-library.ts';
import type { ClientFactory } from '../../algorithms/client-library/registry.ts';
import type { Environment } from '../../algorithms/environment.ts';

export type CallEnd = (outcome: OperationOutcome) => void;

export interface StoreCaller {
  /** The library. Its host must pass it the messages and timers of the process. */
  readonly client: StoreClient;
  /** `done` is called once, unless the process ends first. */
  call(operation: OperationName, key: string, demand: Demand, done: CallEnd): void;
}

/** Creates the caller for one incarnation of a process. */
export function createStoreCaller(
  createClient: ClientFactory,
  environment: Environment,
  plan: ClientPlan,
): StoreCaller {
  const inFlight = new Map<number, CallEnd>();
  let starting: CallEnd;
  const client = createClient(environment, plan, {
    invoked({ id }) {
      inFlight.set(id, starting);
    },
    completed({ id }, outcome) {
      const done = inFlight.get(id);
      inFlight.delete(id);
      done?.(outcome);
    },
  });
  return {
    client,
    call(operation, key, demand, done) {
      starting = done;
      client.invoke(operation, key, 0, demand);
    },
  };
}

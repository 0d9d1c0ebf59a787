/** Hosts a replica of a replication scheme: brings it the requests of clients, and them its answers. */

import {
  HEALTH_CHECK,
  isStoreRequest,
  requestBytes,
  responseBytes,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type { Environment, Message } from '../../algorithms/environment.ts';
import type {
  Clients,
  ReplicationConfig,
  ReplicationScheme,
  SchemeReplica,
} from '../../algorithms/replication/replication.ts';
import { requireSynchronous } from '../../cluster/require-synchronous.ts';

export interface HostedSchemeReplica extends SchemeReplica {
  /** Answers no more health checks. It still serves the requests that arrive. */
  beginShutdown(): void;
  /** As the scheme created it. */
  readonly replica: SchemeReplica;
}

/** `served`: called at each answer that is no refusal, except for health checks. */
export function createSchemeReplica(
  environment: Environment<Message, unknown>,
  scheme: ReplicationScheme,
  config: ReplicationConfig,
  served: () => void,
): HostedSchemeReplica {
  let isShuttingDown = false;
  const clients: Clients = {
    answer({ from, operation, attempt }, answer, valueBytes = 0) {
      if (operation === HEALTH_CHECK.operation) {
        if (isShuttingDown) return;
      } else if ('value' in answer) served();
      const response: StoreResponse = { kind: 'store/response', operation, attempt, answer };
      environment.send(from, response, responseBytes(valueBytes));
    },
  };
  const replica = scheme.create(environment, clients, config);
  requireSynchronous(replica, scheme.name);
  return {
    start: (recovered) => replica.start(recovered),
    receive(from, message) {
      if (isStoreRequest(message)) {
        const { operation, attempt, command } = message;
        replica.request({ from, operation, attempt, command, bytes: requestBytes(command) });
      } else {
        replica.receive(from, message);
      }
    },
    request: (request) => replica.request(request),
    timeout: (timer) => replica.timeout(timer),
    synced: (token) => replica.synced(token),
    storageFailed: (token, error) => replica.storageFailed(token, error),
    disconnected: (peer) => replica.disconnected?.(peer),
    computed: (token) => replica.computed?.(token),
    pending: () => replica.pending(),
    takeOver: () => replica.takeOver?.(),
    leave: () => replica.leave?.(),
    beginShutdown() {
      isShuttingDown = true;
    },
    status: () => replica.status(),
    quiescence: (alive) => replica.quiescence(alive),
    awaiting: (name) => replica.awaiting?.(name),
    state: replica.state,
    replica,
  };
}

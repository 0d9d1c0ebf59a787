/** Hosts a replica of a replication scheme: brings it the requests of clients, and them its answers. */

import {
  answerBytes,
  HEALTH_CHECK,
  isRoleCheck,
  isStoreRequest,
  requestBytes,
  responseBytes,
  roleAnswer,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type { Environment, Message } from '../../algorithms/environment.ts';
import type { ClientRequest } from '../../algorithms/replication/client-request.ts';
import type {
  Clients,
  ReplicationConfig,
  ReplicationScheme,
  SchemeReplica,
} from '../../algorithms/replication/replication.ts';
import { requireSynchronous } from '../../engine/cluster/require-synchronous.ts';
import { servingRoleOf } from './routing/serving-role.ts';

export interface HostedSchemeReplica extends SchemeReplica {
  /** Answers no more health checks. It still serves the requests that arrive. */
  beginShutdown(): void;
  /** The requests that this replica has yet to answer, among those that `Guarantees.answers` covers. */
  unanswered(): readonly ClientRequest[];
  /** As the scheme created it. */
  readonly replica: SchemeReplica;
}

/** `served`: called at each answer that is no refusal, except for health checks. */
export function createSchemeReplica(
  environment: Environment<Message, unknown>,
  scheme: ReplicationScheme,
  config: ReplicationConfig,
  served: (request: ClientRequest) => void,
): HostedSchemeReplica {
  let isShuttingDown = false;
  const { answers } = scheme.guarantees(config.options);
  const mustAnswer = ({ command }: ClientRequest): boolean =>
    answers === 'all' || (answers === 'reads' && command.op === 'read');
  const unanswered = new Set<ClientRequest>();
  const clients: Clients = {
    answer(request, answer, valueBytes = 0) {
      const { from, operation, attempt } = request;
      if (mustAnswer(request) && !unanswered.delete(request)) deleteOriginal(unanswered, request);
      if (operation === HEALTH_CHECK.operation) {
        if (isShuttingDown) return;
      } else if ('value' in answer) served(request);
      const response: StoreResponse = { kind: 'store/response', operation, attempt, answer };
      environment.send(from, response, answerBytes(request.command, answer, valueBytes));
    },
  };
  const replica = scheme.create(environment, clients, config);
  requireSynchronous(replica, scheme.name);
  const request = (received: ClientRequest): void => {
    if (mustAnswer(received)) unanswered.add(received);
    replica.request(received);
  };
  return {
    start: (recovered) => replica.start(recovered),
    receive(from, message) {
      if (isStoreRequest(message)) {
        const { operation, attempt, command } = message;
        request({ from, operation, attempt, command, bytes: requestBytes(command) });
      } else if (isRoleCheck(message)) {
        environment.send(from, roleAnswer(message, servingRoleOf(replica)), responseBytes(0));
      } else {
        replica.receive(from, message);
      }
    },
    request,
    timeout: (timer) => replica.timeout(timer),
    synced: (token) => replica.synced(token),
    storageFailed: (token, error) => replica.storageFailed(token, error),
    disconnected: (peer) => replica.disconnected?.(peer),
    stopping: () => replica.stopping?.(),
    computed: (token) => replica.computed?.(token),
    pending: () => replica.pending(),
    unanswered: () => [...unanswered],
    takeOver: () => replica.takeOver?.(),
    leave: () => replica.leave?.(),
    restored: () => replica.restored?.(),
    holdsLease: () => replica.holdsLease?.() ?? true,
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

/** A scheme may answer a copy of the request that it has received. */
function deleteOriginal(requests: Set<ClientRequest>, { from, operation, attempt }: ClientRequest): void {
  for (const each of requests) {
    if (each.from === from && each.operation === operation && each.attempt === attempt) requests.delete(each);
  }
}

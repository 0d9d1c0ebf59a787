/** Error replies of the kinds whose clients send `store/request`. */
import {
  HEALTH_CHECK,
  isStoreRequest,
  responseBytes,
  type StoreRequest,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type { RequestProtocol } from '../../engine/service-runtime/request-gate/request-gate.ts';

export const storeRequests: RequestProtocol = {
  idOf: (_server, _from, message) =>
    isStoreRequest(message) && message.operation !== HEALTH_CHECK.operation && !message.isForwarded
      ? message.operation
      : undefined,
  keyOf: (request) => (request as StoreRequest).command.key,
  fail({ environment, from, message, evidence }) {
    const { operation, attempt } = message as StoreRequest;
    const answer = { status: 'error', ...(evidence.symptom === 'denied' && { denied: true as const }) } as const;
    const response: StoreResponse = { kind: 'store/response', operation, attempt, answer };
    environment.send(from, response, responseBytes(0));
  },
};

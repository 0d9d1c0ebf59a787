/** Error replies of the servers of a pool. A server that is starting or draining refuses requests as usual. */
import { mixIn } from '../../core/hash.ts';
import type { RequestProtocol } from '../../services/request-gate/request-gate.ts';
import type { PoolRequest } from './pool-messages.ts';
import type { PoolServer } from './server.ts';

export const poolRequests: RequestProtocol = {
  idOf: (server, from, message) =>
    message.kind === 'pool/request' && (server as PoolServer).state === 'ready'
      ? mixIn(from, (message as PoolRequest).call)
      : undefined,
  fail: ({ server, from, message, evidence }) =>
    (server as PoolServer).failAtOnce(from, message as PoolRequest, { downstream: evidence }),
};

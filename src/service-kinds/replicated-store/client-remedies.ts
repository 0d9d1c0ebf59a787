/** The changes of etcd's client that may prevent the losses at a member that is silent, cut off from its peers, or far away. */
import { type EtcdClientOptions, etcdClient } from '../../algorithms/client-library/etcd-client.ts';
import { SECOND } from '../../core/time.ts';
import {
  type CandidateList,
  type ChangeSettings,
  FAILOVER,
  OUTAGES,
  type RemedyContext,
  SLOWNESS,
  withKeys,
} from '../../simulation/compare/remedies/candidate.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

/** The least time that gRPC allows, and a timeout after which a retry still fits into the default timeout of a call. */
const KEEP_ALIVE = { keepAliveTime: '10s', keepAliveTimeout: '3s' };
const KEEP_ALIVE_TIMEOUT = 3 * SECOND;

export function clientCandidates({ name, clientLibrary }: ReplicatedStoreSpec, context: RemedyContext): CandidateList {
  if (clientLibrary?.name !== etcdClient.name) return [];
  const { keepAliveTime, keepAliveTimeout, requireLeader, endpoints } = clientLibrary.options as EtcdClientOptions;
  const path = `services.${name}.clientLibrary`;
  const withOptions = (values: Record<string, string | boolean>): ChangeSettings => {
    const settings = withKeys(context, `${path}.${etcdClient.name}`, values);
    // A bare name has no mapping to which keys could be added.
    return context.written(path)?.type === 'scalar' ? [[path, `{${etcdClient.name}: ${settings[0][1]}}`]] : settings;
  };
  return [
    (keepAliveTime === undefined || keepAliveTimeout > KEEP_ALIVE_TIMEOUT) && {
      name: `keep-alive for the clients of ${name}`,
      settings: withOptions(KEEP_ALIVE),
      against: ['replica down', 'partition', ...FAILOVER],
      relaxes: {},
      promise: 0.95,
    },
    !requireLeader && {
      name: `calls to ${name} that require a leader`,
      settings: withOptions({ requireLeader: true }),
      against: ['partition', 'leader isolated'],
      relaxes: {},
      promise: 0.9,
    },
    endpoints !== 'local' && {
      name: `only local endpoints of ${name}`,
      settings: withOptions({ endpoints: 'local' }),
      against: [...OUTAGES, ...SLOWNESS],
      relaxes: {},
      promise: 0.75,
    },
    endpoints !== 'all' && {
      name: `all members of ${name} as endpoints`,
      settings: withOptions({ endpoints: 'all' }),
      against: OUTAGES,
      relaxes: {},
      promise: 0.9,
    },
  ];
}

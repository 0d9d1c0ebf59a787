/** The rows of `measurements.yaml`: real systems, measured through their usual drivers. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { projectRoot } from '../project-root.ts';
import type { MetricName } from './metrics.ts';

export const FOLDER = 'bench/validation/drivers';

/** Values by their paths in a scenario, as for `--set`. */
export type Changes = Readonly<Record<string, unknown>>;

export interface Measurement {
  /** The trial, and after a slash its client. */
  readonly id: string;
  readonly metric: MetricName;
  readonly real: number;
  /** What fivenines 0.8.0 predicted before the measurement. */
  readonly blind?: number;
  /** The name of a file in `scenarios/`. With `set`, it is the scenario as it was written before the measurement. */
  readonly scenario: string;
  readonly set?: Changes;
  /** One more key, for a property of the real setup that the scenario leaves out. */
  readonly stated?: Changes;
}

type EtcdClient = 'plain' | 'reads' | 'local' | 'keepalive';

interface Row extends Measurement {
  readonly otherClients?: Readonly<Partial<Record<EtcdClient, number>>>;
}

const ONE_CALL: Changes = { 'clients.users.retry': 'none' };

const ETCD_CLIENTS: Readonly<Record<EtcdClient, (scenario: string) => Changes>> = {
  plain: () => ONE_CALL,
  reads: () => ({ ...ONE_CALL, 'clients.users.mix': { read: '100%' } }),
  // In one zone every member is local. The trials show that the client used neither db-1 nor db-3.
  local: (scenario) => ({
    ...ONE_CALL,
    'services.db.settings.endpoints': scenario === 'etcd-one-zone' ? ['db-2'] : 'local',
  }),
  keepalive: () => ({
    'clients.users.retry': { attempts: 3 },
    'services.db.settings': { 'dial-keep-alive-time': '10s', 'dial-keep-alive-timeout': '3s', 'require-leader': true },
  }),
};

const otherClientsOf = ({ id, metric, scenario, set, otherClients = {} }: Row): Measurement[] =>
  Object.entries(otherClients).map(([client, real]) => ({
    id: `${id.split('/')[0]}/${client}`,
    metric,
    real,
    scenario,
    set: { ...set, ...ETCD_CLIENTS[client as EtcdClient](scenario) },
  }));

const ROWS: readonly Row[] = parse(readFileSync(join(projectRoot(), FOLDER, 'measurements.yaml'), 'utf8'));

export const MEASUREMENTS: readonly Measurement[] = ROWS;
/** Further clients in the trials of etcd. Their scenarios were written after the measurement, so they are counted separately. */
export const FURTHER_CLIENTS: readonly Measurement[] = ROWS.flatMap(otherClientsOf);

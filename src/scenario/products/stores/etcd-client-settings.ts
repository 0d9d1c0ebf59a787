/** The settings of etcd's Go client, by their names in `clientv3.Config`, and the keys of `etcd-client` that they stand for. */
import { etcdClient, KEEP_ALIVE_TIME_MIN } from '../../../algorithms/client-library/etcd-client.ts';
import type { Micros } from '../../../core/time.ts';
import { parseDuration } from '../../../core/units/parse-duration.ts';
import type { ExpandedKey, Product, ProductSettings, SettingValues, WrittenService } from '../product.ts';
import { isOn } from '../proxy-keys.ts';
import { milliseconds } from './store-keys.ts';

const ENDPOINTS = 'endpoints';
const TIME = 'dial-keep-alive-time';
const TIMEOUT = 'dial-keep-alive-timeout';
const REQUIRE_LEADER = 'require-leader';

/** By the option of `etcd-client`. */
const SETTING_OF: Readonly<Record<string, string>> = {
  endpoints: ENDPOINTS,
  keepAliveTime: TIME,
  keepAliveTimeout: TIMEOUT,
  requireLeader: REQUIRE_LEADER,
};

const OPTIONS = `clientLibrary.${etcdClient.name}.`;

export const CLIENT_SETTINGS: Product['settings'] = {
  [ENDPOINTS]: {
    doc: "of the client: the members that it uses in turn. all, local for those in the caller's zone, or a list such as [db-1, db-2]",
    default: 'all',
  },
  [TIME]: {
    doc: 'of the client: it pings a member that has been silent for this long, such as 10s, which is the least',
  },
  [TIMEOUT]: {
    doc: `of the client, with ${TIME}: it closes a connection if a ping or a packet gets no answer for this long`,
    default: '20s',
  },
  [REQUIRE_LEADER]: {
    doc: 'of the client: its calls use WithRequireLeader, so that a member without a leader refuses them at once',
    default: 'false',
  },
};

function durationOf(settings: ProductSettings, name: string): Micros | undefined {
  return settings.parsed(name, 'a duration such as 10s', (text) => {
    const parsed = parseDuration(text === '0' ? '0s' : text);
    return parsed.ok && parsed.value >= 0 && Number.isFinite(parsed.value) ? parsed.value : undefined;
  });
}

const durationText = (time: Micros): string => milliseconds(Math.max(1, time / 1000));

/** A time of 0 turns keep-alive off, and a timeout of 0 stands for gRPC's default. */
function keepAliveKeys(settings: ProductSettings): ExpandedKey[] {
  const time = durationOf(settings, TIME);
  if (!time) return [];
  if (time < KEEP_ALIVE_TIME_MIN) settings.corrected(TIME, durationText(KEEP_ALIVE_TIME_MIN), 'gRPC');
  const timeout = durationOf(settings, TIMEOUT);
  return [
    { key: `${OPTIONS}keepAliveTime`, value: durationText(Math.max(time, KEEP_ALIVE_TIME_MIN)), from: [TIME] },
    ...(timeout ? [{ key: `${OPTIONS}keepAliveTimeout`, value: durationText(timeout), from: [TIMEOUT] }] : []),
  ];
}

/** Empty if the scenario chooses another client, or replicas that do not forward. */
export function clientKeys(settings: ProductSettings, scenario: WrittenService): ExpandedKey[] {
  const chosen = scenario.written('clientLibrary');
  const isChosen = chosen === etcdClient.name || scenario.written(`clientLibrary.${etcdClient.name}`) !== undefined;
  if (!isChosen && (chosen !== undefined || scenario.written('forwarding') === 'false')) return [];
  return [
    { key: 'clientLibrary', value: etcdClient.name, from: [] },
    { key: `${OPTIONS}endpoints`, value: JSON.stringify(settings.get(ENDPOINTS)), from: [ENDPOINTS] },
    ...keepAliveKeys(settings),
    { key: `${OPTIONS}requireLeader`, value: String(isOn(settings, REQUIRE_LEADER)), from: [REQUIRE_LEADER] },
  ];
}

/** See `Product.settingsFor`. */
export function clientSettingsFor(key: string, value: string): SettingValues | undefined {
  const option = key.slice(OPTIONS.length);
  return key.startsWith(OPTIONS) && Object.hasOwn(SETTING_OF, option) ? { [SETTING_OF[option]]: value } : undefined;
}

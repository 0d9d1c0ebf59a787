/** A Compose file to a system. Defaults are those of the Compose Specification and of Docker's HEALTHCHECK. */

import { hostsIn, isDomainName, type Setting } from '../host-names.ts';
import { checkWorkloadCount, IMPORT_LIMITS, printable } from '../import-error.ts';
import { type InputField, withDefaults } from '../input-field.ts';
import { softwareOf } from '../known-images.ts';
import type { Check, ImportedSystem, UpdateStrategy, Workload } from '../system.ts';

/** A field of one service, from the last file that has it. */
interface Service {
  readonly name: string;
  at(path: string): InputField;
  /** From every file, for the collections that Compose merges. */
  all(path: string): InputField[];
}

const SECONDS: Readonly<Record<string, number>> = { ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };
const DURATION_PART = /(\d{1,6}(?:\.\d{1,6})?)(ns|us|ms|s|m|h)/g;
const UNUSED_KEYS = [
  ...['extends', 'env_file', 'volumes', 'secrets', 'configs', 'restart', 'mem_limit', 'network_mode'],
  ...[
    'deploy.restart_policy',
    'deploy.rollback_config',
    'deploy.placement.constraints',
    'deploy.resources.limits.memory',
  ],
  ...['deploy.update_config.failure_action', 'deploy.update_config.monitor'],
];

export const isComposeFile = (document: InputField): boolean => document.at('services').isMapping;

/** `1m30s`, to the millisecond. */
const seconds = (field: InputField): number | undefined =>
  field.read('a duration such as 30s or 1m30s', (text) => {
    if (text === '0') return 0;
    if (text === '' || text.replace(DURATION_PART, '') !== '') return undefined;
    const sum = [...text.matchAll(DURATION_PART)].reduce(
      (total, [, count, unit]) => total + Number(count) * SECONDS[unit],
      0,
    );
    return sum > 1e6 ? undefined : Math.round(sum * 1000) / 1000;
  });

const cpus = (field: InputField): number | undefined =>
  field.read('a number of cores such as 0.5', (text) =>
    Number(text) >= 0 && Number(text) <= 1024 ? Number(text) : undefined,
  ) || undefined;

/** The items of a list, or the keys of a mapping. */
const namesIn = (field: InputField): string[] => [...field.texts(), ...field.entries().map(([key]) => key)];

function checkOf(service: Service): Check | undefined {
  const isOff =
    service.at('healthcheck.disable').text() === 'true' || service.at('healthcheck.test').texts()[0] === 'NONE';
  if (isOff || !service.at('healthcheck').exists) return undefined;
  return {
    everySeconds: seconds(service.at('healthcheck.interval')) || 30,
    timeoutSeconds: seconds(service.at('healthcheck.timeout')) || 30,
    failures: service.at('healthcheck.retries').whole() || 3,
    successes: 1,
  };
}

function rolloutOf(service: Service, isSwarm: boolean): UpdateStrategy {
  if (!isSwarm) return { batch: '100%' };
  const batch = String((service.at('deploy.update_config.parallelism').whole() ?? 1) || '100%');
  const delay = seconds(service.at('deploy.update_config.delay'));
  const wait = delay ? `${delay}s` : undefined;
  return service.at('deploy.update_config.order').text() === 'start-first'
    ? { strategy: `{rolling: {surge: ${batch}, unavailable: 0}}`, minReady: wait }
    : { batch, pause: wait };
}

function namedHosts(service: Service): string[] {
  const variables = service
    .all('environment')
    .flatMap((environment): Setting[] => [
      ...environment.entries().map(([key, value]): Setting => [key, value.text() ?? '']),
      ...environment.texts().map((text): Setting => [text.split('=')[0], text.slice(text.indexOf('=') + 1)]),
    ]);
  const command = ['entrypoint', 'command'].flatMap((key) => service.at(key).texts()).join(' ');
  return [
    ...service.all('depends_on').flatMap(namesIn),
    ...service
      .all('links')
      .flatMap(namesIn)
      .map((link) => link.split(':')[0]),
    ...[...new Map(variables), ['', command]].flatMap(([key, value]) => hostsIn([key, withDefaults(value)])),
  ].map((host) => host.toLowerCase());
}

const hostNamesOf = (service: Service): string[] =>
  [
    service.name,
    ...['container_name', 'hostname'].flatMap((key) => service.at(key).texts()),
    ...service
      .at('networks')
      .entries()
      .flatMap(([, network]) => network.at('aliases').texts()),
  ].map((host) => host.toLowerCase());

function servicesOf(files: readonly InputField[]): Service[] {
  const definitions = new Map<string, InputField[]>();
  for (const [name, field] of files.flatMap((file) => file.at('services').entries())) {
    definitions.set(name, [...(definitions.get(name) ?? []), field.named(`service ${printable(name)}`)]);
  }
  return [...definitions].map(([name, fields]) => {
    const all = (path: string): InputField[] => fields.map((field) => field.at(path));
    return { name, all, at: (path) => all(path).findLast(({ exists }) => exists) ?? fields[0].at(path) };
  });
}

/** Without services that do not run all the time. */
function longRunning(services: readonly Service[], ignored: string[]): Service[] {
  const awaited = services
    .flatMap((service) => service.all('depends_on').flatMap((field) => field.entries()))
    .flatMap(([name, field]) => (field.at('condition').text() === 'service_completed_successfully' ? [name] : []));
  return services.filter(({ name, at }) => {
    const isJob = awaited.includes(name) || at('deploy.mode').text()?.endsWith('-job');
    const reason = isJob
      ? 'it runs once'
      : at('profiles').items().length > 0
        ? 'it starts only with a profile'
        : undefined;
    if (reason !== undefined) ignored.push(`service ${printable(name)}: ${reason}`);
    return reason === undefined;
  });
}

/** Later files override earlier ones. */
export function readCompose(files: readonly InputField[]): ImportedSystem {
  const ignored = ['include', 'volumes', 'networks', 'secrets', 'configs']
    .filter((key) => files.some((file) => file.at(key).exists))
    .map((key) => `the top-level key ${key}`);
  const defined = servicesOf(files);
  checkWorkloadCount(defined.length);
  const services = longRunning(defined, ignored);
  const isSwarm = services.some(
    ({ at }) =>
      ['placement', 'update_config'].some((key) => at(`deploy.${key}`).exists) || at('deploy.mode').text() === 'global',
  );
  const hostNames = services.map(hostNamesOf);
  const known = new Set(defined.flatMap(hostNamesOf));
  const workloads = services.map((service): Workload => {
    const { name, at } = service;
    const unused = [
      ...UNUSED_KEYS.filter((key) => at(key).exists),
      ...(at('deploy.mode').text() === 'global' ? ['deploy.mode'] : []),
    ];
    if (unused.length > 0) ignored.push(`service ${printable(name)}: ${unused.join(', ')}`);
    const hosts = new Set(namedHosts(service));
    const needed = service
      .all('depends_on')
      .flatMap(namesIn)
      .map((host) => host.toLowerCase());
    if ([...hosts].some((host) => !known.has(host) && (isDomainName(host) || needed.includes(host)))) {
      ignored.push(`service ${printable(name)}: calls to hosts that are not in the input`);
    }
    const isSpread = at('deploy.placement.preferences')
      .items()
      .some((each) => /zone|datacenter|\b(az|dc)$/i.test(each.at('spread').text() ?? ''));
    const check = checkOf(service);
    const cpuLimit = cpus(at('deploy.resources.limits.cpus')) ?? cpus(at('cpus'));
    return {
      name,
      kind: 'service',
      software: softwareOf(withDefaults(at('image').text() ?? '')),
      replicas: at('deploy.replicas').whole(IMPORT_LIMITS.replicas) ?? at('scale').whole(IMPORT_LIMITS.replicas),
      exposure: at('ports').items().length > 0 ? 'public' : 'internal',
      aliases: [],
      calls: hostNames.flatMap((names, target) =>
        names.some((each) => hosts.has(each)) ? [{ target, evidence: 'host' }] : [],
      ),
      hasHiddenConfiguration: ['env_file', 'secrets', 'configs'].some((key) => at(key).exists),
      placement: !isSwarm ? 'pinned' : isSpread ? 'zones' : undefined,
      cpuRequest: cpus(at('deploy.resources.reservations.cpus')) ?? cpuLimit,
      cpuLimit,
      readiness: check,
      // Only Swarm replaces an unhealthy container.
      liveness: isSwarm ? check : undefined,
      startSeconds: undefined,
      drainSeconds: seconds(at('stop_grace_period')) ?? 10,
      rollout: rolloutOf(service, isSwarm),
    };
  });
  return { platform: isSwarm ? 'swarm' : 'compose', workloads, ignored, warnings: [], gaps: [] };
}

/**
 * Hosts that the input names and does not run, such as a managed database. Each becomes an external service, named after its setting.
 * A store, a route and a host of the cluster are dependencies. Any other address may be a link for users, and is marked as unconfirmed.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Notes } from '../deployment.ts';
import { isHostKey, isRemoteHost } from '../host-names.ts';
import { printable } from '../import-error.ts';
import type { Software } from '../known-images.ts';
import { TELEMETRY_KEY } from './calls.ts';
import type { Mention } from './mentions.ts';
import { listed, wordsOf } from './names.ts';
import type { KnownUnit } from './redundancy.ts';
import { holdsData } from './roles.ts';

const OUTSIDE: Software = { name: 'outside the input', role: 'external' };

const DATABASE =
  /(?<![a-z])(db|database|datasource|pg(?=host|[^a-z])|postgres|mysql|mariadb|mongo|jdbc|sql|rds(?![a-z]))/i;
const OTHER_STORE =
  /(?<![a-z])(redis|valkey|memcache|cache|amqp|rabbit|kafka|broker|nats|elastic|opensearch|clickhouse|cassandra|s3|minio|storage|service_?bus|event_?hub|sqs)/i;
/** A service that has the address of one of these uses it. An empty address of an object store or a search index often switches it off. */
const CACHE_OR_BROKER = /(?<![a-z])(redis|valkey|amqp|rabbit|kafka|broker|nats|service_?bus|event_?hub|sqs)/i;
const ADDRESS_KEY =
  /(host(s|_?name)?|addr(ess(es)?)?|ur[il]s?|endpoints?|dsn|servers?|brokers|nodes|connection_?string)[_\d]*$/i;
const FILLER =
  /^(hosts?|hostname|name|addr|address(es)?|ur[il]s?|endpoints?|dsn|servers?|service|conn(ection)?(strings?)?|str(ing)?|base|spring|bootstrap|\d\d+)$/;

/** The word for the store that a setting names, by its key, its scheme or its host. */
function storeIn({ key, id, unknown }: Mention): string | undefined {
  const text = `${key} ${/[a-z:+]{2,30}(?=:\/\/)/.exec(id)?.[0]} ${unknown[0] ?? ''}`;
  return (OTHER_STORE.exec(text) ?? DATABASE.exec(text))?.[0].toLowerCase();
}

const isVariable = ({ key }: Mention, { unit }: KnownUnit): boolean =>
  key !== '' && unit.variables.some(([name]) => name === key);

const namesStore = (mention: Mention): boolean =>
  storeIn(mention) !== undefined && (isHostKey(mention.key) || !/https?:/.test(mention.id));

const isDependency = (host: string, mention: Mention): boolean =>
  mention.evidence === 'route' || host.includes('.svc') || namesStore(mention);

/** Files and commands are full of links, so only stores and hosts of the cluster count in them. */
function outsideHostOf(mention: Mention, caller: KnownUnit, ownHosts: ReadonlySet<string>): string | undefined {
  const { evidence, key, id, targets, unknown } = mention;
  const host = unknown.find((each) => isRemoteHost(each) && each !== 'unix' && !ownHosts.has(each));
  if (host === undefined || targets.length > 0 || TELEMETRY_KEY.test(`${key} ${host}`)) return undefined;
  if (evidence !== 'host') return evidence === 'route' ? host : undefined;
  if (host.includes('.svc')) return host;
  const isAddress = ADDRESS_KEY.test(key) || /:\/\/|=.*\b(host|server)=/i.test(id);
  if (!isAddress || /sqlite|file:/i.test(id)) return undefined;
  return namesStore(mention) || (isVariable(mention, caller) && isHostKey(key)) ? host : undefined;
}

export const namesOutsideStore = (mention: Mention, caller: KnownUnit): boolean =>
  storeIn(mention) !== undefined && outsideHostOf(mention, caller, new Set()) !== undefined;

/** The variable for the address of a kind of store, if its value is in a Secret or not set. */
const hiddenAddress = ({ unit }: KnownUnit, kind: RegExp): string | undefined =>
  unit.variables.find(
    ([key, value]) =>
      kind.test(key) && ADDRESS_KEY.test(key) && (value === '' ? unit.hasHiddenAddresses : /^\$\{\w+\}$/.test(value)),
  )?.[0];

/** The word for a kind of store in the name of a Secret, such as `database` in `api-database-url`. The rest of the name is never printed. */
const storeOfSecret = ({ unit }: KnownUnit, kind: RegExp): string | undefined =>
  (unit.hasHiddenAddresses ? (unit.secretNames ?? []) : [])
    .flatMap(wordsOf)
    .find((word) => kind.exec(word)?.[0] === word.replace(/(?<=postgres)ql$|(?<=mongo)db$|(?<=rabbit)mq$/, ''));

/** The host itself may be a secret, so it is never printed. */
function nameFor(mention: Mention, caller: KnownUnit): string {
  const words = isVariable(mention, caller) ? wordsOf(mention.key).filter((word) => !FILLER.test(word)) : [];
  const subject = words.slice(-3).join('-').replace(/-(\d)/g, '$1');
  return `${subject || (storeIn(mention) ?? `${caller.unit.workload.name}-backend`)}-external`;
}

/** `ownHosts` are the names under which users reach the system. */
export function withOutsideHosts(
  members: readonly KnownUnit[],
  ownHosts: ReadonlySet<string>,
  { warnings }: Notes,
): KnownUnit[] {
  const outside = new Map<string, KnownUnit>();
  const confirmed = new Set<string>();
  const names: string[] = [];
  const uniqueName = (base: string): string => {
    let name = base;
    for (let number = 2; names.includes(name); number++) name = `${base}_${number}`;
    names.push(name);
    return name;
  };
  const pointedAt = (host: string, mention: Mention, caller: KnownUnit): Mention => {
    const { unit } = getOrCreate(outside, host, () => ({
      software: OUTSIDE,
      mentions: [],
      unit: {
        workload: {
          name: uniqueName(nameFor(mention, caller)),
          kind: 'host',
          replicas: 1,
          exposure: 'internal',
        } as const,
        image: '',
        command: '',
        variables: [],
        files: [],
      },
    }));
    if (isDependency(host, mention)) confirmed.add(host);
    return { ...mention, targets: [unit], unknown: [] };
  };
  const own = members.filter(({ software }) => !software?.isManaged);
  const hasDatabase = own.some(({ software }) => holdsData(software) && !OTHER_STORE.test(software?.name ?? ''));
  const hasCacheOrBroker = own.some(
    ({ software }) => software?.role === 'broker' || CACHE_OR_BROKER.test(software?.name ?? ''),
  );
  const absentKinds = [...(hasDatabase ? [] : [DATABASE]), ...(hasCacheOrBroker ? [] : [CACHE_OR_BROKER])];
  // In a file, a word in capitals after the scheme of a store that the input runs is a placeholder or a key, as in `redis://DOMAINS`.
  const isPlaceholder = (host: string, mention: Mention, caller: KnownUnit): boolean =>
    !host.includes('.') &&
    !isVariable(mention, caller) &&
    own.some(
      ({ software }) => software !== undefined && mention.id.includes(`${software.name}://${host.toUpperCase()}`),
    );
  const callers = members.map((caller): KnownUnit => {
    if (holdsData(caller.software)) return caller;
    const mentions = caller.mentions.map((mention) => {
      const host = outsideHostOf(mention, caller, ownHosts);
      if (host === undefined || isPlaceholder(host, mention, caller)) return mention;
      const isUsed = caller.software?.role !== 'tool' || storeIn(mention) !== undefined;
      return isUsed ? pointedAt(host, mention, caller) : mention;
    });
    const hasStore = mentions.some((each) => each.targets.length > 0 && storeIn(each) !== undefined);
    const hidden = absentKinds
      .filter((kind) => !mentions.some(({ key, targets }) => kind.test(key) && targets.length > 0))
      .flatMap((kind) => hiddenAddress(caller, kind) ?? (hasStore ? undefined : storeOfSecret(caller, kind)) ?? [])
      .map((key) =>
        pointedAt(key, { evidence: 'host', key, id: key, targets: [], unknown: [], isRequired: true }, caller),
      );
    return { ...caller, mentions: [...mentions, ...hidden] };
  });
  const used = [...outside].flatMap(([host, { unit }]) => (confirmed.has(host) ? printable(unit.workload.name) : []));
  if (used.length > 0)
    warnings.push(
      `hosts that are not in the input are external services with an assumed availability: ${listed(used)}`,
    );
  const unconfirmed = { ...OUTSIDE, isUnconfirmed: true };
  return [
    ...callers,
    ...[...outside].map(([host, each]) => (confirmed.has(host) ? each : { ...each, software: unconfirmed })),
  ];
}

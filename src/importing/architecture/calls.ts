/** Decides who calls whom, and who consumes from a broker. A call needs evidence; where that is ambiguous, the call is left out and reported. */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { DeployedUnit, Notes } from '../deployment.ts';
import { isHostKey, isRemoteHost } from '../host-names.ts';
import { printable } from '../import-error.ts';
import type { CallEvidence } from '../system.ts';
import { type Mention, missingIncludes } from './mentions.ts';
import { isFrontName, listed, sharedWords, subjectOf } from './names.ts';
import { holdsData, looksLikeWorker } from './roles.ts';
import type { InferredService } from './services.ts';

export interface ServiceCall {
  readonly target: InferredService;
  readonly evidence: CallEvidence;
  readonly optional?: string;
  readonly isMinor?: boolean;
}

export interface Links {
  readonly calls: readonly ServiceCall[];
  readonly consumes?: Consumption;
}

interface Consumption {
  readonly target: InferredService;
  /** It completes "It consumes, as …". */
  readonly why: string;
  /** The other brokers from which it might consume instead. */
  readonly passedOver: readonly InferredService[];
}

export const TELEMETRY_KEY =
  /otel|otlp|jaeger|zipkin|statsd|tracing|telemetry|apm|dd_agent|datadog|instana|logstash|fluent|sentry_dsn|metrics[._]export/i;
export const DISCOVERY_KEY = /eureka|consul|discovery|nacos|config_?server|^service_registry/i;
const NOTIFICATION_KEY = /smtp|mail|webhook|slack|analytics|metrics/i;
const MAIL_RELAY = /(^|[-_])(smtpd?|postfix|exim4?)$/;
/** A setting that names a file to download, or a check for updates. No user's request waits for either. */
const DOWNLOAD =
  /^[^=]*(?<![a-z])((release|update|version)s?_?check|dump|download|changelog)s?(?![a-z])[^=]*=https?:|=https?:\S*\.(gz|zip|tar|tgz|bz2|xz|zst|csv|mmdb)$/i;

const mentionsOf = ({ members }: InferredService): Mention[] => members.flatMap(({ mentions }) => mentions);
const titles = (services: readonly InferredService[]): string => listed(services.map(({ name }) => printable(name)));
const isApplication = ({ software }: InferredService): boolean => software === undefined;
const isWorker = (service: InferredService): boolean =>
  isApplication(service) && service.members.some(({ unit }) => looksLikeWorker(unit));

class Graph {
  private readonly byUnit: ReadonlyMap<DeployedUnit, InferredService>;
  /** By the id of a setting: the services that have it, as one text. */
  private readonly holders = new Map<string, string>();
  private readonly subjects: ReadonlyMap<InferredService, string>;
  readonly services: readonly InferredService[];
  /** Services of which calls were left out because their configuration is shared. */
  readonly ambiguous = new Set<InferredService>();
  /** Services that name the pages of their own site. */
  readonly linking = new Set<InferredService>();

  constructor(services: readonly InferredService[]) {
    this.services = services;
    this.subjects = new Map(services.map((service) => [service, subjectOf(service.name)]));
    this.byUnit = new Map(services.flatMap((service) => service.members.map(({ unit }) => [unit, service] as const)));
    for (const [i, service] of services.entries()) {
      const ids = new Set(mentionsOf(service).flatMap(({ id, evidence }) => (evidence === 'host' ? [id] : [])));
      for (const id of ids) this.holders.set(id, `${this.holders.get(id) ?? ''}${i},`);
    }
  }

  targetsOf({ targets }: Mention): InferredService[] {
    return [...new Set(targets.flatMap((unit) => this.byUnit.get(unit) ?? []))];
  }

  /** The application that a store is named after: `orders` for `orders-db`. */
  ownerOf(store: InferredService): InferredService | undefined {
    const subject = this.subjects.get(store);
    const owners = this.services.filter(
      (each) => isApplication(each) && each.namespace === store.namespace && this.subjects.get(each) === subject,
    );
    return holdsData(store.software) && subject !== '' && owners.length === 1 ? owners[0] : undefined;
  }

  /**
   * The settings of `caller` that the same several services have, as from one ConfigMap, env_file or anchor, by setting. Such a list of
   * addresses says where services are, and not who calls them.
   */
  private sharedWith(caller: InferredService): (mention: Mention) => readonly InferredService[] {
    const named = new Map<string | undefined, InferredService[]>();
    for (const mention of mentionsOf(caller)) {
      const holders = this.holders.get(mention.id);
      if (/,./.test(holders ?? '')) getOrCreate(named, holders, () => []).push(...this.targetsOf(mention));
    }
    return ({ id }) => named.get(this.holders.get(id)) ?? [];
  }

  private isAmbiguous(
    caller: InferredService,
    target: InferredService,
    mention: Mention,
    named: readonly InferredService[],
  ): boolean {
    if (holdsData(target.software)) {
      const owner = this.ownerOf(target);
      return (
        owner !== undefined &&
        owner !== caller &&
        named.some((other) => other !== target && this.ownerOf(other) !== undefined)
      );
    }
    if (isWorker(caller) && mentionsOf(target).some(({ id }) => id === mention.id)) return true;
    const published = new Set(named.filter(({ isPublic, software }) => isPublic && !holdsData(software)));
    const isFront = isFrontName(caller.name) || (caller.isPublic && published.size === 1);
    return isApplication(caller) && named.includes(caller) && !isFront;
  }

  /** Whether the tools that it names answer its requests: it is a proxy for nothing else, or the system consists of tools. */
  private forwards(caller: InferredService): boolean {
    const named = mentionsOf(caller).flatMap((each) => this.targetsOf(each));
    return !(caller.software?.role === 'proxy' ? named : this.services).some(isApplication);
  }

  /** A dependency often only orders the start. */
  private isStartOrder(caller: InferredService, target: InferredService): boolean {
    const routes = (proxy: InferredService) =>
      mentionsOf(proxy)
        .filter(({ evidence }) => evidence === 'route')
        .flatMap((each) => this.targetsOf(each));
    // Rules that are built into the image may lead to an application that the visible ones do not name. Labels are all visible.
    if (caller.software?.role === 'proxy' && caller.members.some(({ unit }) => unit.routes?.length)) return true;
    if (caller.software?.role === 'proxy')
      return routes(caller).length > 0
        ? !isApplication(target)
        : holdsData(target.software) && !forwardsToStores(caller);
    if (
      routes(target).includes(caller) ||
      (target.software?.role === 'proxy' &&
        target.isPublic &&
        !forwardsToStores(target) &&
        !routes(target).some(({ software }) => holdsData(software)))
    )
      return true;
    return isWorker(caller) && caller.members[0].unit.image === target.members[0].unit.image;
  }

  callsOf(caller: InferredService): ServiceCall[] {
    if (holdsData(caller.software)) return [];
    const shared = this.sharedWith(caller);
    // A web server that names no application may contain one, as with PHP.
    const isWebProxy = onlyForwardsHttp(caller) && !this.forwards(caller);
    const calls = new Map<InferredService, ServiceCall>();
    const add = (target: InferredService, evidence: CallEvidence): unknown =>
      target === caller || calls.has(target) || calls.set(target, { target, evidence });
    const optional = new Map<InferredService, string>();
    const doubted: InferredService[] = [];
    for (const mention of mentionsOf(caller)) {
      const { evidence, key, isRequired } = mention;
      for (const target of this.targetsOf(mention).filter((each) => each !== caller)) {
        if (!isRequired) optional.set(target, 'required: false');
        if (target.software?.name === 'consul' || (DISCOVERY_KEY.test(key) && holdsData(target.software)))
          optional.set(target, 'service discovery');
        if (target.software?.role === 'external' && NOTIFICATION_KEY.test(key)) optional.set(target, 'notifications');
        if (MAIL_RELAY.test(target.name) && !target.isPublic && isApplication(caller))
          optional.set(target, 'notifications');
        if (target.software?.role === 'external' && DOWNLOAD.test(mention.id)) optional.set(target, 'a download');
        if (target.software?.role === 'tool' && evidence !== 'route' && !this.forwards(caller))
          optional.set(target, 'a tool');
        // A tool scrapes or manages the applications that it names.
        if (caller.software?.role === 'tool' && isApplication(target)) continue;
        // A web server often shares the environment of its application, but only a route makes it connect to a store.
        if (evidence === 'host' && isWebProxy && isDataService(target)) continue;
        if (caller.routed === 'path' && target.routed === 'root' && /ur[il]$/i.test(key)) {
          this.linking.add(caller);
          continue;
        }
        if (TELEMETRY_KEY.test(key) && !calls.has(target)) optional.set(target, 'telemetry');
        if (evidence === 'host' && this.isAmbiguous(caller, target, mention, shared(mention))) doubted.push(target);
        else if (evidence !== 'dependency' || !this.isStartOrder(caller, target)) add(target, evidence);
      }
    }
    const secrets = caller.members.flatMap(({ unit }) => unit.secretNames ?? []);
    for (const store of this.services.filter(({ software }) => holdsData(software))) {
      if (isWebProxy && isDataService(store)) continue;
      if (this.ownerOf(store) === caller) add(store, 'owner');
      if (store.namespace === caller.namespace && secrets.some((secret) => this.storeOfSecret(secret) === store))
        add(store, 'secret');
    }
    if (doubted.some((target) => !calls.has(target))) this.ambiguous.add(caller);
    const atRoot = mentionsOf(caller).flatMap((mention) => (mention.isRoot ? this.targetsOf(mention) : []));
    return [...calls.values()].map((call) => ({
      ...call,
      optional: optional.get(call.target),
      isMinor: call.target.software?.role === 'external' && !atRoot.includes(call.target),
    }));
  }

  /** The store with the longest name that begins the Secret's: `pg-app` belongs to `pg`. */
  private storeOfSecret(secret: string): InferredService | undefined {
    const [longest] = this.services
      .filter(({ name }) => `${secret}-`.startsWith(`${name}-`))
      .sort((a, b) => b.name.length - a.name.length);
    return longest;
  }
}

const forwardsToStores = ({ software }: InferredService): boolean =>
  /^(haproxy|pg|proxysql|maxscale|mongos)/.test(software?.name ?? '');

/** Gateways such as Kong keep their state in a store, so they are not among these. */
const onlyForwardsHttp = ({ software }: InferredService): boolean =>
  software?.role === 'proxy' && /^(nginx|caddy|varnish|traefik|envoy|cloudflared|ngrok)/.test(software.name);

/** A store, cache or broker with a protocol of its own. A web server may well forward to one that speaks HTTP. */
const isDataService = ({ software }: InferredService): boolean =>
  holdsData(software) &&
  software?.role !== 'external' &&
  !/minio|search|couchdb|influx|clickhouse|solr|qdrant|weaviate/.test(software?.name ?? '');

/** The brokers that settings such as `CELERY_BROKER_URL` name. */
const namedAsQueue = (service: InferredService, graph: Graph): InferredService[] =>
  mentionsOf(service)
    .filter(({ key }) => /broker|queue|sidekiq/i.test(key))
    .flatMap((each) => graph.targetsOf(each));

/** Prefers a broker that a setting calls its queue, then one that is named after the consumer, and then the first. */
function chooseBroker(
  service: InferredService,
  candidates: readonly InferredService[],
  graph: Graph,
  why: string,
): Consumption | undefined {
  const queues = namedAsQueue(service, graph);
  const [target, ...passedOver] = candidates.toSorted(
    (a, b) =>
      Number(queues.includes(b)) - Number(queues.includes(a)) ||
      sharedWords(service.name, b.name) - sharedWords(service.name, a.name),
  );
  return target && { target, why, passedOver };
}

/** The broker from which `service` consumes, if it is a worker. Redis counts only if a setting calls it a queue, or there is no other broker. */
function consumed(
  service: InferredService,
  graph: Graph,
  calls: ReadonlyMap<InferredService, readonly ServiceCall[]>,
): Consumption | undefined {
  if (!isApplication(service)) return undefined;
  const own = (calls.get(service) ?? []).map(({ target }) => target);
  const { scaledBy } = service.members[0].unit;
  if (scaledBy !== undefined) {
    const all = graph.services.filter(({ software }) => software?.name === scaledBy);
    const candidates = all.length === 1 ? all : own.filter((each) => all.includes(each));
    if (candidates.length > 0) return chooseBroker(service, candidates, graph, 'KEDA scales it on that backlog');
  }
  const callersOf = (callee: InferredService): InferredService[] =>
    graph.services.filter((each) =>
      calls.get(each)?.some(({ target, evidence }) => target === callee && evidence !== 'dependency'),
    );
  const hasEntry = graph.services.some((each) => each.isPublic && !holdsData(each.software));
  // A helper that only this service uses brings it no requests of users.
  const isHelper = (caller: InferredService): boolean =>
    hasEntry && !caller.isPublic && !isWorker(caller) && callersOf(caller).every((each) => each === service);
  const isCalled = !callersOf(service).every(isHelper);
  const isAwaited = [...calls.values()].some((some) => some.some(({ target }) => target === service));
  const brokers = own.filter(({ software }) => software?.role === 'broker');
  if (isWorker(service) && !isCalled) {
    const lists = own.filter(({ software }) => software?.name === 'redis');
    const queues = namedAsQueue(service, graph);
    const candidates = [...brokers, ...lists.filter((each) => brokers.length === 0 || queues.includes(each))].filter(
      (each) => queues.includes(each) || !/cache/.test(each.name),
    );
    return chooseBroker(service, candidates, graph, 'its name or command is that of a worker');
  }
  // In Kubernetes, a Service shows that something calls it.
  const isServer = service.kind === 'service' ? service.isPublic || !hasEntry : service.exposure !== 'none';
  const isIdle =
    !isAwaited && !isServer && !isFrontName(service.name) && !/scheduler|producer|publisher/.test(service.name);
  return isIdle ? chooseBroker(service, brokers, graph, NOTHING_CALLS_IT) : undefined;
}

const NOTHING_CALLS_IT = 'it uses the broker and nothing calls it';

function reportGaps(graph: Graph, links: ReadonlyMap<InferredService, Links>, { gaps, warnings }: Notes): void {
  const report = (list: string[], some: readonly InferredService[], sentence: (names: string) => string): unknown =>
    some.length === 0 || list.push(sentence(titles(some)));
  const servers = graph.services.filter(({ software }) => !holdsData(software));
  const proxies = servers.filter(
    (each) =>
      each.software?.role === 'proxy' &&
      links.get(each)?.calls.length === 0 &&
      (each.isPublic || each.members[0].unit.files.length === 0),
  );
  report(gaps, proxies, (names) => `the input shows no backend for the proxy ${names}`);
  for (const { name, members } of servers) {
    const missing = members.flatMap(({ unit }) => missingIncludes(unit)).map((file) => printable(file));
    if (missing.length > 0)
      gaps.push(`the rules of ${printable(name)} include files that are not in the input: ${listed(missing)}`);
  }
  report(
    gaps,
    [...graph.ambiguous],
    (names) => `a shared list of addresses does not show which of them these services call: ${names}`,
  );
  report(
    warnings,
    [...graph.linking],
    (names) => `the URL of the site's pages is taken for a link, and not for a call, in ${names}`,
  );
  const hidden = servers.filter(({ members }) => members.some(({ unit }) => unit.hasHiddenAddresses));
  report(gaps, hidden, (names) => `addresses may be in Secrets, or in files or variables that are missing: ${names}`);
  const outside = servers.flatMap((service) => {
    const keys = mentionsOf(service)
      .filter(({ evidence, key, unknown }) =>
        unknown.some((host) => isRemoteHost(host) && (evidence !== 'host' || isHostKey(key) || host.includes('.svc'))),
      )
      .filter(({ key }) => !TELEMETRY_KEY.test(key))
      .map(({ key, evidence }) => (evidence === 'host' && /^[A-Z]+(_[A-Z0-9]*)+$/.test(key) ? printable(key, 50) : ''));
    const named = [...new Set(keys)].filter((key) => key !== '').slice(0, 3);
    return keys.length === 0 ? [] : [`${printable(service.name)}${named.length === 0 ? '' : ` (${named.join(', ')})`}`];
  });
  if (outside.length > 0) gaps.push(`calls to hosts that are not in the input are left out: ${listed(outside)}`);
  const guessed = servers.filter((each) => links.get(each)?.consumes?.why === NOTHING_CALLS_IT);
  report(
    warnings,
    guessed,
    (names) => `these services are taken for consumers, as they use a broker and nothing calls them: ${names}`,
  );
  for (const [{ name }, { consumes }] of links) {
    if (consumes === undefined || consumes.passedOver.length === 0) continue;
    warnings.push(
      `${printable(name)} uses several brokers, and is taken to consume from ${titles([consumes.target])} and not from ${titles(consumes.passedOver)}`,
    );
  }
  const publishers = servers.filter((each) =>
    links.get(each)?.calls.some(({ target }) => target.software?.role === 'broker'),
  );
  if (publishers.length > 1)
    report(
      warnings,
      publishers,
      (names) => `these services are taken to publish to their broker, but may consume from it: ${names}`,
    );
}

/**
 * A service whose configuration names several hosts may also wait for what those need. Such a dependency is no call. The other calls that rest
 * on a dependency alone are reported, except to a store from a service that names no host.
 */
function withoutIndirect(
  calls: ReadonlyMap<InferredService, readonly ServiceCall[]>,
  { warnings }: Notes,
): Map<InferredService, ServiceCall[]> {
  const dropped: string[] = [];
  const doubtful: string[] = [];
  const kept = [...calls].map(([caller, own]): [InferredService, ServiceCall[]] => {
    const named = own
      .filter(({ evidence, optional }) => evidence === 'host' && optional === undefined)
      .map(({ target }) => target);
    const routed = own.filter(({ evidence }) => evidence === 'route').map(({ target }) => target);
    const behind = new Set([...(named.length > 1 ? named : []), ...(caller.software?.role === 'proxy' ? routed : [])]);
    for (const each of behind)
      for (const { target } of calls.get(each) ?? []) if (target !== caller) behind.add(target);
    const isCall = ({ target, evidence }: ServiceCall): boolean => {
      if (evidence !== 'dependency' || (named.length === 0 && holdsData(target.software))) return true;
      (behind.has(target) ? dropped : doubtful).push(`${printable(caller.name)} to ${printable(target.name)}`);
      return !behind.has(target);
    };
    return [caller, own.filter(isCall)];
  });
  if (doubtful.length > 0)
    warnings.push(`only depends_on or links show these calls, which may just order the start: ${listed(doubtful)}`);
  if (dropped.length > 0)
    warnings.push(
      `these dependencies are not taken for calls, as other calls lead to their targets: ${listed(dropped)}`,
    );
  return new Map(kept);
}

export function findLinks(services: readonly InferredService[], notes: Notes): Map<InferredService, Links> {
  const graph = new Graph(services);
  const calls = new Map(services.map((service) => [service, graph.callsOf(service)]));
  const consumers = new Map(services.map((service) => [service, consumed(service, graph, calls)]));
  const requests = services.map((service): [InferredService, ServiceCall[]] => {
    const isCall = ({ target, evidence }: ServiceCall): boolean =>
      target !== consumers.get(service)?.target &&
      !(evidence === 'dependency' && (consumers.get(target) !== undefined || isWorker(target)));
    return [service, (calls.get(service) ?? []).filter(isCall)];
  });
  const links = new Map(
    [...withoutIndirect(new Map(requests), notes)].map(([service, own]) => [
      service,
      { calls: own, consumes: consumers.get(service) },
    ]),
  );
  reportGaps(graph, links, notes);
  return links;
}

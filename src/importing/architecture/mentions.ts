/** The places in which the configuration of a unit names other units. */
import type { DeployedUnit, Deployment } from '../deployment.ts';
import { hostsIn, type Setting, settingsOf } from '../host-names.ts';
import type { CallEvidence } from '../system.ts';

/** One variable, command, line, or group of servers in a proxy's rules. */
export interface Mention {
  readonly evidence: CallEvidence;
  /** The name of the variable, or that of the group of servers. */
  readonly key: string;
  /** Equal for the same setting in several units. */
  readonly id: string;
  readonly targets: readonly DeployedUnit[];
  /** The hosts at which no unit answers. */
  readonly unknown: readonly string[];
  readonly isRequired: boolean;
  /** A proxy's rule for the path `/`, which gets all requests that no other rule matches. */
  readonly isRoot?: boolean;
}

type ServerGroup = readonly [name: string, hosts: readonly string[], isRoot?: boolean];

const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, capture]) => capture);
const hostOf = (address: string): string =>
  address
    .replace(/^["']?(\w+:\/\/)?/, '')
    .replace(/[:/"'$].*/, '')
    .toLowerCase();

function nginxGroups(text: string): ServerGroup[] {
  const upstreams = [...text.matchAll(/\bupstream\s+(\S{1,200})\s*\{((?:\$\{\w+\}|[^{}])*)\}/g)].map(
    ([, name, block]): ServerGroup => [
      name,
      captures(block, /\bserver\s+([^\s;]+)(?![^;]{0,200}\bdown\b)/g).map(hostOf),
    ],
  );
  const passes = captures(
    text,
    /\b(?:(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass|set\s+\$\w*(?:upstream|backend|target|host)\w*)\s+([^\s;]+)/g,
  );
  const atRoot = captures(text, /\blocation\s+\/\s*\{[^{}]{0,2000}?_pass\s+([^\s;]+)/g).map(hostOf);
  const direct = passes.filter((address) => !upstreams.some(([name]) => name.toLowerCase() === hostOf(address)));
  return [
    ...upstreams.map(([name, hosts]): ServerGroup => [name, hosts, atRoot.includes(name.toLowerCase())]),
    ...direct.map(
      (address): ServerGroup => [
        address.replace(/^\w+:\/\/|\/[^/].*|\/$/g, ''),
        [hostOf(address)],
        atRoot.includes(hostOf(address)),
      ],
    ),
  ];
}

const withoutComments = (text: string): string => text.replace(/(^|\s)#.*/g, '$1');
const baseName = (path: string): string => path.replace(/.*[/\\]/, '');

/** The names of the files that may hold the backend of a location of nginx, and that the input lacks. */
export function missingIncludes({ files, fileNames }: DeployedUnit): string[] {
  if (fileNames === undefined) return [];
  const locations = files.flatMap((text) =>
    captures(withoutComments(text), /\blocation\s[^{};]{1,200}\{([^{}]{0,2000})\}/g),
  );
  const included = locations
    .filter((block) => !/_pass\s|\b(root|alias|return|try_files)\s/.test(block))
    .flatMap((block) => captures(block, /\binclude\s+["']?([\w./-]+)["']?\s*;/g).map(baseName));
  return [...new Set(included)].filter((name) => !fileNames.some((path) => baseName(path) === name));
}

const haproxyGroups = (text: string): ServerGroup[] =>
  text
    .split(/^[ \t]*(?:backend|listen)[ \t]+/m)
    .slice(1)
    .map((block) => [
      block.split(/\s/)[0],
      captures(block, /^[ \t]*server(?:-template \S+)?[ \t]+\S+[ \t]+(\S+)/gm).map(hostOf),
    ]);

const caddyGroups = (text: string): ServerGroup[] =>
  captures(text, /^[ \t]*(?:reverse_proxy|php_fastcgi|to)[ \t]+(.+)/gm).map((line) => [
    'reverse_proxy',
    line
      .split(/\s+/)
      .filter((word) => /^\w/.test(word))
      .map(hostOf),
  ]);

const envoyGroups = (text: string): ServerGroup[] =>
  text
    .split(/\bload_assignment:/)
    .slice(1)
    .map((block) => ['cluster', captures(block, /[\s{]address:[ \t]*([\w"'][^\s,}]*)/g).map(hostOf)]);

const cloudflaredGroups = (text: string): ServerGroup[] =>
  captures(text, /\bservice:[ \t]*["']?(\w+:\/\/\S+)/g).map((address) => ['service', [hostOf(address)]]);

/** Each format with the directive by which its files are recognised. */
const RULE_FORMATS: readonly (readonly [RegExp, (text: string) => ServerGroup[]])[] = [
  [/\b(proxy|fastcgi|uwsgi|scgi|grpc)_pass\s|\bupstream\s+\S{1,200}\s*\{|\bserver_name\s.{0,500};/, nginxGroups],
  [/^[ \t]*(backend|listen)[ \t]+[\w.-]+\s*$/m, haproxyGroups],
  [/^[ \t]*(reverse_proxy|php_fastcgi)\s/m, caddyGroups],
  [/\bload_assignment:/, envoyGroups],
  [/^tunnel:[ \t]/m, cloudflaredGroups],
];

export function mentionsOf(unit: DeployedUnit, deployment: Deployment): Mention[] {
  const mention = (
    evidence: CallEvidence,
    [key, value]: Setting,
    hosts: readonly string[],
    isRequired = true,
  ): Mention[] => {
    const found = [...new Set(hosts)]
      .filter((host) => host !== '')
      .map((host) => ({ host, units: deployment.resolve(host, unit) }));
    const targets = [...new Set(found.flatMap(({ units }) => units))];
    const unknown = found.filter(({ units }) => units.length === 0).map(({ host }) => host);
    return found.length === 0 ? [] : [{ evidence, key, id: `${key}=${value}`, targets, unknown, isRequired }];
  };
  const files = unit.files.map(withoutComments);
  const isRules = (text: string): boolean => RULE_FORMATS.some(([pattern]) => pattern.test(text));
  // The rules of one proxy may be spread over several files.
  const rules = files.filter(isRules).join('\n');
  const groups = RULE_FORMATS.find(([pattern]) => pattern.test(rules))?.[1](rules) ?? [];
  const settings: Setting[] = [
    ...unit.variables,
    ['', unit.command],
    ...files.filter((text) => !isRules(text)).flatMap(settingsOf),
  ];
  return [
    ...groups.flatMap(([name, hosts, isRoot]) =>
      mention('route', [name, ''], hosts).map((each) => ({ ...each, isRoot })),
    ),
    ...(unit.routes ?? []).flatMap((host) => mention('route', ['', host], [host])),
    ...settings.flatMap((setting) => mention('host', setting, hostsIn(setting))),
    ...(unit.dependencies ?? []).flatMap(({ host, isRequired }) =>
      mention('dependency', ['', host], [host], isRequired),
    ),
  ];
}

/** What a Compose service has in the files beside the Compose file: its variables, its configuration, and the image that it is built on. */
import { isHostKey, type Setting } from '../host-names.ts';
import { type Software, softwareOf } from '../known-images.ts';
import { CONFIGURATION_FILE } from '../read-documents.ts';
import { type ComposeProject, type ComposeService, pathIn, type ReadBeside } from './merge-files.ts';
import { interpolate, readVariables } from './variables.ts';

export interface ContainerFiles {
  readonly variables: readonly Setting[];
  readonly files: readonly string[];
  readonly fileNames: readonly string[];
  /** From its Dockerfile. */
  readonly software: Software | undefined;
  readonly hasHiddenAddresses: boolean;
}

/** A file or folder on the host, and its place in the container. */
type Mount = readonly [source: string, target: string];

/** Other folders hold data or source code. */
const isConfiguration = ([source, target]: Mount): boolean =>
  !/(^|\/)\.*$/.test(source.replace(/\/$/, '')) &&
  (CONFIGURATION_FILE.test(source) ||
    CONFIGURATION_FILE.test(target) ||
    /\/etc\/(?!ssl|localtime|timezone)./.test(target));

function mountsOf({ root }: ComposeService): Mount[] {
  const mounts = root
    .at('volumes')
    .items()
    .map((volume): Mount => {
      const [source = '', target = ''] = volume.text()?.split(':') ?? [
        volume.at('source').text(),
        volume.at('target').text(),
      ];
      return [source, target];
    });
  // A later mount replaces an earlier one at the same place. A source without a dot is a named volume.
  return [...new Map(mounts.map((mount) => [mount[1], mount])).values()].filter(([source]) => source.startsWith('.'));
}

function readDockerfile(
  { root }: ComposeService,
  readBeside: ReadBeside,
): { software?: Software; copies: Mount[]; defaults: Setting[] } {
  if (!root.at('build').exists) return { copies: [], defaults: [] };
  const context = root.at('build.context').text() ?? '.';
  const text =
    root.at('build.dockerfile_inline').text() ??
    readBeside(pathIn(context, root.at('build.dockerfile').text() ?? 'Dockerfile'))[0]?.text ??
    '';
  const given = root
    .at('build.args')
    .entries()
    .flatMap(([name, value]) => value.texts().map((each) => [name, each] as const));
  const standard = readVariables([...text.matchAll(/^ARG[ \t]+(.*)/gim)].map(([, entry]) => entry).join('\n'));
  const stages = [...text.matchAll(/^FROM[ \t]+(?:--\S+[ \t]+)?(\S+)/gim)].map(([, image]) =>
    softwareOf(interpolate(image, new Map([...standard, ...given]))),
  );
  const copies = [...text.matchAll(/^(?:COPY|ADD)[ \t]+(?:--ch\S+[ \t]+)*([^-\s]\S*)[ \t]+(\S+)\s*$/gim)].map(
    ([, source, target]): Mount => [`${context}/${source}`, target],
  );
  const defaults = [...text.replace(/\\\r?\n/g, ' ').matchAll(/^ENV[ \t]+(.*)/gim)].flatMap(([, line]) =>
    [...line.replace(/^(\w+)[ \t]+/, '$1=').matchAll(/(\w+)=["']?([^\s"']*)/g)].map(
      ([, key, value]): Setting => [key, value],
    ),
  );
  const last = stages.at(-1);
  // A web server to which an earlier stage adds a site is an application.
  const isSite = last?.role === 'proxy' && stages.some((each) => each === undefined);
  return { software: isSite ? undefined : last, copies, defaults };
}

export function readContainerFiles(
  service: ComposeService,
  project: ComposeProject,
  readBeside: ReadBeside,
): ContainerFiles {
  const { root } = service;
  const lists = root
    .at('env_file')
    .items()
    .map((entry) => ({
      text: readBeside(entry.text() ?? entry.at('path').text() ?? '')[0]?.text,
      isRequired: entry.at('required').text() !== 'false',
    }));
  const { software, copies, defaults } = readDockerfile(service, readBeside);
  const written = root
    .at('environment')
    .entries()
    .map(([key, value]) => [key, value.text() ?? (value.exists ? service : project).variables.get(key)] as const);
  const known = written.filter((entry): entry is Setting => entry[1] !== undefined);
  // The files of an included service are read with the variables of the whole project.
  const listed = readVariables(
    lists.map(({ text = '' }) => text),
    new Map([...known, ...project.variables]),
  );
  const variables = new Map([
    ...defaults,
    ...listed,
    ...written.map(([key, value = `\${${key}}`]): Setting => [key, value]),
  ]);
  const names = root
    .at('configs')
    .items()
    .map((entry) => entry.text() ?? entry.at('source').text());
  const targets = root
    .at('configs')
    .items()
    .flatMap((entry) => entry.at('target').texts());
  const configs = project.configs.entries().flatMap(([name, config]) => (names.includes(name) ? [config] : []));

  const mounts = [...copies, ...mountsOf(service)];
  const paths = [
    ...mounts.filter(isConfiguration).map(([source]) => source),
    ...configs.flatMap((each) => each.at('file').texts()),
  ];
  const found = [...new Set(paths)].flatMap((path) => readBeside(path));
  const texts = found.map(({ text }) => text.replace(/\r\n?/g, '\n'));
  const hasUnsetHost = [...variables].some(
    ([key, value]) => isHostKey(key) && /(^|\/\/|@)\$\{\w+\}(?![^/@]*@)/.test(value),
  );
  return {
    // With a general image, the mounted code and the working directory say which program runs.
    variables: [
      ...variables,
      ['code version', [...mountsOf(service).flat(), ...root.at('working_dir').texts()].join()],
    ],
    // Templates are filled in from the container's variables when it starts.
    files: [...texts, ...configs.flatMap((each) => each.at('content').texts())].map((text) =>
      text.replace(/\$\{(\w+)\}/g, (whole, name) => variables.get(name)?.slice(0, 200) ?? whole),
    ),
    fileNames: [...found.map(({ name }) => name), ...mounts.map(([, target]) => target), ...targets],
    software,
    hasHiddenAddresses: hasUnsetHost || lists.some(({ text, isRequired }) => text === undefined && isRequired),
  };
}

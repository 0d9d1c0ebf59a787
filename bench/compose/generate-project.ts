/** Generates Compose projects that use layers, `include`, `extends`, variables and files in several folders. */
import { posix } from 'node:path';
import fc from 'fast-check';
import { createDraw, type Draw } from '../combinations/generate/draw.ts';

/** The text of each file, by its path. */
export type Project = Readonly<Record<string, string>>;

const FOLDERS = ['.', 'app', 'app/deep', 'common'];
const STORES = ['db', 'cache'];
const MAIN_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];

const variable = (text: string): string => `\${${text}}`;

/** A relative path that a file in `folder` can use. */
const pathFrom = (folder: string, path: string): string => `./${posix.relative(folder, path)}`;

/** The values of keys of a service, as YAML. Every folder has files of these names, each with other contents. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  image: ['shop:2', `"shop:${variable('TAG:-latest')}"`, `"${variable('UNSET-shop')}:${variable('TAG:+tagged')}x"`],
  deploy: [
    '{replicas: 3}',
    `{replicas: "${variable('COUNT:-2')}"}`,
    '{resources: {limits: {cpus: "0.5"}}}',
    '{replicas: 4, update_config: {parallelism: 2, delay: 1m30s}}',
  ],
  ports: ['["80:80"]', '["127.0.0.1:81:80"]', '[{target: 80, published: "82"}]', '["83"]', '["53:53/udp"]'],
  depends_on: [
    '[db]',
    '[db, cache]',
    '{db: {condition: service_started, required: false}}',
    '{db: {condition: service_healthy}}',
    '{cache: {condition: service_started, required: true}}',
  ],
  environment: [
    '[DB_HOST=db]',
    '[DB_HOST, TAG]',
    '{DB_HOST: cache, PORT: 5432}',
    '{DB_HOST: null}',
    '{DB_HOST: ""}',
    `{URL: "http://${variable('HOST:-db')}/a=b", PRICE: "$$5"}`,
  ],
  env_file: ['a.env', '[a.env, b.env]', '[./b.env]', '[{path: a.env}, {path: none.env, required: false}]'],
  command: ['serve', '[worker, --queue, jobs]'],
  healthcheck: [
    '{test: [CMD, check], interval: 5s}',
    '{test: check, retries: 7, start_period: 1m}',
    '{timeout: 1500ms}',
    '{disable: true}',
    '{test: [NONE]}',
  ],
  volumes: ['["./site.conf:/etc/site.conf:ro"]', '[{type: bind, source: ./site.conf, target: /etc/site.conf}]'],
  build: ['.', '{context: .}', '{dockerfile: Dockerfile}'],
  profiles: ['[debug]', '[tools]'],
  stop_grace_period: ['25s', '1m'],
};

function serviceOf(draw: Draw, mayReplace: boolean, ...fixed: string[]): string {
  const keys = Object.entries(VALUES).flatMap(([key, values]) => {
    if (fixed.some((line) => line.startsWith(`${key}:`)) || !draw.chance(key === 'profiles' ? 0.05 : 0.3)) return [];
    const tag = mayReplace && key !== 'image' ? draw.pick(['', '', '', '', '!override ', '!reset ']) : '';
    return `${key}: ${tag}${draw.pick(values)}`;
  });
  return `{${[...fixed, ...keys].join(', ')}}`;
}

function variablesOf(draw: Draw, origin: string): string {
  const lines = [
    `COUNT=${draw.integer(1, 9)}`,
    `export TAG="${origin}" # pinned`,
    `HOST='${origin}-$TAG'`,
    `DB_HOST=${origin}`,
    `DB_HOST = ${origin}-${variable('TAG:-none')} # the primary`,
    `QUOTED="say \\"${origin}\\"\\tnow"`,
    `COLON: ${origin}#1`,
    'TAG',
  ];
  return `${lines.filter(() => draw.chance(0.4)).join(draw.pick(['\n', '\r\n']))}\n`;
}

class ProjectWriter {
  readonly files: Record<string, string> = {};
  private readonly draw: Draw;

  constructor(draw: Draw) {
    this.draw = draw;
    for (const folder of FOLDERS) {
      const origin = folder === '.' ? 'root' : posix.basename(folder);
      for (const name of ['.env', 'a.env', 'b.env'])
        this.files[posix.join(folder, name)] = variablesOf(draw, `${origin}-${name[0].replace('.', 'dot')}`);
      this.files[posix.join(folder, 'site.conf')] = `host = ${origin}\n`;
      this.files[posix.join(folder, 'Dockerfile')] = `FROM shop\nENV BUILT_IN=${origin}\n`;
    }
  }

  /** A service of a file whose paths start at `folder`. It may extend one in another file, which may do the same. */
  service(folder: string, depth = 0): string {
    const { draw, files } = this;
    if (depth > 1 || !draw.chance(0.35)) return serviceOf(draw, false, 'image: shop');
    const own = draw.pick(FOLDERS);
    const base = this.service(own, depth + 1);
    const path = posix.join(own, `base-${Object.keys(files).length}.yaml`);
    files[path] = `services:\n  base: ${base}\n`;
    return serviceOf(draw, true, `extends: {file: ${pathFrom(folder, path)}, service: base}`);
  }

  /** An entry of `include` in a file whose paths start at `folder`. The included file has the service `name`. */
  include(folder: string, name: string, nested?: string): string {
    const { draw, files } = this;
    const path = posix.join(draw.pick(FOLDERS), `${name}.yaml`);
    const directory = draw.maybe(0.3, () => draw.pick(FOLDERS));
    const own = directory ?? posix.dirname(path);
    const inner = nested !== undefined && draw.chance(0.3) ? `include: [${this.include(own, nested)}]\n` : '';
    files[path] = `${inner}services:\n  ${name}: ${this.service(own)}\n`;
    const paths = [path, ...(draw.chance(0.2) ? [`common/${name}-layer.yaml`] : [])];
    if (paths.length > 1) files[paths[1]] = `services:\n  ${name}: ${serviceOf(draw, true)}\n`;
    const lists = draw.list(0, 2, () =>
      pathFrom(folder, posix.join(draw.pick(FOLDERS), draw.pick(['a.env', 'b.env']))),
    );
    const keys = [
      `path: [${paths.map((each) => pathFrom(folder, each)).join(', ')}]`,
      ...(directory === undefined ? [] : [`project_directory: ${pathFrom(folder, directory)}`]),
      ...(lists.length === 0 ? [] : [`env_file: [${lists.join(', ')}]`]),
    ];
    return keys.length === 1 && paths.length === 1 ? pathFrom(folder, path) : `{${keys.join(', ')}}`;
  }

  main(): string {
    const { draw } = this;
    const stores = STORES.map((name) => `  ${name}: {image: ${name === 'db' ? 'postgres' : 'redis'}}\n`).join('');
    const include = draw.maybe(0.5, () => `include: [${this.include('.', 'api', 'search')}]\n`) ?? '';
    const copy = draw.maybe(0.2, () => `  copy: ${serviceOf(draw, true, 'extends: web')}\n`) ?? '';
    const anchor = `x-common: &common ${serviceOf(draw, false, 'image: shop')}\n`;
    const merging = draw.maybe(0.2, () => `  merging: ${serviceOf(draw, false, '<<: *common')}\n`) ?? '';
    return `${include}${anchor}services:\n  web: ${this.service('.')}\n${copy}${merging}${stores}`;
  }

  layer(): string {
    return `services:\n  web: ${serviceOf(this.draw, true)}\n`;
  }
}

function drawProject(draw: Draw): Project {
  const writer = new ProjectWriter(draw);
  const { files } = writer;
  const names = draw.list(1, 2, () => draw.pick(MAIN_NAMES));
  for (const name of names) files[name] = writer.main();
  for (const name of draw.list(0, 2, () => draw.pick(MAIN_NAMES)))
    files[name.replace('.', '.override.')] = writer.layer();
  if (draw.chance(0.2)) {
    const separator = draw.pick([':', ':', ',']);
    files['common/production.yaml'] = writer.layer();
    files['.env'] += `COMPOSE_FILE=${names[0]}${separator}common/production.yaml\n`;
    if (separator !== ':') files['.env'] += `COMPOSE_PATH_SEPARATOR=${separator}\n`;
  }
  if (draw.chance(0.2)) files['.env'] += 'COMPOSE_PROFILES=debug\n';
  return files;
}

/** The same project for the same number. */
export const projectNumber = (number: number): Project =>
  fc.sample(
    fc.noBias(fc.gen()).map((generate) => drawProject(createDraw(generate))),
    { seed: number, numRuns: 1 },
  )[0];

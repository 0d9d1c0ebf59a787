/** Several Compose files as one, as `docker compose config` prints it: with variables, `include`, `extends`, `!reset` and `!override` resolved. */
import { ImportError, printable } from '../import-error.ts';
import { InputField } from '../input-field.ts';
import { type InputFile, REPLACES, readDocuments } from '../read-documents.ts';
import { interpolate, readVariables, type Variables } from './variables.ts';

/** Reads what a path names, relative to the first Compose file: one file, or the configuration files of a folder. */
export type ReadBeside = (path: string) => readonly InputFile[];

export interface ComposeService {
  readonly name: string;
  /** Its relative paths start at the folder of the first Compose file. */
  readonly root: InputField;
  readonly variables: Variables;
}

export interface ComposeProject {
  readonly services: readonly ComposeService[];
  readonly configs: InputField;
  readonly variables: Variables;
  /** The keys that name a file that could not be read. */
  readonly unread: readonly string[];
}

type Tree = Map<string, Tree> | Tree[] | string | null;

/** Written as a list or as a mapping, and merged as a mapping. */
const KEYED = ['environment', 'labels', 'depends_on', 'networks', 'args'];
const ENV_FILES = ['env_file.*', 'env_file.*.path'];
const REPLACED = ['command', 'entrypoint', 'test'];
/** The value of a name that stands alone in a list of variables. Unlike null in a mapping, it can come from an included file's `.env`. */
const LISTED: Tree = [];
const NODES_MAX = 1e6;
const DEPTH_MAX = 20;

export const pathIn = (folder: string, path: string): string => (/^([/~]|\w:)/.test(path) ? path : `${folder}/${path}`);

/** Without needless `.` and `..`. A relative path still begins with `.`. */
function cleanPath(path: string): string {
  if (!path.startsWith('.')) return path;
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return ['.', ...parts].join('/');
}

const folderOf = (path: string): string => cleanPath(path).replace(/\/[^/]*$/, '');

/** Replaces the text at `keys`, where `*` stands for each item of a list or each value of a mapping. */
function rewrite(tree: Tree | undefined, [key, ...rest]: readonly string[], change: (text: string) => string): void {
  const changed = (value: Tree): Tree => {
    if (rest.length === 0) return typeof value === 'string' ? change(value) : value;
    rewrite(value, rest, change);
    return value;
  };
  if (Array.isArray(tree) && key === '*') tree.splice(0, tree.length, ...tree.map(changed));
  if (!(tree instanceof Map)) return;
  for (const [name, value] of tree) if (key === '*' || key === name) tree.set(name, changed(value));
}

/** Paths are relative to the file that has them, so they are resolved before files are merged. */
function resolvePaths(service: Tree, folder: string): void {
  const resolve = (path: string): string => pathIn(folder, path);
  // A source without a dot is a named volume.
  const resolveSource = (source: string): string => (source.startsWith('.') ? resolve(source) : source);
  for (const keys of [...ENV_FILES, 'build.context']) rewrite(service, keys.split('.'), resolve);
  for (const keys of ['volumes.*', 'volumes.*.source']) rewrite(service, keys.split('.'), resolveSource);
}

/** An entry in the list form of `depends_on` is required, whatever an earlier file has said. */
function completeDependencies(service: Tree): void {
  const dependencies = service instanceof Map ? service.get('depends_on') : undefined;
  if (!(dependencies instanceof Map)) return;
  for (const [name, written] of dependencies) {
    const standard: [string, Tree][] = [
      ['condition', 'service_started'],
      ['required', 'true'],
    ];
    if (written === null) dependencies.set(name, new Map(standard));
  }
}

const pathOf = (entry: Tree): Tree | undefined => (entry instanceof Map ? entry.get('path') : entry);

/** A file that is listed twice keeps its first place. Compose compares the paths as they are written, but cleans those of an extended file. */
const withoutRepeats = (files: readonly Tree[]): Tree[] => [
  ...new Map(files.map((entry) => [pathOf(entry), entry])).values(),
];

function merged(base: Tree | undefined, over: Tree, key = ''): Tree {
  if (Array.isArray(over)) {
    if (!Array.isArray(base) || REPLACED.includes(key)) return over;
    return key === 'env_file' ? withoutRepeats([...base, ...over]) : [...base, ...over];
  }
  if (!(over instanceof Map)) return over ?? base ?? null;
  const result = new Map(base instanceof Map ? base : []);
  for (const name of over.keys()) if (name.startsWith(REPLACES)) result.delete(name.slice(REPLACES.length));
  for (const [name, value] of over) {
    // A variable without a value replaces an earlier one too.
    if (!name.startsWith(REPLACES))
      result.set(name, key === 'environment' ? value : merged(result.get(name), value, name));
  }
  // Compose merges variables as lists.
  if (key === 'environment' && base instanceof Map)
    for (const [name, value] of result) result.set(name, value ?? LISTED);
  return result;
}

class Loader {
  private nodes = 0;
  private readonly readBeside: ReadBeside;
  readonly unread = new Set<string>();
  readonly services = new Map<string, Omit<ComposeService, 'root'> & { readonly tree: Tree; readonly where: string }>();
  configs: Tree = null;

  constructor(readBeside: ReadBeside) {
    this.readBeside = readBeside;
  }

  /** A later file overrides an earlier one, and `outer` overrides them all. */
  variablesIn(paths: readonly string[], outer: Variables): Variables {
    const texts = paths.map((path) => this.readBeside(path)[0]?.text ?? '');
    return new Map([...readVariables(texts, outer), ...outer]);
  }

  private count(field: InputField, depth: number): void {
    if (++this.nodes > NODES_MAX || depth > DEPTH_MAX) {
      throw new ImportError(
        `${field.where}: aliases, includes or extends refer to themselves, or expand to too many values`,
      );
    }
  }

  private treeOf(field: InputField, variables: Variables, key = '', depth = 0): Tree {
    this.count(field, depth);
    if (field.isMapping)
      return new Map(field.entries().map(([name, value]) => [name, this.treeOf(value, variables, name, depth + 1)]));
    const text = field.text();
    if (text !== undefined) {
      const value = interpolate(text, variables);
      return key === 'build' ? new Map([['context', value]]) : key === 'env_file' ? [value] : value;
    }
    if (!field.exists) return null;
    const items = field.items().map((item) => this.treeOf(item, variables, '', depth + 1));
    if (!KEYED.includes(key)) return items;
    return new Map(
      items.flatMap((item) =>
        typeof item === 'string'
          ? [[item.split('=')[0], /=(.*)/s.exec(item)?.[1] ?? (key === 'environment' ? LISTED : null)] as const]
          : [],
      ),
    );
  }

  private documentAt(path: string, key: string): InputField | undefined {
    const [document] = this.readBeside(path).slice(0, 1).flatMap(readDocuments);
    if (document === undefined) this.unread.add(key);
    return document;
  }

  /** A service over the one that it extends. Its own tags stay, for the file that it overrides. */
  private extended(field: InputField, file: InputField, folder: string, variables: Variables, depth: number): Tree {
    this.count(field, depth);
    const own = this.treeOf(field, variables);
    resolvePaths(own, folder);
    completeDependencies(own);
    const [name] = [...field.at('extends').texts(), ...field.at('extends.service').texts()];
    if (name === undefined) return own;
    const [path] = field
      .at('extends.file')
      .texts()
      .map((each) => pathIn(folder, interpolate(each, variables)));
    const source = path === undefined ? file : this.documentAt(path, 'extends');
    const base = source
      ?.at('services')
      .entries()
      .find(([key]) => key === interpolate(name, variables))?.[1];
    if (source === undefined) return own;
    if (base === undefined) throw field.at('extends').error('names a service that does not exist');
    const inherited = this.extended(base, source, path === undefined ? folder : folderOf(path), variables, depth + 1);
    if (path !== undefined) for (const keys of ENV_FILES) rewrite(inherited, keys.split('.'), cleanPath);
    return merged(inherited, own);
  }

  private include(entry: InputField, folder: string, outer: Variables, depth: number): void {
    const pathsAt = (field: InputField): string[] =>
      field.texts().map((path) => pathIn(folder, interpolate(path, outer)));
    const paths = [...pathsAt(entry), ...pathsAt(entry.at('path'))];
    const [own = folderOf(paths[0] ?? '')] = pathsAt(entry.at('project_directory')).map(cleanPath);
    const lists = pathsAt(entry.at('env_file'));
    if (lists.some((path) => this.readBeside(path).length === 0)) this.unread.add('include');
    const variables = this.variablesIn(lists.length > 0 ? lists : [`${own}/.env`], outer);
    for (const document of paths.flatMap((path) => this.documentAt(path, 'include') ?? []))
      this.load(document, own, variables, depth + 1);
  }

  load(file: InputField, folder: string, variables: Variables, depth = 0): void {
    this.count(file, depth);
    for (const entry of file.at('include').items()) this.include(entry, folder, variables, depth);
    const entries = file.at('services').entries();
    for (const [key] of entries) if (key.startsWith(REPLACES)) this.services.delete(key.slice(REPLACES.length));
    for (const [name, field] of entries.filter(([key]) => !key.startsWith(REPLACES))) {
      const earlier = this.services.get(name);
      const tree = merged(
        earlier?.tree,
        this.extended(field.named(`service ${printable(name)}`), file, folder, variables, 0),
      );
      const build = tree instanceof Map ? tree.get('build') : undefined;
      if (build instanceof Map && !build.has('context')) build.set('context', folder);
      const where = earlier === undefined ? file.where : `${earlier.where} or ${file.where}`;
      this.services.set(name, { name, variables, ...earlier, tree, where });
    }
    const configs = this.treeOf(file.at('configs'), variables);
    rewrite(configs, ['*', 'file'], (path) => pathIn(folder, path));
    this.configs = merged(this.configs, configs);
  }
}

/** Later files override earlier ones. Throws an ImportError. */
export function mergeFiles(files: readonly InputField[], readBeside: ReadBeside): ComposeProject {
  const loader = new Loader(readBeside);
  const variables = loader.variablesIn(['./.env'], new Map());
  for (const file of files) loader.load(file, '.', variables);
  const services = [...loader.services.values()].map(({ tree, where, ...service }) => ({
    ...service,
    root: new InputField(tree, where).named(`service ${printable(service.name)}`),
  }));
  return { services, configs: new InputField(loader.configs, files[0].where), variables, unread: [...loader.unread] };
}

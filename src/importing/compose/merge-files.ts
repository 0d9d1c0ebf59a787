/** Several Compose files as one, as `docker compose config` prints it: with variables, `include`, `extends`, `!reset` and `!override` resolved. */
import { ImportError, printable } from '../import-error.ts';
import { InputField } from '../input-field.ts';
import { type InputFile, REPLACES, readDocuments } from '../read-documents.ts';
import { interpolate, readVariables, type Variables } from './variables.ts';

/** Reads what a path names, relative to the first Compose file: one file, or the configuration files of a folder. */
export type ReadBeside = (path: string) => readonly InputFile[];

export interface ComposeService {
  readonly name: string;
  readonly root: InputField;
  /** Its paths are relative to this folder. */
  readonly folder: string;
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
const REPLACED = ['command', 'entrypoint', 'test'];
const NODES_MAX = 1e6;
const DEPTH_MAX = 20;

export const pathIn = (folder: string, path: string): string => (/^([/~]|\w:)/.test(path) ? path : `${folder}/${path}`);

function merged(base: Tree | undefined, over: Tree, key = ''): Tree {
  if (Array.isArray(over)) return Array.isArray(base) && !REPLACED.includes(key) ? [...base, ...over] : over;
  if (!(over instanceof Map)) return over ?? base ?? null;
  const result = new Map(base instanceof Map ? base : []);
  for (const name of over.keys()) if (name.startsWith(REPLACES)) result.delete(name.slice(REPLACES.length));
  for (const [name, value] of over)
    if (!name.startsWith(REPLACES)) result.set(name, merged(result.get(name), value, name));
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

  variablesIn(folder: string, outer: Variables): Variables {
    return new Map([...readVariables(this.readBeside(`${folder}/.env`)[0]?.text ?? '', outer), ...outer]);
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
        typeof item === 'string' ? [[item.split('=')[0], /=(.*)/s.exec(item)?.[1] ?? null] as const] : [],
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
    const [name] = [...field.at('extends').texts(), ...field.at('extends.service').texts()];
    if (name === undefined) return own;
    const path = field.at('extends.file').text();
    const source = path === undefined ? file : this.documentAt(pathIn(folder, interpolate(path, variables)), 'extends');
    const base = source
      ?.at('services')
      .entries()
      .find(([key]) => key === name)?.[1];
    if (source === undefined) return own;
    if (base === undefined) throw field.at('extends').error('names a service that does not exist');
    return merged(this.extended(base, source, folder, variables, depth + 1), own);
  }

  load(file: InputField, folder: string, variables: Variables, depth = 0): void {
    this.count(file, depth);
    for (const entry of file.at('include').items()) {
      const paths = [...entry.texts(), ...entry.at('path').texts()].map((path) =>
        pathIn(folder, interpolate(path, variables)),
      );
      const own = paths[0]?.replace(/\/[^/]*$/, '');
      for (const document of paths.flatMap((path) => this.documentAt(path, 'include') ?? [])) {
        this.load(document, own, this.variablesIn(own, variables), depth + 1);
      }
    }
    const entries = file.at('services').entries();
    for (const [key] of entries) if (key.startsWith(REPLACES)) this.services.delete(key.slice(REPLACES.length));
    for (const [name, field] of entries.filter(([key]) => !key.startsWith(REPLACES))) {
      const earlier = this.services.get(name);
      const tree = merged(
        earlier?.tree,
        this.extended(field.named(`service ${printable(name)}`), file, folder, variables, 0),
      );
      const where = earlier === undefined ? file.where : `${earlier.where} or ${file.where}`;
      this.services.set(name, { name, folder, variables, ...earlier, tree, where });
    }
    this.configs = merged(this.configs, this.treeOf(file.at('configs'), variables));
  }
}

/** Later files override earlier ones. Throws an ImportError. */
export function mergeFiles(files: readonly InputField[], readBeside: ReadBeside): ComposeProject {
  const loader = new Loader(readBeside);
  const variables = loader.variablesIn('.', new Map());
  for (const file of files) loader.load(file, '.', variables);
  const services = [...loader.services.values()].map(({ tree, where, ...service }) => ({
    ...service,
    root: new InputField(tree, where).named(`service ${printable(service.name)}`),
  }));
  return { services, configs: new InputField(loader.configs, files[0].where), variables, unread: [...loader.unread] };
}

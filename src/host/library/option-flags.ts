/** Turns the input of a library call into the texts that a command reads, so that both have the same checks and results. */
import { stringify } from 'yaml';
import { UsageError } from '../process/usage-error.ts';

/** By the name of the option. A list stands for a repeated flag. */
export type FlagValues = Readonly<Record<string, boolean | string | readonly string[]>>;

/** Not by its prototype, which is another one in a test runner's sandbox. */
const kindOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1);

/** The entries of a plain object. Throws a UsageError with `complaint` for any other value. */
export function entriesOf(value: unknown, complaint: string): [string, unknown][] {
  if (kindOf(value) !== 'Object') throw new UsageError(complaint);
  return Object.entries(value as object);
}

/** Throws a UsageError unless a file could hold the value. As in JSON, a key with the value `undefined` is absent. */
function requireData(value: unknown, path: string, parents: readonly unknown[] = []): void {
  const kind = Number.isNaN(value) ? 'NaN' : kindOf(value);
  if (['String', 'Number', 'Boolean', 'Null'].includes(kind)) return;
  if (kind !== 'Object' && kind !== 'Array')
    throw new UsageError(
      `${path} must be a string, number, boolean, list or plain object, not ${value === undefined ? value : kind}`,
    );
  if (parents.includes(value)) throw new UsageError(`${path} contains itself`);
  for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value as object))
    if (member !== undefined || kind === 'Array') requireData(member, `${path}.${key}`, [...parents, value]);
}

const YAML_STYLE = { aliasDuplicateObjects: false, lineWidth: 0 };

export function scenarioText(scenario: unknown): string {
  entriesOf(scenario, 'the scenario must be the path of a file, or a plain object');
  requireData(scenario, 'scenario');
  return stringify(scenario, YAML_STYLE);
}

/** One line of YAML. A string gets quotes if it has a character that separates the values of `--vary`. */
function inlineYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inlineYaml).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value).filter(([, member]) => member !== undefined);
    return `{${entries.map((entry) => entry.map(inlineYaml).join(': ')).join(', ')}}`;
  }
  const text = stringify(value, YAML_STYLE).trimEnd();
  return /[,'"[\]{}\n]/.test(text) ? JSON.stringify(value) : text;
}

function assignment(path: string, values: readonly unknown[]): string {
  if (values.length === 0) throw new UsageError(`vary has no values for ${path}`);
  for (const value of values) requireData(value, path);
  return `${path}=${values.map(inlineYaml).join(',')}`;
}

const FORMS = {
  set: "set takes values by path, such as { 'services.web.instances': 4 }",
  vary: "vary takes lists of values by path, such as { 'services.web.instances': [2, 4] }",
  change: "change takes settings by name, such as { larger: { 'services.web.instances': 6 } }",
};

function flagsOfChange([name, given]: [string, unknown]): string[] {
  const settings = entriesOf(given, FORMS.change);
  if (settings.length === 0) throw new UsageError(`the change "${name}" sets nothing`);
  const label = name.includes('=') ? JSON.stringify(name) : name;
  return settings.map(([path, value]) => `${label}:${assignment(path, [value])}`);
}

function flagValue(option: string, given: unknown): FlagValues[string] {
  if (option === 'set' && !Array.isArray(given))
    return entriesOf(given, FORMS.set).map(([path, value]) => assignment(path, [value]));
  if (option === 'vary' || option === 'change') {
    const entries = entriesOf(given, FORMS[option]);
    // Otherwise a grid that is empty by mistake would start a search for remedies.
    if (entries.length === 0) throw new UsageError(`${FORMS[option]}, and is empty: fill it, or leave it out`);
    return option === 'change'
      ? entries.flatMap(flagsOfChange)
      : entries.map(([path, values]) => assignment(path, [values].flat()));
  }
  if (typeof given === 'boolean') return given;
  const texts = [given].flat().map((value) => {
    if (typeof value === 'string' || typeof value === 'number') return String(value);
    throw new UsageError(`the option ${option} cannot be of type ${kindOf(value)}`);
  });
  return Array.isArray(given) && !['charts', 'metrics', 'recordsOnly'].includes(option) ? texts : texts.join(',');
}

/** Throws a UsageError for a value that no flag could have. */
export const flagValues = (options: object): FlagValues =>
  Object.fromEntries(
    Object.entries(options)
      .filter(([, given]) => given !== undefined)
      .map(([option, given]) => [option, flagValue(option, given)]),
  );

/** As they are typed on a command line. */
export const flagWords = (values: FlagValues): string[] =>
  Object.entries(values).flatMap(([option, value]) => {
    const flag = option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    if (typeof value === 'boolean') return value ? `--${flag}` : `--no-${flag}`;
    return [value].flat().flatMap((text) => (text.startsWith('-') ? `--${flag}=${text}` : [`--${flag}`, text]));
  });

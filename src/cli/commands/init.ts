/** `fivenines init [TEMPLATE] [FILE]` and `fivenines init --from PATH [FILE]`: writes a first scenario. */

import { readFileSync } from 'node:fs';
import type { CommandModule } from 'yargs';
import { nearestName } from '../../core/nearest-name.ts';
import { parseShare } from '../../core/units/parse-quantity.ts';
import { last } from '../../host/commands/parts/options.ts';
import { STANDARD_INPUT } from '../../host/files/input.ts';
import { commandText } from '../../host/process/command-text.ts';
import { packagePlace } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { CHOICES, type ImportChoices } from '../../importing/choices.ts';
import { draftFrom, importInto } from '../init/import-draft.ts';
import { writeNewFile } from '../init/write-new-file.ts';

/** The files of `scenarios/templates/`. */
const TEMPLATES = new Map([
  ['web-service', 'one pool of servers in three zones, released every week'],
  ['three-tiers', 'a load balancer, autoscaled web servers and a replicated database'],
  ['consensus-store', 'a Raft store such as etcd'],
  ['batch-cluster', 'a batch cluster with short and long jobs'],
  ['algorithms', 'load balancers to compare, as a report or as a lab'],
]);
const DEFAULT_TEMPLATE = 'web-service';
const DEFAULT_FILE = 'scenario.yaml';

interface InitArguments extends Partial<Record<keyof ImportChoices, string | string[]>> {
  singleFile?: boolean;
  template?: string;
  file?: string;
  from?: string | string[];
  sampling?: string | string[];
}

interface Written {
  readonly text: string;
  /** What to tell the user about it. */
  readonly summary: string;
}

/** By its name, or by one word of it. */
const templateCalled = (word: string): string | undefined =>
  [...TEMPLATES.keys()].find((name) => name === word || name.split('-').includes(word));

const templateList = (): string => [...TEMPLATES].map(([name, what]) => `  ${name.padEnd(17)}${what}`).join('\n');

export const initCommand: CommandModule<object, InitArguments> = {
  command: 'init [template] [file]',
  describe: 'Write a first scenario from a template, or draft one from Kubernetes or Compose files and traces',
  builder: (yargs) =>
    yargs
      .positional('template', { type: 'string', describe: `${[...TEMPLATES.keys()].join(', ')} [${DEFAULT_TEMPLATE}]` })
      .positional('file', { type: 'string', describe: `The new file, or - for standard output [${DEFAULT_FILE}]` })
      .option('from', {
        type: 'string',
        nargs: 1,
        describe:
          'Instead of a template: Kubernetes manifests, a Compose file or traces (a file, a folder, or - for standard input); repeat it for Compose layers, more manifests or traces',
      })
      .option('sampling', {
        type: 'string',
        describe:
          'The share of the requests that were traced, such as 10% [the sampling rate recorded in the spans, or else 100%]',
      })
      .option('keep', {
        type: 'string',
        nargs: 1,
        describe:
          'Import these services although they look like tools or links, or are switched off; separated by commas',
      })
      .option('drop', {
        type: 'string',
        nargs: 1,
        describe: 'Leave these services out of the draft; separated by commas',
      })
      .option('entry', {
        type: 'string',
        nargs: 1,
        describe: 'The services at which users enter, separated by commas [every route and published proxy]',
      })
      .option('single-file', {
        type: 'boolean',
        describe: 'Write the draft as one file, instead of an imported file and one for your corrections',
      })
      .example('$0 init three-tiers shop.yaml', 'start from a template')
      .example('$0 init --from k8s/ shop.yaml', 'draft from manifests')
      .example('$0 init --from k8s/ --from traces.json --sampling 1%', 'take calls, times and traffic from traces')
      .example('helm template chart | $0 init --from -', 'draft from a Helm chart')
      .epilogue(`Templates:\n${templateList()}`) as never,
  handler(args) {
    const from = [args.from ?? []].flat();
    if (from.includes('')) throw new UsageError('--from takes a file, a folder, or - for standard input');
    const sampling = samplingOf(last(args.sampling));
    if (sampling !== undefined && from.length === 0) throw new UsageError(NO_TRACES);
    const { template, file } = namesOf(args);
    const choices = choicesOf(args);
    const [flag] = Object.keys(choices);
    if (flag !== undefined && from.length === 0) throw new UsageError(`--${flag} applies to an import: add --from`);
    const request = { paths: from, sampling, choices };
    if (from.length > 0 && file !== STANDARD_INPUT && !args.singleFile) {
      if (!importInto(file, request)) return;
    } else {
      const { text, summary } = from.length === 0 ? fromTemplate(template) : draftFrom(request);
      if (file === STANDARD_INPUT) return void process.stdout.write(text);
      writeNewFile(file, text);
      process.stdout.write(`Wrote ${file} ${summary}\n`);
    }
    const named = file.startsWith('-') ? `./${file}` : file;
    const next = (command: string, what: string) => `  # ${what}\n  ${commandText([command, named])}\n`;
    const steps =
      from.length === 0 && template === 'algorithms'
        ? [next('compare', 'which algorithm is best, and why?'), next('play', 'the same as a lab in the browser')]
        : [next('run', 'how available is it, and why not more?'), next('compare', 'which change helps most?')];
    process.stdout.write(`\nEdit ${file}, and then:\n\n${steps.join('')}`);
  },
};

/** Only the flags that are given. */
function choicesOf(args: InitArguments): ImportChoices {
  const namesIn = (text: string): string[] => text.split(',').flatMap((name) => name.trim() || []);
  return Object.fromEntries(
    CHOICES.flatMap((flag) => (args[flag] === undefined ? [] : [[flag, [args[flag]].flat().flatMap(namesIn)]])),
  );
}

/** A lone argument is the file if it looks like one, or if there is no template to name. */
function namesOf({ template, file, from }: InitArguments): { template: string | undefined; file: string } {
  if (from !== undefined && (file !== undefined || templateCalled(template ?? '') !== undefined)) {
    throw new UsageError('--from takes the place of a template and takes one path: fivenines init --from PATH [FILE]');
  }
  if (template === '' || file === '') throw new UsageError('the name of a template or file is empty');
  const isFile =
    file === undefined && (from !== undefined || template === STANDARD_INPUT || /[./\\]/.test(template ?? ''));
  return isFile ? { template: undefined, file: template ?? DEFAULT_FILE } : { template, file: file ?? DEFAULT_FILE };
}

function fromTemplate(wanted: string | undefined): Written {
  const name = templateCalled(wanted ?? DEFAULT_TEMPLATE);
  if (name === undefined) {
    const nearest = nearestName(wanted ?? '', [...TEMPLATES.keys()]);
    const hint = nearest === undefined ? '' : ` Did you mean ${nearest}?`;
    throw new UsageError(`there is no template "${wanted}".${hint} The templates are:\n${templateList()}`);
  }
  const others =
    wanted === undefined ? ` To start from another one, run fivenines init TEMPLATE FILE:\n\n${templateList()}` : '';
  const text = readFileSync(packagePlace(`scenarios/templates/${name}.yaml`), 'utf8');
  return { text, summary: `from the template ${name}.${others}` };
}

const NO_TRACES = '--sampling applies to traces: name them with --from';

function samplingOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const share = parseShare(text);
  if (share.ok && share.value >= 1e-6 && share.value <= 1) return share.value;
  throw new UsageError(`--sampling takes a share from 0.0001% to 100%, such as 10%, not "${text}"`);
}

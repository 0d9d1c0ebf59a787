/** `fivenines init [TEMPLATE] [FILE]` and `fivenines init --from PATH [FILE]`: writes a first scenario. */

import { closeSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { CommandModule } from 'yargs';
import { nearestName } from '../../core/nearest-name.ts';
import { parseShare } from '../../core/units/parse-quantity.ts';
import { ImportError } from '../../importing/import-error.ts';
import { importScenario } from '../../importing/import-scenario.ts';
import { commandText } from '../../node/command-text.ts';
import { STANDARD_INPUT } from '../../node/input.ts';
import { packagePlace } from '../../node/package-version.ts';
import { readImport } from '../../node/read-import.ts';
import { makeFolder } from '../../node/write-file.ts';
import { explainFailure, UsageError } from '../exit.ts';
import { last } from '../options.ts';

/** The files of `scenarios/templates/`. */
const TEMPLATES = new Map([
  ['web-service', 'one pool of servers in three zones, released every week'],
  ['three-tiers', 'a load balancer, autoscaled web servers and a replicated database'],
  ['consensus-store', 'a Raft store such as etcd'],
  ['batch-cluster', 'a batch cluster with short and long jobs'],
]);
const DEFAULT_TEMPLATE = 'web-service';
const DEFAULT_FILE = 'scenario.yaml';
const IGNORED_SHOWN = 10;

interface InitArguments {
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
          'Instead of a template: Kubernetes manifests, a Compose file or traces (a file, a folder, or - for standard input); repeatable for traces',
      })
      .option('sampling', {
        type: 'string',
        describe:
          'The share of the requests that were traced, such as 10% [the sampling rate recorded in the spans, or else 100%]',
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
    const { text, summary } = from.length === 0 ? fromTemplate(template) : fromManifests(from, sampling);
    if (file === STANDARD_INPUT) return void process.stdout.write(text);
    writeNewFile(file, text);
    const named = file.startsWith('-') ? `./${file}` : file;
    const next = (command: string, what: string) => `  # ${what}\n  ${commandText([command, named])}\n`;
    process.stdout.write(
      `Wrote ${file} ${summary}\n\nEdit it, and then:\n\n${next('run', 'how available is it, and why not more?')}` +
        `${next('compare', 'which change buys the most?')}`,
    );
  },
};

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

function fromManifests(paths: readonly string[], sampling: number | undefined): Written {
  try {
    const input = readImport(paths);
    if (sampling !== undefined && !input.traces?.length) throw new UsageError(NO_TRACES);
    const { text, services, assumptions, ignored, notices } = importScenario({ ...input, sampling });
    const more = ignored.length - IGNORED_SHOWN;
    const lines = [
      ...ignored.slice(0, IGNORED_SHOWN),
      ...(more > 0 ? [`and ${more} more, listed at the end of the file`] : []),
    ];
    const summary =
      `with ${services.length === 1 ? 'the service' : `${services.length} services:`} ${services.join(', ')}.\n` +
      `${assumptions} lines are marked "assumed". The result depends on them, above all on the calls and the fault rates.` +
      (notices.length === 0 ? '' : `\n\n${notices.join('\n')}`) +
      (lines.length === 0 ? '' : `\n\nIgnored:\n${lines.map((line) => `  ${line}`).join('\n')}`);
    return { text, summary };
  } catch (error) {
    throw error instanceof ImportError ? new UsageError(error.message) : error;
  }
}

/** A write that fails, as on a full disk, leaves no file that would block the next attempt. */
function writeNewFile(file: string, text: string): void {
  try {
    makeFolder(dirname(file));
    const handle = openSync(file, 'wx');
    try {
      writeFileSync(handle, text);
    } catch (error) {
      rmSync(file, { force: true });
      throw error;
    } finally {
      closeSync(handle);
    }
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST' || syscall !== 'open') throw explainFailure(error, file);
    throw new UsageError(`${file} exists, and init never overwrites a file: name a new one as the last argument`);
  }
}

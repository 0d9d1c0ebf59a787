/**
 * Holds the importer's reader against `docker compose config`. That command prints a project as one file without variables, layers or
 * `env_file`. The reader must find the same services in that file as in the project.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readManifests } from '../../src/host/files/read-manifests.ts';
import { readCompose } from '../../src/importing/compose/read-compose.ts';
import type { DeployedUnit } from '../../src/importing/deployment.ts';
import type { ImportInput } from '../../src/importing/import-scenario.ts';
import { readDocuments } from '../../src/importing/read-documents.ts';
import type { Project } from './generate-project.ts';

export type ComposeCommand = readonly [program: string, ...args: string[]];

export type ProjectVerdict =
  | { readonly verdict: 'same' }
  /** Compose does not accept the project. */
  | { readonly verdict: 'invalid'; readonly reason: string }
  | { readonly verdict: 'different'; readonly differences: readonly string[] };

/** Compose sees no variable of the shell, and no daemon. */
const runCompose = ([program, ...args]: ComposeCommand, more: readonly string[], folder: string) =>
  spawnSync(program, [...args, ...more], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, HOME: folder, DOCKER_HOST: `unix://${join(folder, 'no-daemon')}` },
  });

function inTemporaryFolder<T>(act: (folder: string) => T): T {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'fivenines-compose-')));
  try {
    return act(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Undefined unless Compose 5 or later is on the path. The build of conda-forge calls its version `dev`. */
export function findCompose(): { readonly command: ComposeCommand; readonly version: string } | undefined {
  for (const command of [['docker-compose'], ['docker', 'compose']] as const) {
    const version =
      inTemporaryFolder((folder) => runCompose(command, ['version', '--short'], folder)).stdout?.trim() ?? '';
    if (version === 'dev' || Number.parseInt(version.replace(/^v/, ''), 10) >= 5) return { command, version };
  }
  return undefined;
}

/** The reader keeps a variable without a value as its name, where Compose has nothing. */
const isUnset = ([name, value]: readonly string[]): boolean => value === `\${${name}}`;

const factsOf = ({
  workload,
  image,
  command,
  variables,
  files,
  dependencies = [],
}: DeployedUnit): Record<string, unknown> => ({
  ...workload,
  image,
  command,
  files,
  dependencies: dependencies.map(({ host, isRequired }) => `${host}${isRequired ? '' : ' (optional)'}`).sort(),
  ...Object.fromEntries(
    variables
      .filter((each) => each[0] !== 'code version' && !isUnset(each))
      .map(([name, value]) => [`variable ${name}`, value]),
  ),
});

/** By `<service>: <fact>`, as JSON. */
function servicesOf({ files, readBeside = () => [] }: Pick<ImportInput, 'files' | 'readBeside'>): Map<string, string> {
  const { units } = readCompose(files.flatMap(readDocuments), readBeside);
  const started = units.filter(({ inactive }) => inactive === undefined || !inactive.includes('profile'));
  return new Map(
    started.flatMap((unit) =>
      Object.entries(factsOf(unit)).map(([fact, value]) => [`${unit.workload.name}: ${fact}`, JSON.stringify(value)]),
    ),
  );
}

export function compareProject(project: Project, compose: ComposeCommand): ProjectVerdict {
  return inTemporaryFolder((folder) => {
    for (const [path, text] of Object.entries(project)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { status, stdout, stderr } = runCompose(compose, ['config'], folder);
    if (status !== 0) return { verdict: 'invalid', reason: stderr.trim().split('\n').at(-1) ?? '' };
    const input = readManifests(folder);
    // Compose has applied the profiles and the variables, and prints absolute paths.
    const text = stdout.replaceAll(folder, '.').replace(/^ {4}profiles:\n( {6}- .*\n)+/gm, '');
    const readBeside = (path: string) => (path.endsWith('/.env') ? [] : (input.readBeside?.(path) ?? []));
    const expected = servicesOf({ files: [{ name: 'config', text }], readBeside });
    const found = servicesOf(input);
    const differences = [...new Set([...expected.keys(), ...found.keys()])]
      .filter((fact) => expected.get(fact) !== found.get(fact))
      .map((fact) => `${fact} is ${found.get(fact)}, and Compose has ${expected.get(fact)}`);
    return differences.length === 0 ? { verdict: 'same' } : { verdict: 'different', differences };
  });
}

/** Chooses the search space of a hunt from its scenario file and command line. */

import { readFileSync } from 'node:fs';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { nextVersionsOf } from '../../algorithms/consensus/versions/lineage.ts';
import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import { nameHint } from '../../core/nearest-name.ts';
import { last } from '../../host/commands/parts/options.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Upgrade } from '../../search/hunt/hunt-space.ts';
import { findHunted, huntedAlgorithms } from '../../search/hunt/hunted-algorithm.ts';
import type { ChosenSpace } from '../../search/hunt/search-space.ts';
import { chooseSpace } from '../../search/hunt/search-spaces.ts';
import { registeredSystems } from '../../search/protocols/registry.ts';
import type { HuntArguments } from './hunt-arguments.ts';

/** The general space takes its machines and services from the scenario, so these options would have no effect. */
const OF_ALGORITHMS = ['voters', 'spares', 'transport', 'admin-operations'];

/** `--upgrade a..b`: from which version of a protocol to the next. Undefined where nothing is asked for. UsageError for what is no upgrade. */
export function readUpgrade(text: string | undefined): Upgrade | undefined {
  if (text === undefined) return undefined;
  const [from, to, ...others] = text.split('..');
  if (from === '' || to === undefined || to === '' || others.length > 0)
    throw new UsageError('--upgrade takes two versions of a protocol, such as raft..raft-2');
  if (!consensusProtocols.has(from)) {
    const known = [...consensusProtocols.keys()];
    throw new UsageError(`--upgrade: unknown consensus protocol "${from}": ${nameHint(from, known, 'protocols are')}`);
  }
  const next = nextVersionsOf(from, consensusProtocols);
  if (next.includes(to)) return [from, to];
  const hint = next.length === 0 ? 'there is none' : `use ${next.join(' or ')}`;
  throw new UsageError(`--upgrade: "${to}" is not the next version of ${from}: ${hint}`);
}

export function spaceOf(scenario: Scenario, args: HuntArguments): ChosenSpace & { readonly beyond: boolean } {
  const { file, beyond } = args;
  const upgrade = readUpgrade(last(args.upgrade));
  const wanted = last(args.protocol) ?? upgrade?.[0];
  if (upgrade !== undefined && wanted !== upgrade[0])
    throw new UsageError(
      `--upgrade starts from ${upgrade[0]}, but --protocol is ${wanted}: remove one of the two options`,
    );
  if (wanted !== undefined && findHunted(wanted) === undefined) {
    const names = [
      ...huntedAlgorithms().map(({ name }) => name),
      ...detectionAlgorithms.keys(),
      ...registeredSystems.keys(),
    ];
    throw new UsageError(`unknown protocol "${wanted}": ${nameHint(wanted, names, 'protocols are')}`);
  }
  const chosen =
    chooseSpace({ scenario, file, text: readFileSync(file, 'utf8'), wanted, upgrade }) ??
    `${file} has nothing to fuzz: hunt needs a replicated-store or membership service, a cache, a program, or a kind that declares hunt`;
  if (typeof chosen === 'string') throw new UsageError(chosen);
  const given: Record<string, unknown> = { ...args };
  const useless = chosen.scenario && OF_ALGORITHMS.find((option) => given[option] !== undefined);
  if (useless !== undefined)
    throw new UsageError(
      `a hunt of ${chosen.protocol} does not take --${useless}; it runs the services as ${file} has them`,
    );
  return { ...chosen, beyond };
}

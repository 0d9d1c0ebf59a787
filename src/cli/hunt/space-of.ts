/** Chooses the algorithm and the fixed options of a hunt from its scenario file and command line. */
import { readFileSync } from 'node:fs';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import { electionRecipes } from '../../algorithms/election/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { cacheSpace } from '../../campaigns/hunt/cache-space.ts';
import { electionSpace } from '../../campaigns/hunt/election-space.ts';
import { fixedOptions } from '../../campaigns/hunt/fixed-options.ts';
import { rangeSpace } from '../../campaigns/hunt/range-space.ts';
import { deepEqual } from '../../core/deep-equal.ts';
import { nearestName } from '../../core/nearest-name.ts';
import { defaultValues, type ParameterValues } from '../../core/parameters.ts';
import { findHunted, isDetector } from '../../hunt/hunted-algorithm.ts';
import { isCacheHunt } from '../../kinds/cache/hunt/cache-protocol.ts';
import { isMembership } from '../../kinds/membership/membership.ts';
import { isStore } from '../../kinds/replicated-store/store-spec.ts';
import { isShardedStore } from '../../kinds/sharded-store/sharded-spec.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { UsageError } from '../exit.ts';
import { last } from '../options.ts';
import { readUpgrade } from '../read-upgrade.ts';
import type { HuntArguments } from './hunt-arguments.ts';

/**
 * The protocol, the state machine and the client library of the first service, and what the file sets of the protocol's options. Where
 * there is no store, the failure detector of the first group of members; where only workers call it, their recipe.
 */
export function spaceOf(scenario: Scenario, { file, beyond, ...args }: HuntArguments) {
  const [service] = scenario.services.filter(isStore);
  const [members] = scenario.services.filter(isMembership);
  const upgrade = readUpgrade(last(args.upgrade));
  const wanted = last(args.protocol);
  if (upgrade !== undefined && wanted !== undefined && wanted !== upgrade[0])
    throw new UsageError(
      `--upgrade starts from ${upgrade[0]}, but --protocol is ${wanted}: remove one of the two options`,
    );
  const [sharded] = scenario.services.filter(isShardedStore);
  if (wanted === undefined ? (upgrade ?? service ?? members ?? sharded) === undefined : isCacheHunt(wanted)) {
    const cache = cacheSpace(scenario, readFileSync(file, 'utf8'));
    if (typeof cache === 'string') throw new UsageError(cache);
    if (cache !== undefined) return { ...cache, beyond };
    if (wanted !== undefined) throw new UsageError(`${file} has no service of kind cache`);
  }
  if (
    sharded !== undefined &&
    (service === undefined || scenario.services.indexOf(sharded) < scenario.services.indexOf(service))
  ) {
    if (upgrade !== undefined)
      throw new UsageError(`--upgrade needs a replicated-store, and ${sharded.name} is sharded`);
    const ranges = rangeSpace(sharded, readFileSync(file, 'utf8'), wanted);
    if (ranges !== undefined) return { ...ranges, beyond };
    throw new UsageError(`a sharded store needs a consensus protocol: ${[...consensusProtocols.keys()].join(', ')}`);
  }
  const election = electionSpace(scenario, () => readFileSync(file, 'utf8'), upgrade?.[0] ?? wanted);
  if (election !== undefined) return { ...election, beyond };
  const name = upgrade?.[0] ?? wanted ?? service?.consensus ?? members?.detector;
  if (name === undefined)
    throw new UsageError(
      `${file} has nothing to fuzz: hunt needs a replicated-store or membership service, or a cache`,
    );
  const protocol = findHunted(name);
  if (protocol !== undefined && (isDetector(name) || service === undefined)) {
    if (!isDetector(name)) throw new UsageError(`${file} has no replicated store, which a hunt of ${name} needs`);
    const usual = defaultValues(protocol.options);
    const written = Object.entries(members?.detector === name ? members.options : {});
    return {
      protocol: name,
      options: Object.fromEntries(written.filter(([key, value]) => !deepEqual(value, usual[key]))),
      beyond,
    };
  }
  if (protocol === undefined || service === undefined) {
    const names = [
      ...consensusProtocols.keys(),
      ...replicationSchemes.keys(),
      ...detectionAlgorithms.keys(),
      ...electionRecipes.keys(),
    ];
    const nearest = nearestName(name, names);
    const hint = nearest === undefined ? `protocols are ${names.join(', ')}` : `did you mean ${nearest}?`;
    throw new UsageError(`unknown protocol "${name}": ${hint}`);
  }
  const fixed = fixedOptions(readFileSync(file, 'utf8'), service.name).filter((option) => option in protocol.options);
  const options: ParameterValues = Object.fromEntries(fixed.map((option) => [option, service.options[option]]));
  const { stateMachine, clientLibrary } = service;
  return {
    ...{ protocol: name, options, beyond },
    ...(upgrade === undefined ? {} : { upgrade }),
    ...(stateMachine === undefined ? {} : { stateMachine }),
    ...(clientLibrary === undefined ? {} : { clientLibrary }),
  };
}

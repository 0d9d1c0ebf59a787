/** `--upgrade a..b`: from which version of a protocol to the next. */
import { consensusProtocols } from '../algorithms/consensus/registry.ts';
import { nextVersionsOf } from '../algorithms/consensus/versions/lineage.ts';
import { nearestName } from '../core/nearest-name.ts';
import type { Upgrade } from '../hunt/hunt-space.ts';
import { UsageError } from './exit.ts';

/** Undefined where nothing is asked for. UsageError for what is no upgrade. */
export function readUpgrade(text: string | undefined): Upgrade | undefined {
  if (text === undefined) return undefined;
  const [from, to, ...others] = text.split('..');
  if (from === '' || to === undefined || to === '' || others.length > 0)
    throw new UsageError('--upgrade takes two versions of a protocol, such as raft..raft-2');
  if (!consensusProtocols.has(from)) {
    const known = [...consensusProtocols.keys()];
    const nearest = nearestName(from, known);
    const hint = nearest === undefined ? `protocols are ${known.join(', ')}` : `did you mean ${nearest}?`;
    throw new UsageError(`--upgrade: unknown consensus protocol "${from}": ${hint}`);
  }
  const next = nextVersionsOf(from, consensusProtocols);
  if (next.includes(to)) return [from, to];
  const hint = next.length === 0 ? 'there is none' : `use ${next.join(' or ')}`;
  throw new UsageError(`--upgrade: "${to}" is not the next version of ${from}: ${hint}`);
}

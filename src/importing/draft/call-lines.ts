/** The calls of a pool, each with its evidence and the reason for its share. */
import type { CallEvidence } from '../system.ts';
import { VISITS_MAX } from './assumed-load.ts';
import {
  alternativesOf,
  type DraftCall,
  type DraftService,
  isPool,
  isQueue,
  isStore,
  MINOR_SHARE,
  minorAmong,
} from './call-graph.ts';
import { assumed, commentedOut, inBraces, indent, section } from './lines.ts';
import type { DraftContext } from './service-lines.ts';

/** The default timeout of a call. */
const CALL_TIMEOUT_SECONDS = 5;
const OPTIONAL_TIMEOUT = '200ms';
const WRITE_SHARE = 0.1;
/** Telemetry is sent in batches, and what a registry answers is cached. */
const TOOL_SHARE = 0.01;

export const EVIDENCE: Readonly<Record<CallEvidence, string>> = {
  traces: 'traces show the call',
  route: "the proxy's rules name it",
  host: 'the configuration names its host',
  dependency: 'it is a dependency',
  owner: 'it is named after this service',
  secret: 'this service uses a Secret that is named after it',
};

const isWorthCaching = ({ workload: { software } }: DraftService): boolean =>
  software?.role === 'store' && !software.isInMemory;

/** The store behind a cache: the only one that all its callers call. Undefined for other services, and if there is no such store. */
export function originOf(service: DraftService, { reached }: DraftContext): DraftService | undefined {
  if (service.workload.software?.role !== 'cache' || service.calls.length + service.suggestedCalls.length > 0)
    return undefined;
  // Traces show the calls to the store themselves.
  if ([...reached].some(({ workload }) => workload.recorded !== undefined)) return undefined;
  const callees = [...reached]
    .map(({ calls }) => calls.map(({ target }) => target))
    .filter((all) => all.includes(service));
  const common = callees[0]?.filter((target) => isWorthCaching(target) && callees.every((all) => all.includes(target)));
  return common?.length === 1 ? common[0] : undefined;
}

const percentOf = (share: number): string | undefined =>
  share === 1 ? undefined : `${Math.max(0.01, Number((100 * share).toPrecision(3)))}%`;

/** The key `calls` with its list. */
export function callLines(service: DraftService, context: DraftContext): string[] {
  const { load } = context;
  const keysOf = ({ target, optional }: DraftCall) => {
    const seconds = load.timeoutSeconds(target);
    const timeout = optional ? OPTIONAL_TIMEOUT : seconds > CALL_TIMEOUT_SECONDS ? `${seconds}s` : undefined;
    const policy = isPool(target) ? target.workload.callPolicy : undefined;
    return { required: optional && 'false', ...policy, timeout: policy?.timeout ?? timeout };
  };
  const whyOf = ({ target, evidence }: DraftCall): string =>
    `${EVIDENCE[evidence]}${(target.workload.callPolicy?.timeout ?? target.workload.callPolicy?.retry) ? '; the policy is from a VirtualService' : ''}`;
  const alternatives = alternativesOf(service);
  const minor = minorAmong(alternatives);
  const shareOf = (call: DraftCall): string | undefined => (minor.includes(call) ? percentOf(MINOR_SHARE) : undefined);
  const choice = [
    assumed(
      '- oneOf:',
      `each request goes to one of these, in even shares${minor.length > 0 ? ', but few to an outside host' : ''}`,
    ),
    ...indent(
      indent(
        alternatives.map(
          (call) =>
            `- ${inBraces({ target: call.target.name, share: shareOf(call), ...keysOf(call) })}  # ${whyOf(call)}`,
        ),
      ),
    ),
  ];
  const cached = service.calls.map(({ target }) => originOf(target, context));
  const linesOf = (call: DraftCall, origin?: DraftService): string[] => {
    const { target, optional } = call;
    const share = load.shareOf(target);
    const line = (part: number, write?: string): string =>
      `- ${inBraces({ target: target.name, share: percentOf(part * share), write, ...keysOf(call) })}`;
    const isBroker = target.workload.software?.role === 'broker';
    const how = optional ? `optional (${optional})` : isBroker ? 'each request publishes' : 'required';
    const capped = share < 1 ? `; the share limits it to ${VISITS_MAX} calls for one user request` : '';
    return [
      assumed(
        line(
          optional && target.workload.software?.role === 'tool' ? TOOL_SHARE : 1,
          isBroker && !isQueue(target) ? 'true' : undefined,
        ),
        `${how}; ${whyOf(call)}${capped}`,
      ),
      ...(isStore(origin ?? target) && !isBroker
        ? [assumed(line(WRITE_SHARE, 'true'), 'one write for ten reads')]
        : []),
    ];
  };
  // The calls to a cache stand for those to its origin.
  const others = service.calls.flatMap((call, index) =>
    alternatives.includes(call) || cached.includes(call.target) ? [] : linesOf(call, cached[index]),
  );
  const made = [...(alternatives.length > 0 ? choice : []), ...others];
  const suggested = service.suggestedCalls.flatMap((call) => linesOf(call));
  return made.length > 0
    ? section('calls', [...made, ...commentedOut(suggested)])
    : commentedOut(section('calls', suggested));
}

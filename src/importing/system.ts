/**
 * What the readers of Kubernetes and Compose files hand to the writer of the draft. The only text from the input in it are the
 * names of objects. Everything else is a number or a word of this program, so that no secret can reach the draft.
 */
import type { Software } from './known-images.ts';

export interface ImportedSystem {
  /** `compose`: all containers share one host. */
  readonly platform: 'kubernetes' | 'swarm' | 'compose';
  readonly workloads: readonly Workload[];
  /** One line each; names in them are `printable`. */
  readonly ignored: readonly string[];
  /** Where the draft may differ from the system. One sentence each, without its full stop. */
  readonly warnings: readonly string[];
  /** Why calls may be missing, in the same form. */
  readonly gaps: readonly string[];
  /** What traces show of users' requests. Without it, the entries and their traffic are assumed. */
  readonly recorded?: { readonly entries: readonly number[]; readonly clientLines: RecordedLines };
}

/** Lines of YAML. `nameOf` gives the name in the draft of the workload with an index. */
export type RecordedLines = (nameOf: (workload: number) => string) => string[];

/** What in the input shows a call. */
export type Evidence = 'traces' | 'route' | 'host' | 'dependency' | 'owner';

export interface ImportedCall {
  /** The index of a workload. */
  readonly target: number;
  readonly evidence: Evidence;
  /** Why its failure does not fail the request. Undefined for a required call. */
  readonly optional?: string;
}

/** A workload that no deployment file describes. */
export const bareWorkload = (name: string, kind: string): Workload => ({
  ...{ name, kind, aliases: [], calls: [], exposure: 'internal', software: undefined, replicas: undefined },
  ...{ placement: undefined, cpuRequest: undefined, cpuLimit: undefined, readiness: undefined, liveness: undefined },
  ...{ startSeconds: undefined, drainSeconds: undefined, rollout: undefined, hasHiddenConfiguration: false },
});

export interface Workload {
  readonly name: string;
  readonly namespace?: string;
  /** `Deployment`, `StatefulSet` or `service`. */
  readonly kind: string;
  /** Undefined for an application. */
  readonly software: Software | undefined;
  /** Undefined if the input has no number. */
  readonly replicas: number | undefined;
  /** `public`: through an Ingress, a load balancer or a published port. `none`: no Service selects it. */
  readonly exposure: 'public' | 'internal' | 'none';
  /** Its other names: those of its members, and of the Services in front of it. */
  readonly aliases: readonly string[];
  readonly calls: readonly ImportedCall[];
  /** What traces show of a pool: the lines that replace its assumed `serviceTime`, `concurrency` and `calls`. */
  readonly recorded?: RecordedLines;
  /** Some of its configuration is in a Secret or in a file that was not read. */
  readonly hasHiddenConfiguration: boolean;
  /** `zones`: a rule spreads it over zones. `pinned`: a rule keeps it in one. Undefined without a rule. */
  readonly placement: 'zones' | 'pinned' | undefined;
  /** Cores. */
  readonly cpuRequest: number | undefined;
  readonly cpuLimit: number | undefined;
  readonly readiness: Check | undefined;
  readonly liveness: Check | undefined;
  /** Seconds from the start of a container until it may be ready. */
  readonly startSeconds: number | undefined;
  /** Seconds that a stopping container gets to finish its requests. */
  readonly drainSeconds: number | undefined;
  /** Undefined if it is never updated by itself. */
  readonly rollout: UpdateStrategy | undefined;
  readonly autoscaler?: ImportedAutoscaler;
  /** The instances that a disruption budget lets be down at a time. */
  readonly disruptionBudget?: number;
}

export interface Check {
  readonly everySeconds: number;
  readonly timeoutSeconds: number;
  readonly failures: number;
  readonly successes: number;
}

/** Keys of a release in a scenario, with their values. */
export type UpdateStrategy = {
  readonly strategy?: string;
  readonly batch?: string;
  readonly pause?: string;
  readonly minReady?: string;
  readonly progressDeadline?: string;
  readonly preStop?: string;
};

export interface ImportedAutoscaler {
  readonly min: number;
  readonly max: number;
  /** Options of the `horizontal` autoscaler, with their values. Without `cpu` or `cores`, it scales by an unsupported metric. */
  readonly options: Readonly<Record<string, string>>;
}

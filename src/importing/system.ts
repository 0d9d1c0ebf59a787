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
}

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
  /** Indexes of the workloads that its configuration names as hosts. */
  readonly references: readonly number[];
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

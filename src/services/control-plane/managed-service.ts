/**
 * A service whose machines the control plane watches over, and what it does about news of them. To decide that a machine is gone
 * and to start elsewhere what ran there are two steps: whoever repairs by rules of its own takes them one by one.
 */
import type { NodeId } from '../../kernel/observation.ts';

export interface ManagedService {
  readonly nodes: readonly NodeId[];
  /** Nothing is heard of it: no requests and no new work go there. */
  silent(node: NodeId): void;
  /** It is gone: what runs there is wanted there no more, and is stopped if it is heard again. */
  gone(node: NodeId): void;
  /** Starts elsewhere what is missing, as far as there is room. */
  replace(): void;
  /** It is heard again. */
  back(node: NodeId): void;
}

/** Machines that are watched over for the sake of whoever repairs them: what runs there runs nowhere else. */
export const watchedOnly = (nodes: readonly NodeId[]): ManagedService => ({
  nodes,
  silent() {},
  gone() {},
  replace() {},
  back() {},
});

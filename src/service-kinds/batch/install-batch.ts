/** Installs a batch cluster: an executor on each of its machines, and the manager on a separate machine. */
import type { ProcessId } from '../../algorithms/environment.ts';
import { schedulingAlgorithms } from '../../algorithms/scheduling/registry.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { World } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { hostedEnvironment } from '../../engine/service-runtime/hosted-environment.ts';
import type { BatchSpec, SubmittedJob } from './batch.ts';
import { BatchManager, type TaskCounts } from './batch-manager.ts';
import { createBatchObserver } from './batch-observer.ts';
import { createExecutor } from './executor.ts';
import type { JobSource } from './submit-jobs.ts';

/** A batch cluster as job submitters, faults and observers see it. It is also a `ServiceView` (engine/faults/world.ts). */
export interface Batch {
  readonly name: string;
  readonly spec: BatchSpec;
  /** May be called any time after the boot. */
  submit(job: SubmittedJob): void;
  /** One for each class of jobs. The builder of the simulation adds them. */
  readonly sources: JobSource[];
  tasks(): TaskCounts;
  /** The number of tasks that run on the node. */
  runningOn(node: NodeId): number;
  /** Reports whether the control plane hears from one of the machines. See `BatchManager`. */
  setHeard(node: NodeId, heard: boolean): void;
  giveUp(node: NodeId): void;
  /**
   * Starts no new tasks on the machine until the returned function is called. Call it once, while the machine is off.
   */
  vacate(node: NodeId): () => void;
  /** Stops the tasks on the machine and restarts them elsewhere. */
  evict(node: NodeId): void;
  isEmpty(node: NodeId): boolean;
  /** Its machines. */
  replicas(): readonly NodeId[];
  /** A batch cluster has no leader that could fail. */
  leader(): undefined;
}

/**
 * All of it before `cluster.boot`. `managerNode`: takes no faults. `hasControlPlane`: a control plane decides who is gone. RangeError
 * for an unknown algorithm.
 */
export function installBatch(
  { cluster, kernel, trace }: World,
  spec: BatchSpec,
  managerNode: NodeId,
  seed: number,
  hasControlPlane = false,
): Batch {
  const { name, nodes, memory, options, speculation } = spec;
  const algorithm = schedulingAlgorithms.get(spec.scheduler);
  if (algorithm === undefined) throw new RangeError(`unknown scheduling algorithm: ${spec.scheduler}`);
  const machines = nodes.map((node, i) => [cluster.topology.nodes[node].machine.cores, memory[i]]);
  const random = randomStream(seed, `scheduler/${name}`);
  const scheduler = algorithm.create({ ...hostedEnvironment(kernel, name, algorithm, random), machines }, options);
  const observer = createBatchObserver(kernel, trace, name);

  const executors: ProcessId[] = [];
  let living: BatchManager | undefined;
  const manager = cluster.addProcess({
    name: `${name}/scheduler`,
    service: name,
    node: managerNode,
    transport: 'stream',
    create(environment) {
      living = new BatchManager(environment, {
        executors,
        scheduler,
        machines,
        speculation,
        observer,
        hasControlPlane,
        algorithm: algorithm.name,
      });
      return living;
    },
  });
  for (const node of nodes) {
    const executor = cluster.addProcess({
      name: `${name}@${cluster.topology.nodes[node].name}`,
      service: name,
      node,
      transport: 'stream',
      create: (environment) => createExecutor(environment, { node, manager, cluster, observer, hasControlPlane }),
    });
    executors.push(executor);
  }
  return {
    name,
    spec,
    sources: [],
    submit: (job) => living?.submit(job),
    runningOn: observer.runningOn,
    tasks: () => living?.tasks() ?? { waiting: 0, running: 0, finished: 0, failed: 0 },
    setHeard: (node, heard) => living?.setHeard(nodes.indexOf(node), heard),
    giveUp: (node) => living?.giveUp(nodes.indexOf(node)),
    vacate(node) {
      const machine = nodes.indexOf(node);
      living?.cordon(machine, true);
      return () => living?.cordon(machine, false);
    },
    evict: (node) => living?.evict(nodes.indexOf(node)),
    isEmpty: (node) => living?.isEmpty(nodes.indexOf(node)) !== false,
    replicas: () => nodes,
    leader: () => undefined,
  };
}

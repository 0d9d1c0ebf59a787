/** The rates at which a store and its repository can exchange data now, in bytes per second; 0 while they cannot. */
import type { Cluster } from '../../cluster/cluster.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BackupSpec } from './backup-spec.ts';

export class BackupPath {
  private readonly cluster: Cluster;
  private readonly spec: BackupSpec;
  private readonly repository: NodeId;
  private readonly nodes: () => readonly NodeId[];

  constructor(cluster: Cluster, spec: BackupSpec, repository: NodeId, nodes: () => readonly NodeId[]) {
    this.cluster = cluster;
    this.spec = spec;
    this.repository = repository;
    this.nodes = nodes;
  }

  /** A backup reads from the fastest of `nodes`. The default is the nodes that can take part now. */
  backup(nodes = this.reachable()): number {
    const { cluster, repository } = this;
    const rateOf = (node: NodeId): number =>
      Math.min(cluster.diskBandwidth(node), cluster.linkBandwidth(node, repository));
    return Math.min(
      this.spec.bandwidth,
      nodes.reduce((best, node) => Math.max(best, rateOf(node)), 0),
    );
  }

  /** A restore writes to every node that it reaches, so the slowest one sets the pace. */
  transfer(): number {
    const { cluster, repository } = this;
    return this.slowest(this.reachable(), this.spec.restore.bandwidth, (node) =>
      cluster.linkBandwidth(repository, node),
    );
  }

  replay(): number {
    return this.slowest(this.nodes().filter(this.cluster.isRunning), this.spec.restore.replay, () => Infinity);
  }

  private slowest(nodes: readonly NodeId[], limit: number, link: (node: NodeId) => number): number {
    if (nodes.length === 0) return 0;
    return nodes.reduce((rate, node) => Math.min(rate, link(node), this.cluster.diskBandwidth(node)), limit);
  }

  private reachable(): readonly NodeId[] {
    const { cluster, repository } = this;
    return this.nodes().filter(
      (node) => cluster.isRunning(node) && !cluster.isCutOff(node, repository) && !cluster.isCutOff(repository, node),
    );
  }
}

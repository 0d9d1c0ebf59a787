/** The platforms by name, each with the delays that it has unless told otherwise. */

import type { AlgorithmEntry } from '../../../core/parameters.ts';
import { MINUTE, SECOND } from '../../../core/time.ts';
import { platformOptions } from './platform.ts';

const kubernetes: AlgorithmEntry = {
  name: 'kubernetes',
  knownAs: 'k8s kube eks gke',
  summary:
    'a silent node leaves service discovery after 50 s, and its work is rescheduled 5 min later unless too ' +
    'many nodes look broken',
  source: 'Kubernetes 1.37, pkg/controller/nodelifecycle',
  options: platformOptions({
    heartbeat: [10 * SECOND, 'kubelet of Kubernetes 1.37: nodeLeaseDurationSeconds of 40 s, renewed every quarter'],
    look: [5 * SECOND, 'Kubernetes 1.37: --node-monitor-period'],
    grace: [50 * SECOND, 'Kubernetes 1.37: --node-monitor-grace-period'],
    silentSince: ['look', 'Kubernetes 1.37: probeTimestamp'],
    evictAfter: [5 * MINUTE, 'Kubernetes 1.37: --default-unreachable-toleration-seconds'],
    evictionRate: [0.1, 'Kubernetes 1.37: --node-eviction-rate'],
    secondaryEvictionRate: [0.01, 'Kubernetes 1.37: --secondary-node-eviction-rate'],
    unhealthyZone: [0.55, 'Kubernetes 1.37: --unhealthy-zone-threshold'],
    largeZone: [50, 'Kubernetes 1.37: --large-cluster-size-threshold'],
  }),
};

const nomad: AlgorithmEntry = {
  name: 'nomad',
  summary: 'work is rescheduled as soon as a heartbeat is 10 s late',
  source: 'Nomad, nomad/heartbeat.go',
  options: platformOptions({
    heartbeat: [15 * SECOND, 'Nomad: min_heartbeat_ttl of 10 s, randomised to between 10 and 20 s; this is the mean'],
    look: [SECOND, 'Nomad has a timer for each machine'],
    grace: [25 * SECOND, 'Nomad: heartbeat_grace of 10 s after the next heartbeat is due'],
    silentSince: ['heartbeat', 'Nomad: resetHeartbeatTimer'],
    evictAfter: [0, 'Nomad: a node that is down loses its allocations at once'],
  }),
};

const swarm: AlgorithmEntry = {
  name: 'swarm',
  summary: 'a node is down after three missed heartbeats of 5 s, and its work is rescheduled 5 s later',
  source: 'moby/swarmkit, manager/dispatcher',
  options: platformOptions({
    heartbeat: [5 * SECOND, 'SwarmKit: DefaultHeartBeatPeriod'],
    look: [SECOND, 'SwarmKit has a timer for each machine'],
    grace: [15 * SECOND, 'SwarmKit: defaultGracePeriodMultiplier of 3'],
    silentSince: ['heartbeat', 'SwarmKit: heartbeat.Beat'],
    evictAfter: [5 * SECOND, 'SwarmKit, api/defaults: Restart.Delay'],
  }),
};

const yarn: AlgorithmEntry = {
  name: 'yarn',
  summary:
    'for batch clusters: the tasks of a node are given up after 10 min of silence, or after up to 13 min 20 s because checks are infrequent',
  source: 'Hadoop 3.4, NMLivelinessMonitor',
  options: platformOptions({
    heartbeat: [SECOND, 'Hadoop 3.4: yarn.resourcemanager.nodemanagers.heartbeat-interval-ms'],
    look: [200 * SECOND, 'Hadoop 3.4, NMLivelinessMonitor: a third of the expiry interval'],
    grace: [10 * MINUTE, 'Hadoop 3.4: yarn.nm.liveness-monitor.expiry-interval-ms'],
    silentSince: ['heartbeat', 'Hadoop 3.4, AbstractLivelinessMonitor'],
    evictAfter: [0, 'Hadoop 3.4: a lost node loses its containers at once'],
  }),
};

const hdfs: AlgorithmEntry = {
  name: 'hdfs',
  summary: 'a node is declared dead after 10 min 30 s of silence, or up to 5 min later because checks are infrequent',
  source: 'Hadoop 3.4, HeartbeatManager and DatanodeManager',
  options: platformOptions({
    heartbeat: [3 * SECOND, 'Hadoop 3.4: dfs.heartbeat.interval'],
    look: [5 * MINUTE, 'Hadoop 3.4: dfs.namenode.heartbeat.recheck-interval'],
    grace: [630 * SECOND, 'Hadoop 3.4, DatanodeManager: 2 × recheck-interval + 10 × heartbeat.interval'],
    silentSince: ['heartbeat', 'Hadoop 3.4: DatanodeDescriptor.lastUpdateMonotonic'],
    evictAfter: [0, 'Hadoop 3.4: blocks of a dead datanode are copied at once'],
  }),
};

export const platforms: ReadonlyMap<string, AlgorithmEntry> = new Map(
  [kubernetes, nomad, swarm, yarn, hdfs].map((platform) => [platform.name, platform]),
);

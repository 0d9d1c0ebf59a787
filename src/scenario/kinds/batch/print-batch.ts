/** A cluster that runs jobs made of tasks. */
import type { NodePlan } from '../../../cluster/topology.ts';
import type { BatchSpec, SpeculationSpec } from '../../../services/batch/batch.ts';
import type { JobClassSpec } from '../../../workload/job-class.ts';
import { differing, type Mapping, mapping, unspoken, unspokenService } from '../../print/lay-out.ts';
import { printForNodes, unlessEverywhere } from '../../print/node-list.ts';
import { printAlgorithm } from '../../print/print-algorithm.ts';
import { printArrivals } from '../../print/print-arrivals.ts';
import { printDistribution } from '../../print/print-distribution.ts';
import { printLimit, printQuantity } from '../../print/print-quantity.ts';
import { printText } from '../../print/print-text.ts';
import type { Vocabulary } from '../../vocabulary.ts';

const share = (value: number): string => printQuantity('share', value);

const printSpeculation = ({ slowerThan, finishedShare, maxShare }: SpeculationSpec): Mapping => {
  const { speculation: standard } = unspokenService('batch');
  return mapping(
    ['slowerThan', differing(slowerThan, standard?.slowerThan, () => printQuantity('number', slowerThan))],
    ['finishedShare', differing(finishedShare, standard?.finishedShare, () => share(finishedShare))],
    ['maxShare', differing(maxShare, standard?.maxShare, () => share(maxShare))],
  );
};

/** RangeError if the vocabulary does not know its scheduler. */
export const printBatch = (batch: BatchSpec, servers: readonly NodePlan[], { scheduling }: Vocabulary): Mapping => {
  const { kind, nodes, memory, scheduler, options, speculation } = batch;
  const [standardMemory] = unspokenService('batch').memory;
  return mapping(
    ['kind', kind],
    ['nodes', unlessEverywhere(nodes, servers)],
    ['memory', printForNodes(memory, nodes, servers, standardMemory, (size) => printQuantity('size', size))],
    ['scheduler', printAlgorithm('scheduler', scheduler, options, scheduling)],
    ['speculation', speculation && printSpeculation(speculation)],
  );
};

/** A class of jobs that is submitted to a batch cluster. */
const count = (value: number): string => printQuantity('integer', value);
const number = (value: number): string => printQuantity('number', value);

export const printJob = (job: JobClassSpec): Mapping => {
  const [standard] = unspoken().jobs ?? [job];
  const { tasks, straggler } = job;
  const recorded = job.arrivals.kind === 'timestamps' ? job.arrivals.jobs : undefined;
  return mapping(
    ['target', printText(job.target)],
    ['user', differing(job.user, job.name, printText)],
    ['priority', differing(job.priority, standard.priority, count)],
    ['arrivals', printArrivals(job.arrivals)],
    [
      'tasks',
      recorded?.tasks === undefined
        ? differing(tasks, standard.tasks, ({ min, max }) =>
            min === max ? count(min) : `${count(min)}..${count(max)}`,
          )
        : undefined,
    ],
    ['cores', differing(job.cores, standard.cores, number)],
    ['memory', differing(job.memory, standard.memory, (value) => printQuantity('size', value))],
    ['runtime', recorded?.runtimes === undefined ? printDistribution(job.runtime) : undefined],
    [
      'straggler',
      differing(straggler, standard.straggler, ({ chance, factor }) =>
        mapping(['chance', printQuantity('share', chance)], ['factor', number(factor)]),
      ),
    ],
    ['gang', differing(job.gang, standard.gang, String)],
    ['maxFailures', differing(job.maxFailures, standard.maxFailures, count)],
    ['deadline', differing(job.deadline, standard.deadline, (value) => printLimit('duration', value))],
  );
};

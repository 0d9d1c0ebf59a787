/** Batch clusters in a Perfetto trace: tasks and jobs overlap, so they are asynchronous slices. */
import type { KindTrace } from '../../../report/trace/kind-trace.ts';
import { CLUSTER, pidOf } from '../../../report/trace/tracks.ts';

export const batchTrace: KindTrace = {
  lasting: ['task', 'job'],
  events: {
    task({ service, node, job, task, copy, change, cores, memory }, ts, { serviceThread, open, nextId }) {
      const { tid, names } = serviceThread(node, service);
      const name = `job ${job}, task ${task}${copy ? ', copy' : ''}`;
      const key = `task/${service}/${job}/${task}/${node}`;
      if (change === 'started') {
        const slice = { pid: pidOf(node), tid, name, cat: 'task', id: `task-${nextId()}`, ts, args: { cores, memory } };
        return [...names, ...open.beginAsync(key, slice)];
      }
      const instant = { ph: 'i', s: 't', pid: pidOf(node), tid, name: `${name} ${change}`, cat: 'task', ts };
      return [...names, ...open.end(key, ts), ...(change === 'finished' ? [] : [instant])];
    },
    job({ service, job, jobClass, user, tasks, change, late }, ts, { open }) {
      const id = `job-${service}/${job}`;
      const name = `${jobClass} ${job}`;
      if (change === 'submitted')
        return open.beginAsync(id, { ...CLUSTER, name, cat: 'job', id, ts, args: { service, user, tasks } });
      return [
        ...open.end(id, ts),
        { ph: 'i', s: 't', ...CLUSTER, name: `${name} ${change}`, cat: 'job', ts, args: { late } },
      ];
    },
  },
};

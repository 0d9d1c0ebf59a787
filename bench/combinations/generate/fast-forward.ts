/** Turns a generated system into one that the statistical fast-forward can extrapolate within a short run. */
import type { Draw, Mapping } from './draw.ts';
import type { System } from './system.ts';

const BURSTS = { 'on-off': { rate: '10/s', on: { uniform: '4min..6min' }, off: '30s' } };

export function forceFastForward(draw: Draw, { file, services }: System): void {
  file.fastForward = 'always';
  // The linearizability check needs every operation.
  file.verify = { logs: true };
  // Poison messages need every request too.
  for (const { entry } of services) entry.poison = undefined;
  const clients = (file.clients ?? {}) as Record<string, Mapping>;
  for (const [name, client] of Object.entries(clients)) {
    if (client.operations !== undefined) delete clients[name];
    // A closed loop can only be extrapolated if it calls a pool.
    const callsPool = services.some(({ name: service, kind }) => service === client.target && kind === 'pool');
    if (client.arrivals !== undefined || (client.concurrency !== undefined && !callsPool))
      Object.assign(client, {
        arrivals: draw.chance(0.15) ? BURSTS : drawArrivals(draw, 8),
        concurrency: undefined,
        think: undefined,
      });
  }
  for (const job of Object.values((file.jobs ?? {}) as Record<string, Mapping>))
    Object.assign(job, { arrivals: drawArrivals(draw, 4), runtime: { exponential: '100ms' } });
}

const drawArrivals = (draw: Draw, perSecond: number): Mapping =>
  draw.pick<Mapping>([
    { poisson: `${perSecond}/s` },
    { constant: `${perSecond}/s` },
    { diurnal: { low: `${0.75 * perSecond}/s`, high: `${1.25 * perSecond}/s`, period: '4min' } },
  ]);

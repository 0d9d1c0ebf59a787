/** Moves what the generator of whole scenarios draws for a run of minutes to the time scale of an estimate. */
import type { Draw, Mapping } from '../../combinations/generate/draw.ts';
import { drawTolerableFaults } from '../../combinations/generate/faults.ts';
import { frontService, type System } from '../../combinations/generate/system.ts';
import { drawAround, drawDate, rate, type Scale, seconds } from './scales.ts';

const entriesOf = (collection: unknown): Mapping[] => Object.values((collection ?? {}) as Record<string, Mapping>);

/** One fault takes a service down that requests need, so that most scenarios lose something. The others are of any kind. */
export function drawRecurringFaults(draw: Draw, system: System, scale: Scale): Mapping[] {
  const { gapSeconds, faultSeconds } = scale;
  const front = frontService(system);
  const { name, nodes } = draw.chance(0.5) ? front : draw.pick(system.services);
  const kind = draw.pick(['crash', 'kill', 'pause']);
  const length = drawAround(draw, faultSeconds);
  const first = draw.chance(scale.name === 'whole' ? 0.2 : 0.4)
    ? { [kind]: `each node of ${name}`, mtbf: { exponential: seconds(gapSeconds * nodes.length) }, repair: length }
    : { [kind]: `nodes of ${front.name}`, every: drawAround(draw, gapSeconds), for: length };
  const others = drawTolerableFaults(draw, system)
    .slice(0, 2)
    .map(({ at: _at, ...fault }) => ({
      ...fault,
      ...(draw.chance(0.25) ? { at: drawDate(draw, scale) } : { every: drawAround(draw, 1.7 * gapSeconds) }),
      for: fault.for && drawAround(draw, faultSeconds),
    }));
  return [first, ...others];
}

export function stretch(draw: Draw, system: System, scale: Scale): void {
  const { file, services } = system;
  const { gapSeconds, faultSeconds } = scale;
  for (const client of entriesOf(file.clients)) stretchClient(client, system, scale);
  const changes = [file.maintenance, file.configChanges, ...services.map(({ entry }) => entry.releases)];
  for (const change of changes.flatMap(entriesOf)) {
    change.every = draw.maybe(0.6, () => drawAround(draw, 1.3 * gapSeconds));
    change.at = change.every === undefined ? drawDate(draw, scale) : draw.seconds(60, gapSeconds);
    change.until = undefined;
    const bad = change.bad as Mapping | undefined;
    if (bad?.errors !== undefined) bad.revertAfter = seconds(faultSeconds);
  }
  for (const backup of entriesOf(file.backups)) {
    backup.full = seconds(gapSeconds);
    backup.incremental &&= seconds(gapSeconds / 3);
    backup.retention = seconds(3 * gapSeconds);
  }
  const certificates = (file.security as Mapping | undefined)?.certificates as Mapping | undefined;
  if (certificates?.renewAt === 'none') {
    certificates.lifetime = seconds(2 * gapSeconds);
    certificates.age = seconds(gapSeconds);
    certificates.replaceAfter = seconds(faultSeconds);
  }
  const dated = [certificates?.rotations, ...services.map(({ entry }) => entry.operations)];
  for (const each of dated.flatMap(entriesOf)) each.at = drawDate(draw, scale);
  for (const { name, entry } of services) {
    if (name !== 'provider') continue;
    entry.availability = '98%';
    entry.meanOutage = seconds(faultSeconds);
    entry.errors &&= '0.2%';
    entry.outages &&= [{ at: drawDate(draw, scale), for: seconds(faultSeconds) }];
  }
}

function stretchClient(client: Mapping, { recordings }: System, scale: Scale): void {
  const { requestSeconds, durationSeconds, faultSeconds } = scale;
  if (client.kind === 'probe') client.every = seconds(5 * requestSeconds);
  if (client.think !== undefined) client.think = { exponential: seconds(3 * requestSeconds) };
  if (client.arrivals === undefined) return;
  const rows = [1, 2, 0.5, 0.5].map(
    (factor, i) => `${(i * durationSeconds) / 4},${(factor / requestSeconds).toFixed(4)}`,
  );
  recordings[`${scale.name}-rates.csv`] = `time,rate\n${rows.join('\n')}\n`;
  const stretched: Mapping = {
    constant: rate(scale),
    'on-off': { rate: rate(scale, 2), on: { exponential: seconds(faultSeconds) }, off: seconds(faultSeconds) },
    diurnal: { low: rate(scale, 0.2), high: rate(scale, 1.8), period: seconds(scale.gapSeconds), peak: '10min' },
    rates: `${scale.name}-rates.csv`,
  };
  // A recording of single requests would end after minutes.
  const [kind] = Object.keys(client.arrivals as Mapping);
  client.arrivals = kind in stretched ? { [kind]: stretched[kind] } : { poisson: rate(scale) };
}

/** Writes the same spans in the three formats of traces. */

export interface TestSpan {
  readonly trace: string;
  readonly id: string;
  readonly parent?: string;
  readonly service: string;
  readonly name: string;
  readonly kind?: 'server' | 'client' | 'producer' | 'consumer';
  /** Milliseconds from the start of the recording. */
  readonly start: number;
  readonly duration: number;
  readonly failed?: boolean;
  readonly tags?: Readonly<Record<string, string>>;
}

export const span = (trace: string, id: string, keys: Partial<TestSpan>): TestSpan => ({
  trace,
  id,
  service: 'web',
  name: 'GET /',
  start: 0,
  duration: 10,
  ...keys,
});

const micros = (milliseconds: number): number => 1_772_443_800_000_000 + Math.round(1000 * milliseconds);
const KINDS = [undefined, undefined, 'server', 'client', 'producer', 'consumer'];

function groups(spans: readonly TestSpan[], key: 'trace' | 'service'): [string, TestSpan[]][] {
  const found = new Map<string, TestSpan[]>();
  for (const each of spans) found.set(each[key], [...(found.get(each[key]) ?? []), each]);
  return [...found];
}

const attributes = (tags: TestSpan['tags'] = {}) =>
  Object.entries(tags).map(([key, stringValue]) => ({ key, value: { stringValue } }));

/** An export on each line, one for each service. */
export const otlp = (spans: readonly TestSpan[]): string =>
  groups(spans, 'service')
    .map(([service, own]) => {
      const written = own.map(({ trace, id, parent = '', name, kind, start, duration, failed, tags }) => ({
        traceId: trace,
        spanId: id,
        parentSpanId: parent,
        name,
        kind: KINDS.indexOf(kind),
        startTimeUnixNano: `${micros(start)}000`,
        endTimeUnixNano: `${micros(start + duration)}000`,
        attributes: attributes(tags),
        status: failed ? { code: 2 } : {},
      }));
      const resource = { attributes: attributes({ 'service.name': service }) };
      return `${JSON.stringify({ resourceSpans: [{ resource, scopeSpans: [{ spans: written }] }] })}\n`;
    })
    .join('');

export function jaeger(spans: readonly TestSpan[]): string {
  const data = groups(spans, 'trace').map(([traceID, own]) => ({
    traceID,
    spans: own.map(({ id, parent, service, name, kind, start, duration, failed, tags }) => ({
      traceID,
      spanID: id,
      operationName: name,
      processID: `p-${service}`,
      startTime: micros(start),
      duration: micros(start + duration) - micros(start),
      references: parent === undefined ? [] : [{ refType: 'CHILD_OF', traceID, spanID: parent }],
      tags: Object.entries({ ...tags, 'span.kind': kind, error: failed }).map(([key, value]) => ({ key, value })),
    })),
    processes: Object.fromEntries(own.map(({ service }) => [`p-${service}`, { serviceName: service }])),
  }));
  return JSON.stringify({ data }, null, 1);
}

export const zipkin = (spans: readonly TestSpan[]): string =>
  JSON.stringify(
    spans.map(({ trace, id, parent, service, name, kind, start, duration, failed, tags }) => ({
      traceId: trace,
      id,
      parentId: parent,
      name,
      kind: kind?.toUpperCase(),
      localEndpoint: { serviceName: service },
      timestamp: micros(start),
      duration: micros(start + duration) - micros(start),
      tags: { ...tags, ...(failed && { error: '' }) },
    })),
  );

import { describe, expect, it } from 'vitest';
import { OperationNames } from '../../../src/scenario/files/spans/operation-names.ts';
import { readSpans } from '../../../src/scenario/files/spans/span-formats.ts';
import { SpanTable } from '../../../src/scenario/files/spans/span-table.ts';
import { loadText } from './load-text.ts';
import { jaeger, otlp, span, type TestSpan, zipkin } from './write-spans.ts';

const trace = (second: number, tags?: TestSpan['tags']): TestSpan[] => [
  span(`a${second}`, 'b1', { start: 1000 * second, kind: 'server', tags }),
  span(`a${second}`, 'b2', { start: 1000 * second + 1, parent: 'b1', kind: 'server', service: 'cart' }),
];
const TWO = [...trace(0), ...trace(4)];

describe('traces as load', () => {
  it('ask for the sampling rate unless the spans or the user state it', () => {
    expect(loadText(zipkin(TWO)).warnings).toEqual([expect.stringContaining('--sampling 10%')]);
    expect(loadText(zipkin(TWO), { sampling: 0.5 })).toMatchObject({ load: [0, 2, 4, 6], warnings: [] });
    const sampled = [0, 4].flatMap((second) =>
      trace(second, { 'sampler.type': 'probabilistic', 'sampler.param': '0.25' }),
    );
    expect(loadText(jaeger(sampled))).toMatchObject({ requests: 8, warnings: [] });
    expect(loadText(otlp(TWO).replaceAll('"name"', '"traceState":"ot=th:c","name"')).requests).toBe(8);
    expect(loadText('time\n1\n2\n', { sampling: 0.5 }).problems).toEqual([expect.stringContaining('holds none')]);
  });

  it('count a shared span once, and leave out duplicates and spans whose parent is missing', () => {
    const shared = span('a0', 'b1', { kind: 'client', service: 'browser' });
    const loaded = loadText(zipkin([...TWO, shared, TWO[2], trace(9)[1]]), { sampling: 1 });
    expect(loaded.load).toEqual([0, 4]);
    expect(loaded.warnings).toEqual(['1: left out: spans whose parent is missing (1), duplicate spans (1)']);
  });

  it('begin at a service whose callers are never traced', () => {
    expect(loadText(otlp(TWO.map((each) => ({ parent: 'ff', ...each })))).load).toEqual([0, 4]);
  });

  it('survive a damaged line and a file that is cut off', () => {
    const text =
      otlp(trace(0)) + otlp(trace(1)).replace(/"spanId.*/, '"spa') + otlp(trace(4)) + otlp(trace(5)).slice(0, 200);
    expect(loadText(text)).toMatchObject({ load: [0, 4], warnings: [expect.stringContaining('pieces of JSON (2)')] });
  });

  it.each(Object.entries({ otlp, jaeger, zipkin }))('are read from %s in pieces of any size', (format, write) => {
    const text = write(TWO.map((each) => ({ ...each, tags: { note: 'a \\"}]{ \\' } })));
    for (const size of [1, 2, 3, 7, 64]) {
      const table = new SpanTable();
      readSpans({ pieces: text.match(new RegExp(`.{1,${size}}`, 'gs')) ?? [], head: text }, format as 'otlp', table);
      const services = [...table.service.subarray(0, table.length)].map((at) => table.services[at]).sort();
      expect([services, table.damaged]).toEqual([['cart', 'cart', 'web', 'web'], 0]);
    }
  });
});

describe('the name of an operation', () => {
  it.each([
    ['GET /orders/17/items?token=abc', 'GET /orders/{id}/items'],
    ['GET https://ann:pw@shop.example/v1/cart/5f2b-77aa-9c', 'GET /v1/cart/{id}'],
    ['/users/ann/mail/ann@example.com', '/users/{id}/mail/{id}'],
    ['/product/OLJCESPC7Z', '/product/{id}'],
    ['/items/:item', '/items/{id}'],
    ['process order 12345', 'process order {id}'],
    ['/shop.v1beta1.Cart/Get', '/shop.v1beta1.Cart/Get'],
    ['POST /oauth2/users/me', 'POST /oauth2/users/me'],
  ])('%s is %s', (raw, name) => {
    const names = new OperationNames();
    const number = names.numberOf(raw);
    expect(names.final()[number]).toBe(name);
  });

  it('has an id where many different words stand', () => {
    const names = new OperationNames();
    const letter = (at: number): string => String.fromCharCode(97 + (at % 26));
    const numbers = Array.from({ length: 300 }, (_, at) =>
      names.numberOf(`/wiki/${letter(at)}${letter(at / 26)}/edit`),
    );
    const final = names.final();
    expect(new Set(numbers.map((number) => final[number]))).toEqual(new Set(['/wiki/{id}/edit']));
  });
});

import { describe, expect, it } from 'vitest';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { align, plain } from '../../../src/report/text/typeset.ts';
import { EDGE_CASES, edgeCase } from '../fixture.ts';

const summary = (name: string, color = false): string => renderSummary(edgeCase(name).result, { color, width: 80 });

describe('renderSummary', () => {
  it.each(Object.keys(EDGE_CASES))('%s: fits a terminal', (name) => {
    const lines = summary(name).split('\n');
    const brief = renderSummary(edgeCase(name).result, { color: false, width: 80, isBrief: true }).split('\n');
    expect(brief.length).toBeLessThanOrEqual(44);
    for (const line of [...lines, ...brief]) {
      expect([...line].length, line).toBeLessThanOrEqual(80);
      expect(line).toBe(line.trimEnd());
    }
    expect(summary(name)).not.toMatch(/undefined|NaN|\p{Cc}(?<!\n)/u);
  });

  it.each(['ordinary', 'violated', 'perfect availability', 'no clients', 'pools and jobs'])(
    '%s: reads as agreed',
    async (name) => {
      await expect(summary(name)).toMatchFileSnapshot(`../golden/summary-${name.replaceAll(' ', '-')}.txt`);
    },
  );

  it('colours without changing a word', () => {
    const coloured = summary('violated', true);
    expect(coloured).toContain('\u001b[31m✗\u001b[0m');
    const bare = coloured.split('\u001b[').map((part, i) => (i === 0 ? part : part.slice(part.indexOf('m') + 1)));
    expect(bare.join('')).toBe(summary('violated'));
  });

  it('says which histories are not decided', () => {
    const { result } = edgeCase('ordinary');
    const [first, ...others] = result.runs;
    const history = { service: 'store', verdict: 'unknown' as const, operations: 1200, undecided: 'key k1: steps' };
    const runs = [{ ...first, histories: [history] }, ...others];
    const text = renderSummary({ ...result, runs }, { color: false, width: 80 });
    expect(text).toContain('Violations  none found\n');
    expect(text).toContain(`linearizability, seed ${first.seed}: not decided for 1,200 operations (key k1: steps)`);
    expect(summary('ordinary')).toContain('Violations  none\n');
  });

  it('tells no downtime from none measured', () => {
    const { result } = edgeCase('perfect availability');
    const { time, ...availability } = result.summary.availability;
    const probeless = { ...result, summary: { ...result.summary, availability } };
    expect(time).toBeDefined();
    expect(summary('perfect availability')).toMatch(/No downtime.*by time +100 %/s);
    expect(renderSummary(probeless, { color: false, width: 80 })).not.toMatch(/No downtime|by time/);
  });

  it('says what downtime is where only some zones were down', () => {
    const { result } = edgeCase('ordinary');
    const { availability, ...rest } = result.summary;
    const time = availability.time && { ...availability.time, byZone: { a: 1, b: 0.975, c: 1 } };
    const summary = { ...rest, virtualSeconds: 864_000, availability: { ...availability, time } };
    expect(renderSummary({ ...result, summary }, { color: false, width: 80 }).replace(/\s+/g, ' ')).toContain(
      'Downtime is the mean over the 3 zones that send probes. Downtime a year by zone: b for 9.13 d, the other 2 never.',
    );
  });

  it('says which errors the clients saw', () => {
    const { result } = edgeCase('ordinary');
    const errors = { timeout: 1, overload: 3 };
    const summary = { ...result.summary, errors, errorsByService: { store: errors } };
    expect(renderSummary({ ...result, summary }, { color: false, width: 80 })).toContain(
      'What the clients saw: refused, too busy (75 %); timed out (25 %).',
    );
  });

  it('keeps the answer, the warnings and the expectations in its brief form, and points to the full one', () => {
    const { result } = edgeCase('pools and jobs');
    const stores = { db: { lostWrites: { mean: 2, ci95: null } } };
    const lossy = { ...result, summary: { ...result.summary, stores } } as typeof result;
    const brief = renderSummary(lossy, { color: false, width: 80, isBrief: true });
    expect(summary('pools and jobs').split('\n').length).toBeGreaterThan(36);
    expect(brief.split('\n').length).toBeLessThanOrEqual(35);
    for (const text of [
      /Lost acknowledged writes \(db\): 2 per run/,
      /Downtime +none/,
      /✓ 3 expectations met/,
      /--full/,
    ])
      expect(brief).toMatch(text);
  });

  it('shows missed expectations first', () => {
    const text = summary('violated');
    expect(text.indexOf('✗')).toBeLessThan(text.indexOf('✓'));
  });
});

describe('plain', () => {
  it('drops what could move the cursor and bounds the length', () => {
    expect(plain('a\u001b[2Jb\u202ec\nd')).toBe('a[2Jbcd');
    expect([...plain('x'.repeat(100), 10)]).toHaveLength(10);
  });
});

describe('align', () => {
  it('pads to the widest, counting code points', () => {
    expect(
      align(
        [
          ['a', '1'],
          ['µµµ', '100'],
        ],
        ['left', 'right'],
      ),
    ).toEqual(['a      1', 'µµµ  100']);
  });
});

import { describe, expect, it } from 'vitest';
import type { Result } from '../../../src/engine/measure/result.ts';
import { methodAndReproduction, scenarioText } from '../../../src/report/html/sections.ts';
import { downtimeSentence } from '../../../src/report/messages.ts';
import { edgeCase } from '../fixture.ts';

describe('the downtime by zone', () => {
  const { result } = edgeCase('ordinary');
  const withZones = (byZone: Readonly<Record<string, number>>, scripted?: true): string | undefined => {
    const { availability, ...summary } = result.summary;
    const time = availability.time && { ...availability.time, byZone };
    return downtimeSentence({
      ...result,
      scenario: { ...result.scenario, durationSeconds: 36_000, scripted },
      summary: { ...summary, virtualSeconds: 3 * 36_000, availability: { ...availability, time } },
    });
  };

  it('says what downtime is where there are several zones, and which of them were down', () => {
    expect(withZones({ a: 1, b: 0.4, c: 1 })).toContain(
      'mean over the 3 zones that send probes. Downtime per run by zone: b for 6 h, the other 2 never.',
    );
    expect(withZones({ a: 0.9, b: 0.4 })).toContain('Downtime per run by zone: b for 6 h, a for 60 min.');
    expect(withZones({ a: 0.9 })).toBeUndefined();
  });

  it('is left out where random faults hit the zones alike', () => {
    expect(withZones({ a: 0.5, b: 0.4 })).toBe('Downtime is the mean over the 2 zones that send probes.');
    expect(withZones({ a: 0.5, b: 0.4 }, true)).toContain('b for 6 h, a for 5 h');
  });
});

describe('the section on the method', () => {
  it('says what each availability means that was measured', () => {
    const textOf = (of: Result): string => methodAndReproduction(of, undefined).html;
    const { result } = edgeCase('ordinary');
    const { time, ...availability } = result.summary.availability;
    const probeless = { ...result, summary: { ...result.summary, availability } };
    expect(textOf(result)).toContain('By time: the share of simulated time in which probes succeed');
    expect(textOf(probeless)).toMatch(/By request: .* By user: .* A request counts if/);
    expect(textOf(probeless)).not.toContain('By time');
  });
});

const sha256 = 'ab'.repeat(32);

describe('the text of the scenario on a page', () => {
  it('is folded and escaped, with what replaced values of it', () => {
    const text = 'name: </pre><script>alert(1)</script>\nruns: 3\n';
    const { html } = scenarioText({ sha256, text, overrides: ['services.store.consensus=<b>raft</b>'] });
    expect(html).toMatch(/^<details><summary>/);
    expect(html).toContain('name: &lt;/pre&gt;&lt;script&gt;alert(1)&lt;/script&gt;\nruns: 3</pre>');
    expect(html).toContain('services.store.consensus=&lt;b&gt;raft&lt;/b&gt;');
    expect(html).toContain(sha256);
  });

  it('says nothing of replaced values where there are none', () => {
    expect(scenarioText({ sha256, text: 'runs: 3', overrides: [] }).html.match(/<pre>/g)).toHaveLength(1);
  });

  it('is cut where it is endless', () => {
    const { html } = scenarioText({ sha256, text: '# 9\n'.repeat(1_000_000), overrides: [] });
    expect(html.length).toBeLessThan(51_000);
    expect(html).toContain('characters.');
  });
});

import { describe, expect, it } from 'vitest';
import { type FileSection, fileKeys } from '../../src/scenario/json-schema.ts';

const SECTIONS: readonly FileSection[] = ['file', 'topology', 'replicated-store', 'pool', 'batch', 'clients', 'jobs'];

describe('fileKeys', () => {
  it.each(SECTIONS)('describes every key of %s once', (section) => {
    const keys = fileKeys(section);
    expect(keys.length).toBeGreaterThan(4);
    expect(new Set(keys.map(({ path }) => path)).size).toBe(keys.length);
    for (const { path, doc } of keys) expect(doc, path).toMatch(/^(?!undefined)\S.{2,}/);
  });

  it('has paths as --set takes them, down to where another list begins', () => {
    const paths = (section: FileSection) => fileKeys(section).map(({ path }) => path);
    expect(paths('topology')).toEqual(
      expect.arrayContaining(['node.disk.fsync', 'nodes.<name>.speed', 'zones.<name>.racks.<name>.nodes']),
    );
    expect(paths('pool')).toEqual(expect.arrayContaining(['calls.<index>.timeout', 'circuitBreaker.window']));
    expect(paths('pool').filter((path) => path.startsWith('balancer.'))).toEqual([]);
    expect(paths('file').filter((path) => /^(topology|services|clients|jobs|faults)\./.test(path))).toEqual([]);
  });

  it('says what is required, and defaults', () => {
    expect(fileKeys('batch')).toContainEqual(expect.objectContaining({ path: 'scheduler', required: true }));
    const [timeout] = fileKeys('clients').filter(({ path }) => path === 'timeout');
    expect(timeout).toMatchObject({ required: false, doc: expect.stringContaining('(default 5s; source: ') });
  });
});

/** A reminder to give a new algorithm a quick test of its own. It cannot tell whether that test is a good one. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folders, registryOf } from './registries.ts';

/** Conformance tests do not count, since they hold for any algorithm of a kind. */
const QUICK_TEST = /(?<!\.system|conformance)\.test\.ts$/;
/** Queues are also tested with the request records of a pool. */
const ELSEWHERE: Readonly<Record<string, string[]>> = { queueing: ['../../service-kinds/pool/queues.test.ts'] };

it.each(folders)('a quick test of %s names or imports each registered algorithm', async (folder) => {
  const tests = join(import.meta.dirname, '..', folder);
  const files = readdirSync(tests, { recursive: true, encoding: 'utf8' }).filter((file) => QUICK_TEST.test(file));
  const text = [...files, ...(ELSEWHERE[folder] ?? [])]
    .map((file) => `/${file}'${readFileSync(join(tests, file), 'utf8')}`)
    .join();
  const names = [...(await registryOf(folder)).keys()];
  expect(names.filter((name) => !new RegExp(`'${name}'|/${name}(\\.test)?\\.ts'`).test(text))).toEqual([]);
});

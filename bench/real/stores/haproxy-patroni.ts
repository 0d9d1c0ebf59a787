/** HAProxy in front of three members of Patroni. The driver knows only the proxy. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../processes.ts';
import { connectionString, patroni } from './patroni.ts';
import type { RealProduct } from './real-store.ts';

const PATRONI_FILE = 'bench/real/stores/scenarios/configs/patroni-20s.yaml';
/** HAProxy takes the standbys for healthy until their first checks, which it spreads over one interval. */
const FIRST_CHECKS_MS = 4000;

export const haproxyPatroni: RealProduct = {
  program: {
    command: 'haproxy',
    versionArguments: ['-v'],
    packages: `haproxy ${patroni.program.packages}`,
  },
  driver: patroni.driver,
  async start(sandbox, configuration) {
    const store = await patroni.start(sandbox, readFileSync(PATRONI_FILE, 'utf8'));
    const front = await freePort();
    const file = join(sandbox.folder, 'haproxy.cfg');
    const text = configuration
      .replace(/:5000$/m, `:${front}`)
      .replace(/:543(\d) check port 800\1$/gm, (_, i) => `:${store.ports[i].port} check port ${store.ports[i].api}`);
    writeFileSync(file, text);
    sandbox.start('haproxy', 'haproxy', ['-db', '-f', file]);
    await sleep(FIRST_CHECKS_MS);
    return { ...store, addresses: [connectionString([front])] };
  },
};

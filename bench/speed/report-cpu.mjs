/** For `node --import`: writes the CPU seconds and the peak MiB of the whole process to file descriptor 3 when it exits. */
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) {
  process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    writeSync(3, `${(user + system) / 1e6} ${process.resourceUsage().maxRSS / 1024}`);
  });
}

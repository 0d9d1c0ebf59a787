import { expect, it } from 'vitest';
import { fivenines, folderWith } from '../../../cli/fivenines.ts';

const summaryOf = (pool: string): string => {
  const text = `duration: 1min
runs: 1
services: {web: {kind: pool, serviceTime: 1ms, ${pool}}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
faults: [{kill: web-1, at: 20s, for: 10s}]`;
  return fivenines(['run', 'keys.yaml', '--full'], { cwd: folderWith({ 'keys.yaml': text }) }).stdout.replace(
    /\s+/g,
    ' ',
  );
};

it('says how many keys moved only if the balancer routes by key', () => {
  expect(summaryOf('instances: 2, balancer: rendezvous')).toContain('of the keys moved');
  // One server gets every key again, whatever the balancer.
  const ofOneServer = summaryOf('instances: 1');
  expect(ofOneServer).toContain('Pools');
  expect(ofOneServer).not.toContain('of the keys moved');
});

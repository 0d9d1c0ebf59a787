/** A hunt of some hours that has found something, with names that nobody should trust. */
import type { CampaignStatus } from '../../../src/report/campaign/campaign-status.ts';

const BEGAN = Date.UTC(2026, 0, 31, 22, 0);
const HOUR = 3_600_000;

export const sampleStatus: CampaignStatus = {
  schema: 1,
  version: '1.2.3',
  id: '0123456789abcdef',
  of: 'hunt',
  label: 'raft',
  state: 'under way',
  command: 'npx fivenines hunt scenarios/hunt/raft.yaml --time 8h --queue rediss://queue.example:6379',
  began: BEGAN,
  now: BEGAN + 5 * HOUR,
  runs: 1_234_567,
  states: 98_765,
  canary: true,
  workers: Array.from({ length: 12 }, (_, i) => ({ name: `machine-${i}.example, process ${1000 + i}`, threads: 64 })),
  refusals: { '<script>alert(1)</script>': 'it needs fivenines 1.2.3, and this is 1.2.2' },
  repeated: 3,
  differing: [],
  course: Array.from({ length: 61 }, (_, i) => ({
    at: BEGAN + (i * HOUR) / 12,
    runs: Math.round((1_234_567 * i) / 60),
    threads: 768,
    states: Math.round(98_765 * Math.sqrt(i / 60)),
  })),
  findings: [
    {
      property: 'election-safety',
      run: 'run 4711',
      at: BEGAN + 90_000,
      count: 12,
      shape: 'election-safety: crash; datagram; 1 decision',
      detail: 'store: n2 and n3 both led in term 3\nand more',
      command: 'npx fivenines run reports/hunts/raft/election-safety-1.yaml',
    },
    {
      property: 'linearizability',
      run: 'run 800815',
      at: BEGAN + 3 * HOUR,
      count: 1,
      detail: 'store: <img src=x onerror=alert(1)>',
      command: `npx fivenines run reports/hunts/raft/found/${'a-long-name-'.repeat(9)}.yaml`,
    },
  ],
};

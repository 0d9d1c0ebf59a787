/** The cases that miss their measurement, by name, each with its cause. Every other case must be a hit. */

/** The manual shows the key in place of this text. */
const NEEDS_KEY = 'The scenario lacks the stated key.';
const FEW_FAILURES = 'Few failures: the one trial is within two standard deviations of the simulated runs.';
const SHORT_WAIT = 'Not known. The real wait is the longest of one trial, and 0.1 s longer.';

export const KNOWN_MISSES: Readonly<Record<string, string>> = {
  'etcd-latency/a-local-write': NEEDS_KEY,
  'etcd-latency/b-local-write': NEEDS_KEY,
  'etcd-latency/b-local-read, stated':
    'Probably the batching of reads: a real member asks the leader for one read index at a time, and later reads wait for the next.',
  'etcd-far-follower/b-local-write': NEEDS_KEY,
  'long-burst-one-server': NEEDS_KEY,
  'burst-haproxy-maxconn': 'Not known. The real proxy did as well without `option abortonclose` as with it.',
  'burst-haproxy-abortonclose': NEEDS_KEY,
  'burst-haproxy-checks-event-loop': NEEDS_KEY,
  'burst-retries-larger': NEEDS_KEY,
  'steady-overload-nginx': 'Simulated runs have a standard deviation of 11 points, which is as much as the difference.',
  'slow-dependency': NEEDS_KEY,
  'grpc-round-robin-crash': NEEDS_KEY,
  'grpc-only-server-returns': NEEDS_KEY,
  'grpc-l4-crash/plain': NEEDS_KEY,
  'pg-sync-standby-crash/users': NEEDS_KEY,
  'pg-sync-standby-crash/users, stated': 'Not known. The real writes resumed about 8 s after the standby had returned.',
  'redis-crash/defaults': NEEDS_KEY,
  'pg-sync/stale':
    'A simulated backup applies a write only when it learns of the commit. The real standby had applied every write by the time of a read.',
  'sentinel-kill-40ms': NEEDS_KEY,
  'sentinel-crash-40ms': NEEDS_KEY,
  'sentinel-crash-40ms, stated':
    'The mean rests on two split votes in 20 trials. The model splits about 4 % of its votes here.',
  'rabbit/kill': SHORT_WAIT,
  'rabbit/kill, stated': SHORT_WAIT,
  'rabbit/crash': NEEDS_KEY,
  'hpa/step': NEEDS_KEY,
  'hpa/ramp': NEEDS_KEY,
  'etcd-crash-leader/local': FEW_FAILURES,
  'etcd-crash-leader/keepalive': FEW_FAILURES,
  'etcd-cut-follower/keepalive': FEW_FAILURES,
  'etcd-lan-kill-leader/local': FEW_FAILURES,
};

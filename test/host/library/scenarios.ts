export const CRASH = `name: A crash
duration: 6s
runs: 3
services: {web: {kind: pool, instances: 3, serviceTime: 5ms}}
clients: {users: {target: web, arrivals: {poisson: 20/s}, timeout: 1s, retry: none}}
faults: [{crash: web-1, at: 1s, for: 4s}]
`;

export const YEAR = `name: One server
duration: 1y
warmup: 5s
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {probes: {kind: probe, target: web, every: 10s, timeout: 1s, retry: none}}
faults: [{crash: each node, mtbf: {exponential: 30d}, repair: 1h}]
`;

export const withoutWallTimes = (json: string): unknown =>
  JSON.parse(json, (key, value) => (key === 'wallSeconds' ? undefined : value));

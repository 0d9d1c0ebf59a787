/** The experiments with HAProxy and nginx. Each has the product's file in `scenarios/configs/` and a scenario in `scenarios/ID.yaml`. */
import type { ExperimentGroup, RealExperiment, RealProgram } from '../experiment.ts';
import { type ProxyFault, type ProxyTrial, runProxyTrial } from './trial.ts';

const FOLDER = 'bench/real/proxies';
const TRIALS = 4;

type Proxy = Pick<ProxyTrial, 'command'> & { readonly program: RealProgram };

const HAPROXY: Proxy = {
  program: { command: 'haproxy', versionArguments: ['-v'], packages: 'haproxy' },
  command: (file) => ['haproxy', '-db', '-f', file],
};

const NGINX: Proxy = {
  program: { command: 'nginx', versionArguments: ['-v'], packages: 'nginx-light' },
  command: (file, folder) => [
    'nginx',
    '-p',
    folder,
    '-e',
    'error.log',
    '-c',
    file,
    '-g',
    'daemon off; master_process off; pid nginx.pid;',
  ],
};

type System = Pick<ProxyTrial, 'servers' | 'slots' | 'perSecond' | 'seconds' | 'faultSeconds'>;

const FOUR_SERVERS: System = { servers: 4, slots: 100, perSecond: 40, seconds: 30, faultSeconds: 15 };
/** The server is half used, so three attempts for each request are more than it can do. */
const ONE_SERVER: System = { servers: 1, slots: 4, perSecond: 20, seconds: 60, faultSeconds: 3 };
const RESTART_SECONDS = 5;

const withFile = (
  { program, command }: Proxy,
  file: string,
  faults: readonly ProxyFault[],
  system = FOUR_SERVERS,
): RealExperiment[] =>
  faults.map((fault) => {
    const id = `${file.replace(/\.\w+$/, '')}-${fault}`;
    const configuration = `${FOLDER}/scenarios/configs/${file}`;
    const faultSeconds = fault === 'restart' ? RESTART_SECONDS : system.faultSeconds;
    return {
      id,
      product: program.command,
      program,
      configuration,
      fault,
      metric: 'lost requests',
      unit: 'requests',
      scenario: `${FOLDER}/scenarios/${id}.yaml`,
      trialCount: TRIALS,
      runTrial: (index) => runProxyTrial({ ...system, command, configuration, fault, faultSeconds }, index / TRIALS),
    };
  });

export const PROXY_GROUP: ExperimentGroup = {
  folder: FOLDER,
  experiments: [
    ...withFile(HAPROXY, 'haproxy-storm.cfg', ['pause'], ONE_SERVER),
    ...withFile(HAPROXY, 'haproxy-no-storm.cfg', ['pause'], ONE_SERVER),
    ...withFile(HAPROXY, 'haproxy-redispatch.cfg', ['kill', 'pause', 'isolate', 'restart']),
    ...withFile(HAPROXY, 'haproxy-same-server.cfg', ['kill', 'restart']),
    ...withFile(HAPROXY, 'haproxy-fast-checks.cfg', ['kill', 'pause', 'slow', 'isolate', 'restart']),
    ...withFile(HAPROXY, 'haproxy-tcp-checks.cfg', ['pause', 'slow']),
    ...withFile(NGINX, 'nginx-default.conf', ['kill', 'pause', 'slow', 'isolate', 'restart']),
    ...withFile(NGINX, 'nginx-no-retries.conf', ['kill', 'pause', 'slow', 'isolate', 'restart']),
  ],
};

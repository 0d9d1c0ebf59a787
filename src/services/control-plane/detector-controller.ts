/**
 * The part of a control plane that learns of deaths where a failure detector is chosen for it: it is a member of the group that its
 * machines make up, as a server of Consul is, and goes by what its own detector says. Whom that holds for failed is *silent*, and
 * *gone* some time later (`evictions.ts`).
 *
 * No detector knows that it is its own member who is cut off, and then it holds everybody for failed. So nothing is done until somebody
 * else has been heard; and who has heard nobody for long begins anew, with a detector that has seen nothing yet.
 */
import type { Detector, DetectorEnvironment } from '../../algorithms/detection/detector.ts';
import type { Environment, Message, Process, TimerId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import { createEvictions, EVICT } from './evictions.ts';
import type { NodeControllerParts } from './node-controller.ts';

export interface DetectorControllerParts extends Omit<NodeControllerParts, 'compute'> {
  /** Its detector begins a life. */
  begin(
    host: Pick<DetectorEnvironment, 'self' | 'now' | 'random' | 'setTimer' | 'cancelTimer' | 'send'>,
    judge: DetectorEnvironment['judge'],
  ): Detector;
  /** Somebody is heard at least this often. */
  readonly rhythm: Micros;
}

const LOOK = 0;
/** Rhythms without any news, after which it is cut off: own; one message may be lost, and one more be late. */
const CUT_OFF = 3;

export function createDetectorController(
  environment: Environment<Message, unknown>,
  parts: DetectorControllerParts,
): Process {
  const { rules, agents, status, decide } = parts;
  const machineOf = new Map(agents.map((agent, machine) => [agent, machine]));
  const evictions = createEvictions(environment, parts);
  const cutOffAfter = CUT_OFF * parts.rhythm;
  /** Timers of the detector have the numbers from here on. */
  const firstTimer = EVICT + agents.length;
  const armed = new Set<TimerId>();
  /** Held for failed by the detector, and those of them about whom nothing was done, since nobody was heard afterwards. */
  const failed = new Set<number>();
  const accused = new Set<number>();
  let detector: Detector;
  let lastNews: Micros = 0;

  const host: Parameters<DetectorControllerParts['begin']>[0] = {
    self: environment.self,
    now: () => environment.now(),
    random: () => environment.random(),
    send: (to, message, bytes) => environment.send(to, message, bytes),
    setTimer(timer, delay) {
      armed.add(timer);
      environment.setTimer(firstTimer + timer, delay);
    },
    cancelTimer(timer) {
      armed.delete(timer);
      environment.cancelTimer(firstTimer + timer);
    },
  };

  function beginAnew(): void {
    for (const timer of armed) environment.cancelTimer(firstTimer + timer);
    armed.clear();
    failed.clear();
    accused.clear();
    detector = parts.begin(host, (peer, standing) => {
      const machine = machineOf.get(peer);
      if (machine === undefined || standing === 'suspected') return;
      if (standing === 'failed') {
        failed.add(machine);
        accused.add(machine);
      } else {
        failed.delete(machine);
        accused.delete(machine);
        welcome(machine);
      }
    });
    detector.start();
  }

  function welcome(machine: number): void {
    if (status(machine) === 'well') return;
    evictions.spare(machine);
    decide(machine, 'well');
  }

  /** Somebody was heard: it is not the way to here that is broken. */
  function act(heard: number | undefined): void {
    for (const machine of accused) {
      if (machine === heard) continue;
      accused.delete(machine);
      if (status(machine) !== 'well') continue;
      evictions.fellSilent(machine);
      decide(machine, 'silent');
    }
    evictions.advance(environment.now());
  }

  return {
    start() {
      lastNews = environment.now();
      evictions.start(lastNews);
      environment.setTimer(LOOK, rules.look);
      beginAnew();
    },
    receive(from, message) {
      const now = environment.now();
      if (now - lastNews > cutOffAfter) beginAnew();
      lastNews = now;
      detector.receive(from, message);
      const machine = machineOf.get(from);
      // Silent since before this detector began.
      if (machine !== undefined && !failed.has(machine)) welcome(machine);
      if (accused.size > 0) act(machine);
    },
    timeout(timer) {
      if (timer >= firstTimer) {
        armed.delete(timer - firstTimer);
        detector.timeout(timer - firstTimer);
      } else if (timer !== LOOK) {
        if (status(timer - EVICT) === 'silent') decide(timer - EVICT, 'gone');
      } else {
        environment.setTimer(LOOK, rules.look);
        if (environment.now() - lastNews > cutOffAfter) evictions.spareAll();
        else evictions.advance(environment.now());
      }
    },
    synced() {},
    storageFailed() {},
  };
}

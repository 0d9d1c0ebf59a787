/**
 * Health checks on a schedule of their own for each server, as in HAProxy (configuration manual 2.6, `inter` and `timeout check`). The
 * end of a check sets the time of the next, which the common rounds of a pool's balancer cannot do. Each server has one timer: it
 * is the timeout of its check while an answer is due, and otherwise the start of the next check.
 */
import type { Environment, Message } from '../../../algorithms/environment.ts';
import type { ConnectionAttempt } from '../../../algorithms/retry/call-policy.ts';
import type { Micros } from '../../../core/time.ts';
import { connectTimeoutOf, type HealthCheckSpec, type HealthChecks, openCheck } from './health-checks.ts';

export interface CheckedServers {
  isListed(server: number): boolean;
  connect(server: number, timeout: Micros): ConnectionAttempt;
  ask(server: number, id: number): void;
  count(server: number, passed: boolean): void;
}

export const hasOwnSchedules = (spec: HealthCheckSpec): boolean =>
  (spec.countFrom ??
    spec.failWhenRefused ??
    spec.connectOnly ??
    spec.connectTimeout ??
    spec.everyInTransition ??
    spec.everyWhileUnhealthy) !== undefined;

export class ServerChecks {
  private readonly environment: Environment<Message, unknown>;
  private readonly checks: HealthChecks;
  private readonly servers: CheckedServers;
  private readonly firstTimer: number;
  private readonly startedAt: Float64Array;

  /** Uses one timer for each server, from `firstTimer` on. */
  constructor(
    environment: Environment<Message, unknown>,
    checks: HealthChecks,
    servers: CheckedServers,
    firstTimer: number,
  ) {
    this.environment = environment;
    this.checks = checks;
    this.servers = servers;
    this.firstTimer = firstTimer;
    this.startedAt = new Float64Array(checks.due.length);
  }

  /** Spreads the next checks evenly over each server's interval, and abandons those in flight. `phase` is in [0, 1). */
  start(phase: number): void {
    const { length } = this.startedAt;
    for (let server = 0; server < length; server++) {
      this.checks.due[server] = 0;
      this.arm(server, Math.floor(((phase + server / length) % 1) * this.intervalOf(server)));
    }
  }

  timeout(timer: number): void {
    const server = timer - this.firstTimer;
    if (this.checks.due[server] !== 0) this.end(server, false);
    else if (this.servers.isListed(server)) this.begin(server);
    else this.arm(server, this.checks.spec.every);
  }

  end(server: number, passed: boolean): void {
    const { spec, due } = this.checks;
    due[server] = 0;
    this.servers.count(server, passed);
    const elapsed = spec.countFrom === 'end' ? 0 : this.environment.now() - this.startedAt[server];
    this.arm(server, Math.max(0, this.intervalOf(server) - elapsed));
  }

  private intervalOf(server: number): Micros {
    const { spec, against, unhealthy } = this.checks;
    if (against[server] > 0) return spec.everyInTransition ?? spec.every;
    return unhealthy[server] === 1 ? (spec.everyWhileUnhealthy ?? spec.every) : spec.every;
  }

  private begin(server: number): void {
    const { spec } = this.checks;
    const connection = this.servers.connect(server, connectTimeoutOf(spec));
    this.startedAt[server] = this.environment.now();
    if (connection === 'refused' && spec.failWhenRefused) this.end(server, false);
    else if (connection === 'accepted' && spec.connectOnly) this.end(server, true);
    else {
      const id = openCheck(this.checks, server);
      if (connection === 'accepted') this.servers.ask(server, id);
      this.arm(server, connection === 'accepted' ? spec.timeout : connectTimeoutOf(spec));
    }
  }

  private arm(server: number, delay: Micros): void {
    this.environment.setTimer(this.firstTimer + server, delay);
  }
}

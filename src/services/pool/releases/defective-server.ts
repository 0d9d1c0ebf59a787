/** A server of a bad version: it fails some of the requests that it has computed. */
import type { Environment, Message } from '../../../algorithms/environment.ts';
import { mix32 } from '../../../core/hash.ts';
import { PoolServer, type ServerParts, type ServerPlan } from '../server.ts';
import type { ServerJob } from '../server-job.ts';
import type { DefectSpec } from './release.ts';

const TWO_TO_32 = 4_294_967_296;

export class DefectiveServer extends PoolServer {
  private readonly defect: DefectSpec;
  private readonly random: () => number;
  private readonly spoiled: (session: number) => void;
  private readonly now: () => number;
  private readonly startedAt: number;

  /** `random`: one draw for each request concerned. `spoiled` is called for each request that the defect fails. */
  constructor(
    environment: Environment<Message, unknown>,
    parts: ServerParts,
    plan: ServerPlan,
    defect: DefectSpec,
    random: () => number,
    spoiled: (session: number) => void,
  ) {
    super(environment, parts, plan);
    this.defect = defect;
    this.random = random;
    this.spoiled = spoiled;
    this.now = () => environment.now();
    this.startedAt = environment.now();
  }

  protected override finish(job: ServerJob, failed: boolean): void {
    const isSpoiled = this.spoils(this.parts.jobs.key(job));
    if (isSpoiled) this.spoiled(this.parts.jobs.session(job));
    super.finish(job, isSpoiled || failed);
  }

  private spoils(key: number): boolean {
    const { errors, load, after, keys } = this.defect;
    return (
      this.inProgress + this.waiting >= load &&
      this.now() - this.startedAt >= after &&
      (keys === 1 || mix32(key) < keys * TWO_TO_32) &&
      this.random() < errors
    );
  }
}

/** The retransmission timer of each end of a stream. It backs off until the connection's timeout. */
import type { Micros } from '../../../core/time.ts';
import type { HandlerId, Kernel } from '../../kernel/kernel.ts';
import type { SharedConnection } from './endpoint.ts';
import { retransmissionTimeout, type StreamOptions, sharedRetransmissionTimeout } from './retransmission.ts';
import { type ConnectionTable, ESTABLISHED } from './tables/connection-table.ts';
import type { FlowNumber, FlowTable } from './tables/flow-table.ts';
import type { TransportParts } from './transport-parts.ts';

export class StreamTimers {
  private readonly kernel: Kernel;
  private readonly flows: FlowTable['flows'];
  private readonly ends: ConnectionTable;
  private readonly options: StreamOptions;
  private readonly retry: HandlerId;

  /** `retry`: the handler of a timer that fires. */
  constructor({ kernel, table, options }: TransportParts, retry: HandlerId) {
    this.kernel = kernel;
    this.flows = table.flows;
    this.ends = table.ends;
    this.options = options;
    this.retry = retry;
  }

  arm(flow: FlowNumber): void {
    const { kernel, ends } = this;
    const { link } = this.flows[flow];
    const plan = this.planOf(flow);
    const timeout =
      plan === undefined
        ? retransmissionTimeout(this.options, link.roundTrip, ends.retries(flow))
        : sharedRetransmissionTimeout(this.options, link, ends.retries(flow));
    const reconnect = ends.connection(flow) === ESTABLISHED ? undefined : plan?.reconnectEvery;
    const delay = Math.min(timeout, reconnect ?? timeout, this.timeLeft(flow));
    ends.setRetry(flow, kernel.after(delay, this.retry, flow, ends.generation(flow)));
  }

  backOff(flow: FlowNumber): void {
    this.ends.countRetry(flow);
    this.arm(flow);
  }

  timeLeft(flow: FlowNumber): Micros {
    const timeout = this.planOf(flow)?.timeout ?? this.options.userTimeout;
    return this.ends.waitingSince(flow) + timeout - this.kernel.machineNow;
  }

  cancel(flow: FlowNumber): void {
    if (this.ends.retry(flow) !== 0) this.kernel.cancel(this.ends.retry(flow));
    this.ends.setRetry(flow, 0);
  }

  stop(flow: FlowNumber): void {
    const { ends } = this;
    if (ends.retry(flow) !== 0) this.cancel(flow);
    ends.forgetRetries(flow);
    ends.setWaitingSince(flow, -1);
  }

  /** Undefined between peers. */
  private planOf(flow: FlowNumber): SharedConnection | undefined {
    return this.flows[flow].connections as SharedConnection | undefined;
  }
}

/** Sends a second request if the first takes long. The first success counts. The other request is not cancelled, as only pools can do that. */

import type { Hedger } from '../../../../algorithms/hedging/hedge-policy.ts';
import type { EgressDone } from '../../egress.ts';
import type { InspectCall, PolicyHost, SendCall } from './policy-layer.ts';

export function hedging(send: SendCall, { timers }: PolicyHost, hedger: Hedger): SendCall {
  return (request, done) => {
    hedger.called?.();
    const sentAt = timers.now();
    const delay = hedger.delay();
    let open = 1;
    let isOver = false;
    let [first, second]: (InspectCall | undefined)[] = [];
    const ended: EgressDone = (ok, failure, end) => {
      open--;
      if (isOver || (!ok && open > 0)) return;
      isOver = true;
      if (timer !== undefined) timers.cancel(timer);
      done(ok, failure, end);
    };
    const hedge = (): void => {
      timer = undefined;
      if (!hedger.allows()) return;
      open++;
      second = send({ ...request, timeout: request.timeout - delay }, ended);
    };
    let timer = delay < request.timeout ? timers.after(delay, hedge) : undefined;
    first = send(request, (ok, failure, end) => {
      const took = timers.now() - sentAt;
      first = undefined;
      if (ok || took >= request.timeout) hedger.observed?.(took);
      ended(ok, failure, end);
    });
    return () => (open > 0 ? (first ?? second)?.() : undefined);
  };
}

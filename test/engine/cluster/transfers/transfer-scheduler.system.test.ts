import { describe, expect, it } from 'vitest';
import { randomInteger, randomStream } from '../../../../src/core/random/random-stream.ts';
import { SECOND } from '../../../../src/core/time.ts';
import { Pipe } from '../../../../src/engine/cluster/transfers/pipe.ts';
import type { Transfer } from '../../../../src/engine/cluster/transfers/transfer.ts';
import { TransferScheduler } from '../../../../src/engine/cluster/transfers/transfer-scheduler.ts';
import { Kernel } from '../../../../src/engine/kernel/kernel.ts';

function setUp() {
  const clock = new Kernel();
  const scheduler = new TransferScheduler(clock);
  const ends: number[] = [];
  const finished = () => ends.push(clock.now / SECOND);
  const start = (bytes: number, pipes: Pipe[], rateMax?: number) =>
    scheduler.start({ bytes, rateMax, uses: pipes.map((pipe) => ({ pipe })), finished });
  return { clock, scheduler, ends, start };
}

describe('the transfer scheduler', () => {
  it('shares a pipe equally, and passes on the share of a transfer that ends', () => {
    const { clock, ends, start } = setUp();
    const pipe = new Pipe(100);
    start(100, [pipe]);
    start(300, [pipe]);
    clock.run(10 * SECOND);
    expect(ends).toEqual([2, 4]);
  });

  it('gives the others what a transfer with a lower limit leaves', () => {
    const { scheduler, start } = setUp();
    const [wide, narrow] = [new Pipe(100), new Pipe(20)];
    const all = [start(1e6, [wide], 5), start(1e6, [wide, narrow]), start(1e6, [narrow]), start(1e6, [wide])];
    expect(all.map((transfer) => scheduler.rateOf(transfer))).toEqual([5, 10, 10, 85]);
  });

  it('adds up the shares of a pipe that is named twice', () => {
    const pipe = new Pipe(90);
    const { scheduler } = setUp();
    expect(scheduler.rateOf(scheduler.start({ bytes: 1e6, uses: [{ pipe }, { pipe, share: 0.5 }] }))).toBe(60);
  });

  it('waits while a pipe carries nothing, and ends a transfer without limits at once', () => {
    const { clock, scheduler, ends, start } = setUp();
    const pipe = new Pipe(100);
    const transfer = start(200, [pipe]);
    start(1e12, [new Pipe(Infinity)]);
    clock.run(SECOND);
    scheduler.setBandwidth(pipe, 0);
    clock.run(5 * SECOND);
    expect(scheduler.moved(transfer)).toBe(100);
    scheduler.setBandwidth(pipe, 50);
    clock.run(10 * SECOND);
    expect(ends).toEqual([0, 7]);
  });

  it.each([
    { rateMax: 100, slowdown: 2, end: 11 },
    { rateMax: 20, slowdown: 1.25, end: 50 },
  ])('slows ordinary work by $slowdown and yields to it, at $rateMax % of a pipe', ({ rateMax, slowdown, end }) => {
    const { clock, scheduler, ends, start } = setUp();
    const pipe = new Pipe(100);
    start(1000, [pipe], rateMax);
    expect(scheduler.occupy(pipe, SECOND)).toBe(slowdown);
    clock.run(100 * SECOND);
    expect(ends).toEqual([end]);
  });

  it('keeps rates max-min fair through random starts, ends and changes of bandwidth', () => {
    const random = randomStream(1, 'transfers');
    const draw = (count: number) => randomInteger(random, count);
    const { clock, scheduler } = setUp();
    const pipes = Array.from({ length: 8 }, () => new Pipe(100));
    let all: Transfer[] = [];
    let limited = 0;
    for (let step = 0; step < 1500; step++) {
      const uses = Array.from({ length: 1 + draw(3) }, () => ({ pipe: pipes[draw(8)], share: 1 / (1 + draw(3)) }));
      if (draw(3) > 0) all.push(scheduler.start({ bytes: 1 + draw(300), rateMax: 1 + draw(150), uses }));
      if (draw(5) === 0) scheduler.setBandwidth(pipes[draw(8)], [0, 30, 100, 200, Infinity][draw(5)]);
      if (draw(4) === 0 && all.length > 0) scheduler.cancel(all[draw(all.length)]);
      clock.run(clock.now + draw(SECOND));
      all = all.filter(({ isInFlight }) => isInFlight);
      const on = (pipe: Pipe) =>
        all.flatMap(({ legs, rate }) => legs.filter((leg) => leg.pipe === pipe).map(({ share }) => ({ rate, share })));
      const load = (pipe: Pipe) => on(pipe).reduce((sum, { rate, share }) => sum + rate * share, 0);
      expect(pipes.filter((pipe) => load(pipe) > pipe.bandwidth + 1e-6)).toEqual([]);
      for (const { rate, plan, legs } of all) {
        if (rate === plan.rateMax) continue;
        const isBottleneck = (pipe: Pipe) =>
          load(pipe) > pipe.bandwidth - 1e-6 && on(pipe).every((other) => other.rate < rate + 1e-6);
        expect(legs.some(({ pipe }) => isBottleneck(pipe))).toBe(true);
        limited++;
      }
    }
    expect(limited).toBeGreaterThan(1000);
  });

  it('needs one event for a transfer whose pipes have room', () => {
    const { clock, ends, start } = setUp();
    const pipe = new Pipe(5000);
    for (let size = 1; size <= 5000; size++) start(size, [pipe], 1);
    expect(clock.run(5000 * SECOND)).toBe(5000);
    expect(ends).toHaveLength(5000);
  });
});

/** Runs the settings that the manual gives for Kafka, SQS and RabbitMQ. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runQueue } from './run-queue.ts';

const MANUAL = readFileSync(new URL('../../../docs/queues.md', import.meta.url), 'utf8');

function settingsOf(product: string): string {
  const row = MANUAL.split('\n').find((line) => line.startsWith(`| ${product} |`));
  return row?.split('`')[1] ?? expect.fail(`the manual has no row for ${product}`);
}

describe("the manual's settings", () => {
  it('for Kafka process one record at a time in each consumer', () => {
    const { processed } = runQueue({
      queue: settingsOf('Kafka'),
      worker: 'instances: 1, waitTime: 100ms',
      users: 'arrivals: {constant: 40/s}',
    });
    // 40 s / 100 ms, less the round trip of each record.
    expect(processed).toBeGreaterThan(390);
    expect(processed).toBeLessThanOrEqual(400);
  });

  it('for SQS hide the messages of a killed consumer until the visibility timeout ends', () => {
    const { run } = runQueue({
      queue: settingsOf('Amazon SQS'),
      worker: 'instances: 1, waitTime: 2s, concurrency: 10',
      users: 'arrivals: {constant: 1/s}',
      rest: 'faults: [{kill: worker-1, at: 5s, for: 1s}]',
    });
    // 30 s hidden, and 2 s of work.
    expect(run.queues?.jobs.latency.max).toBeCloseTo(32, 1);
  });

  it('for RabbitMQ deliver a poison message again 20 times', () => {
    const { redeliveries, deadLetters } = runQueue({
      queue: `${settingsOf('RabbitMQ quorum queue')}, poison: {at: [2s]}`,
      duration: '10s',
    });
    expect([redeliveries, deadLetters]).toEqual([20, 1]);
  });
});

/**
 * An asynchronous condition variable. Tasks use it to wait for runs that other tasks are executing, and all of them
 * wake together.
 */
export interface ConditionVariable {
  wait(): Promise<void>;
  notifyAll(): void;
}

export function createConditionVariable(): ConditionVariable {
  let waiting: (() => void)[] = [];
  return {
    wait: () => new Promise((resolve) => waiting.push(resolve)),
    notifyAll() {
      const through = waiting;
      waiting = [];
      for (const resolve of through) resolve();
    },
  };
}

/** Lets those through that wait for somebody else's runs, all at once. */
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

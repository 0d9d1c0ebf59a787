/** The program of a client machine: it loads the plug-in, picks out the adapter, and performs attempts for the host. */

/** The global `__client` of the guest. */
export interface ClientHost {
  readonly program: string;
  readonly nodes: string;
  ready(perform: (attempt: number, request: string) => void, abort: (attempt: number) => void): void;
  /** `outcome`: an `PerformOutcome` as JSON. */
  done(attempt: number, outcome: string): void;
}

export type PerformOutcome =
  | { readonly value?: unknown; readonly error?: undefined }
  | { readonly error: string; readonly definite: boolean; readonly leader?: string };

/** Follows the plug-in in its bundle. It must run in the guest, because it waits for the guest's promises. */
export const CLIENT_MAIN = `
const host = globalThis.__client;
const nodes = JSON.parse(host.nodes);
const controllers = new Map();
let adapter;
const registerProgram = (each) => { if (each.name === host.program) adapter = each; };
await entry.default(new Proxy({ registerProgram }, { get: (own, name) => own[name] ?? (() => {}) }));

async function perform(id, request) {
  const { operation, node } = JSON.parse(request);
  const controller = new AbortController();
  let outcome;
  controllers.set(id, controller);
  try {
    outcome = { value: await adapter.perform(operation, { node, nodes, signal: controller.signal }) };
  } catch (error) {
    // A mistake in the adapter, which must not pass for an outage.
    if (error instanceof ReferenceError) throw error;
    const text = [error?.message ?? String(error), error?.cause?.message].filter(Boolean).join(': ');
    outcome = { error: text, definite: error?.definite === true, leader: error?.leader };
  }
  controllers.delete(id);
  host.done(id, JSON.stringify(outcome));
}

host.ready(perform, (id) => controllers.get(id)?.abort());
`;

/** The client libraries of replicated stores by name. Plug-ins add theirs before a scenario is read. */
import { type AlgorithmChoice, builtInsByName, defaultValues } from '../../core/parameters.ts';
import type { Environment, Message } from '../environment.ts';
import { addWithMetrics } from '../metric-registry.ts';
import { overrideEnvironment } from '../override-environment.ts';
import type { PolicyRecorder } from '../request-policy.ts';
import { createClientIdentities } from './client-identity.ts';
import type { ClientLibrary, ClientObserver, ClientPlan, StoreClient } from './client-library.ts';
import { etcdClient } from './etcd-client.ts';
import { sessionClient } from './session-client.ts';

const libraries = builtInsByName<ClientLibrary>([sessionClient, etcdClient]);

export const clientLibraries: ReadonlyMap<string, ClientLibrary> = libraries;

/** Registers `library` under its name. Throws if the name is taken or a required member is missing. */
export const registerClientLibrary = (library: ClientLibrary): void =>
  addWithMetrics(libraries, library, {
    called: 'a client library',
    needs: ['options', 'create(environment, plan, observer, options)'],
  });

/** Creates a client from a library and its options. */
export type ClientFactory = (
  environment: Environment<Message, unknown>,
  plan: ClientPlan,
  observer: ClientObserver,
) => StoreClient;

/** Creates the clients of one store, by default with the session client. RangeError if there is no such library. */
export function clientFactory(choice: AlgorithmChoice | undefined, recorder?: PolicyRecorder): ClientFactory {
  const { name, options } = choice ?? { name: sessionClient.name, options: defaultValues(sessionClient.options) };
  const library = libraries.get(name);
  if (library === undefined) throw new RangeError(`unknown client library: ${name}`);
  const identify = createClientIdentities();
  const record = library.metrics && recorder?.(library);
  return (environment, plan, observer) => {
    const own = identify(environment);
    return library.create(record ? overrideEnvironment(own, { record }) : own, plan, observer, options);
  };
}

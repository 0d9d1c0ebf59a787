/** The client libraries of replicated stores by name. Plug-ins add theirs before a scenario is read. */
import { addToRegistry } from '../../core/add-to-registry.ts';
import { type AlgorithmChoice, builtInsByName, defaultValues } from '../../core/parameters.ts';
import type { Environment, Message } from '../environment.ts';
import { createClientIdentities } from './client-identity.ts';
import type { ClientLibrary, ClientObserver, ClientPlan, StoreClient } from './client-library.ts';
import { etcdClient } from './etcd-client.ts';
import { sessionClient } from './session-client.ts';

const libraries = builtInsByName<ClientLibrary>([sessionClient, etcdClient]);

export const clientLibraries: ReadonlyMap<string, ClientLibrary> = libraries;

/** Registers `library` under its name. Throws if the name is taken or a required member is missing. */
export const registerClientLibrary = (library: ClientLibrary): void =>
  addToRegistry(libraries, library, {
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
export function clientFactory(choice: AlgorithmChoice | undefined): ClientFactory {
  const { name, options } = choice ?? { name: sessionClient.name, options: defaultValues(sessionClient.options) };
  const library = libraries.get(name);
  if (library === undefined) throw new RangeError(`unknown client library: ${name}`);
  const identify = createClientIdentities();
  return (environment, plan, observer) => library.create(identify(environment), plan, observer, options);
}

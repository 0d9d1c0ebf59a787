/** The page on what all parts of a scenario have in common: the same setting in each kind of service, and `none`. */
import { COMMON_KEYS, keyOfKind } from '../../dist/scenario/common-keys.js';
import { writtenKinds } from '../../dist/scenario/service-formats.js';
import { code, page, table } from './markdown.mjs';

function rowOf(kind) {
  const paths = Object.values(COMMON_KEYS).map((name) => keyOfKind(kind, name));
  return [`[${code(kind)}](${kind}.md)`, ...paths.map((path) => (path === undefined ? '–' : code(path)))];
}

export const commonKeysPage = () =>
  page(
    'Common keys',
    ['The same setting can have different names in different kinds of services. See also the [index](index.md).'],
    [
      [
        'Keys by kind of service',
        table(['Kind', ...Object.keys(COMMON_KEYS)], [...writtenKinds().keys()].map(rowOf)),
        'A dash means that the kind has no such key. A dot stands for nesting: `queue.limit` is written `queue: {limit: 10}`.',
        'If you write the name from another kind, or the usual word of Kubernetes, Envoy or k6, `fivenines validate` reports it with ' +
          'the right key and an example. Only the keys of this reference are accepted.',
      ],
      [
        'Turning something off',
        table(
          ['Key', '`none` means', 'Example'],
          [
            ['An optional part', 'The part is left out.', '`healthChecks: none`, `controlPlane: none`'],
            ['A list that is empty by default', 'An empty list.', '`calls: none`, `faults: none`'],
            ['An amount that is zero by default', 'Zero.', '`errors: none`'],
            ['A limit', 'No limit.', '`timeout: none`, `maxConnections: none`, `queue: {limit: none, timeout: none}`'],
            ['A switch', '`false`.', '`preVote: none`'],
          ],
        ),
        'A key that cannot be off refuses `none`, such as the `timeout` of a client. So does `grace` of a maintenance, where it could ' +
          'mean zero or no limit. `retry` and `controlPlane` also take `off`. If the scenario has a service called `none`, ' +
          '`target` and `consumes` name that service.',
      ],
    ],
  );

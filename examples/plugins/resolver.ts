/** A caching resolver. It answers from its cache until the TTL ends, and otherwise asks the services in its `calls` in turn. */
import type { Plugin, ServerRequest, ServiceKindDefinition } from 'fivenines';

export const resolver: ServiceKindDefinition = {
  name: 'resolver',
  summary: 'a caching DNS resolver',
  options: {
    ttl: { type: 'duration', doc: 'how long an answer is cached', default: 30_000_000 },
    names: { type: 'integer', doc: 'the number of different names', default: 1, min: 1 },
  },
  metrics: { hits: { title: 'cache hits', unit: 'per second', better: 'higher' } },
  server({ options, calls, now, meter }) {
    const expiries = new Map<number, number>();
    function ask(request: ServerRequest, name: number, upstream: number): void {
      if (upstream === calls.length) request.fail();
      else
        request.call(upstream, (ok) => {
          if (!ok) return ask(request, name, upstream + 1);
          expiries.set(name, now() + Number(options.ttl));
          request.reply();
        });
    }
    return {
      request(request) {
        const name = request.key % Number(options.names);
        if (now() >= (expiries.get(name) ?? -Infinity)) return ask(request, name, 0);
        meter.add('hits');
        request.reply();
      },
    };
  },
};

export default (({ registerServiceKind }) => registerServiceKind(resolver)) satisfies Plugin;

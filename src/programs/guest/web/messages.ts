/** `Request` and `Response`. */
import { AbortSignal } from '../abort.ts';
import { BodyMixin, CONTENT, exposeFields, FIELDS, readBody } from './body.ts';
import { Headers, type HeadersInit } from './headers.ts';

export interface RequestOptions {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly redirect?: string;
  readonly signal?: AbortSignal | null;
  readonly duplex?: string;
}

/** Apart from `redirect`, these are only stored. */
const REQUEST_DEFAULTS = {
  redirect: 'follow',
  mode: 'cors',
  credentials: 'same-origin',
  cache: 'default',
  integrity: '',
  keepalive: false,
  referrer: 'about:client',
  referrerPolicy: '',
  destination: '',
  duplex: 'half',
  isReloadNavigation: false,
  isHistoryNavigation: false,
};

type RequestFields = typeof REQUEST_DEFAULTS & { url: string; method: string; headers: Headers; signal: AbortSignal };

export class Request extends BodyMixin<RequestFields> {
  constructor(input: unknown, options?: RequestOptions | null) {
    super();
    const init = options ?? {};
    // Through its getters, because it may be a framework's stand-in.
    const base = (input instanceof Request ? input : {}) as Partial<Request & RequestFields>;
    const url = base.url ?? String(input);
    if (!URL.canParse(url)) throw new TypeError(`Failed to parse URL from ${url}`);
    const method = (init.method ?? base.method ?? 'GET').replace(/^(?:delete|get|head|options|post|put)$/i, (known) =>
      known.toUpperCase(),
    );
    const headers = new Headers(init.headers ?? base.headers);
    const signal = (init.signal === undefined ? base.signal : init.signal) ?? new AbortSignal();
    const fields: Record<string, unknown> = { url: new URL(url).href, method, headers, signal };
    for (const [name, usual] of Object.entries(REQUEST_DEFAULTS))
      fields[name] = init[name as 'redirect'] ?? base[name as 'redirect'] ?? usual;
    this[FIELDS] = fields as RequestFields;
    this[CONTENT] = readBody(init.body ?? (CONTENT in base ? base[CONTENT]?.transfer() : base.body), headers);
    if (this[CONTENT] !== null && (method === 'GET' || method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
    if (init.duplex === undefined && Symbol.asyncIterator in Object(init.body))
      throw new TypeError('RequestInit: duplex option is required when sending a body.');
  }

  clone(): Request {
    return new Request(this[FIELDS].url, { ...this[FIELDS], body: this[CONTENT]?.clone() });
  }
}

interface ResponseOptions {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: HeadersInit;
}

type ResponseFields = Required<ResponseOptions> & { headers: Headers; type: string; url: string; redirected: boolean };

export const REDIRECTS = new Set([301, 302, 303, 307, 308]);
export const WITHOUT_BODY = new Set([204, 205, 304]);

export class Response extends BodyMixin<ResponseFields> {
  constructor(body?: unknown, init?: ResponseOptions | null) {
    super();
    const status = Number(init?.status ?? 200);
    if (!(status >= 200 && status <= 599))
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.');
    if (body != null && WITHOUT_BODY.has(status))
      throw new TypeError(`Response constructor: Invalid response status code ${status}`);
    const headers = new Headers(init?.headers);
    this[FIELDS] = { status, statusText: init?.statusText ?? '', headers, type: 'default', url: '', redirected: false };
    this[CONTENT] = readBody(body, headers);
  }

  get ok(): boolean {
    return this[FIELDS].status >= 200 && this[FIELDS].status < 300;
  }

  clone(): Response {
    const copy = new Response(this[CONTENT]?.clone());
    copy[FIELDS] = { ...this[FIELDS], headers: new Headers(this[FIELDS].headers) };
    return copy;
  }

  static json(value: unknown, init?: ResponseOptions): Response {
    const text = JSON.stringify(value);
    if (text === undefined) throw new TypeError('Value is not JSON serializable');
    const response = new Response(Buffer.from(text), init);
    const { headers } = response[FIELDS];
    if (!headers.has('content-type')) headers.set('content-type', 'application/json');
    return response;
  }

  static redirect(url: string, status = 302): Response {
    if (!REDIRECTS.has(status)) throw new RangeError(`Invalid status code ${status}`);
    return new Response(null, { status, headers: { location: new URL(url).href } });
  }

  static error(): Response {
    const response = new Response();
    Object.assign(response[FIELDS], { status: 0, type: 'error' });
    return response;
  }
}

exposeFields(Request, ['url', 'method', 'headers', 'signal', ...Object.keys(REQUEST_DEFAULTS)]);
exposeFields(Response, ['status', 'statusText', 'headers', 'type', 'url', 'redirected']);

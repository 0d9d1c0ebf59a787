/** Finds the hosts that configuration names. Callers only look them up among the known services, and never print them. */

/** An environment variable, or an argument or a file with an empty key. */
export type Setting = readonly [key: string, value: string];

const NAMES_A_HOST = /host|addr|server|endpoint|ur[il]|service|backend|upstream|broker|seed|nodes|target/i;
/** These list callers or the service itself, or hold credentials. */
const IS_NO_CALL =
  /allowed|cors|origin|no_proxy|advertise|public|redirect|service_?name|pass|secret|token|user(name)?$/i;
const WORD = /[a-z0-9_][a-z0-9_.-]*/g;
const AFTER_HOST_KEY = /(host|hostname|server|addr|address)["']?\s*[=: ]\s*["']?$/;

/** In lower case. A bare word counts only where a host is expected: `POSTGRES_USER=postgres` names none. */
export function hostsIn([key, value]: Setting): string[] {
  if (IS_NO_CALL.test(key)) return [];
  const text = value.toLowerCase();
  const isHostList = NAMES_A_HOST.test(key) && !text.includes('/');
  const hosts: string[] = [];
  for (const { 0: word, index } of text.matchAll(WORD)) {
    const before = text.slice(Math.max(0, index - 20), index);
    const after = text.slice(index + word.length, index + word.length + 200);
    if (/^(:[^\s/@,]*)?@/.test(after) || after.startsWith('://')) continue;
    const isHost =
      /(\/\/|@)$/.test(before) || /^:(\d|\$)/.test(after) || word.includes('.svc') || AFTER_HOST_KEY.test(before);
    if (isHost || isHostList) hosts.push(word.replace(/\.$/, ''));
  }
  return hosts;
}

/** A name with a top-level domain, as opposed to a port, an address or a stray word. */
export const isDomainName = (host: string): boolean => /[a-z]\.[a-z]{2,}$/.test(host.slice(-100));

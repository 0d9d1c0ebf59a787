// The Go package in this folder needs github.com/hashicorp/raft on the GOPATH; validate.mjs uses Debian's package.
export default ({ registerProgram }) =>
  registerProgram({
    name: 'hashicorp-raft',
    entry: '.',
    options: {
      bug: {
        type: { oneOf: ['none', 'stale-read', 'long-lease', 'missing-sync'] },
        default: 'none',
        doc: 'a node reads its own state while it leads, or for 3 s after each of its commits; or it does not sync log entries',
      },
    },
    start: ({ nodes, options }) => ({ args: ['-peers', nodes.join(), '-bug', options.bug] }),
    async perform({ f, key, value }, { node, signal }) {
      const request = f === 'read' ? { signal } : { signal, method: 'PUT', body: JSON.stringify(value) };
      const response = await fetch(`http://${node}:8080/${key}`, request).catch((error) => {
        throw Object.assign(error, { definite: error.cause?.syscall === 'connect' });
      });
      const text = await response.text();
      if (!response.ok)
        throw Object.assign(new Error(`status ${response.status}`), { definite: response.status === 421 });
      return text === '' ? null : JSON.parse(text);
    },
    observe(line) {
      const [, role] = /entering (\w+) state/i.exec(line) ?? [];
      return role && { role: role.toLowerCase() };
    },
  });

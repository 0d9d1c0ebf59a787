async function perform({ f, key, value }, { node, signal }) {
  const request = f === 'read' ? { signal } : { signal, method: 'POST', body: value };
  const response = await fetch(`http://${node}/${key}`, request);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export default ({ registerProgram }) => {
  const shared = { operations: ['read', 'append'], perform };
  const start = ({ options }) => ({ env: { IDEMPOTENT: options.idempotent } });
  registerProgram({ ...shared, name: 'app', entry: './app.mjs', options: { idempotent: false }, start });
  registerProgram({ ...shared, name: 'store', entry: './store.mjs' });
};

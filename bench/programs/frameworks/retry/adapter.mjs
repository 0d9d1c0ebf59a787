async function perform({ f, key, value }, { node, signal }) {
  const request = f === 'read' ? { signal } : { signal, method: 'POST', body: JSON.stringify(value) };
  const response = await fetch(`http://${node}/${key}`, request);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export default ({ registerProgram }) => {
  const options = { idempotent: { type: 'boolean', default: false, doc: 'whether a retry keeps the idempotency key' } };
  const start = ({ options }) => ({ env: { IDEMPOTENT: options.idempotent } });
  registerProgram({ perform, name: 'app', entry: './app.mjs', options, start });
  registerProgram({ perform, name: 'store', entry: './store.mjs' });
};

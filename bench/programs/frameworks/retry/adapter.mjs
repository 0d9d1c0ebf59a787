async function perform({ f, key, value }, { node, signal }) {
  const request = f === 'read' ? { signal } : { signal, method: 'POST', body: JSON.stringify(value) };
  const response = await fetch(`http://${node}/${key}`, request);
  if (!response.ok) throw new Error(await response.text());
  const sum = await response.json();
  return f === 'read' ? sum : undefined;
}

const translate = ({ f }) => (f === 'read' ? { f } : { f: 'add', value: 1 });

export default ({ registerProgram }) => {
  const options = { idempotent: { type: 'boolean', default: false, doc: 'whether a retry keeps the idempotency key' } };
  const start = ({ options }) => ({ env: { IDEMPOTENT: options.idempotent } });
  registerProgram({ perform, translate, model: 'counter', name: 'app', entry: './app.mjs', options, start });
  registerProgram({ perform, translate, model: 'counter', name: 'store', entry: './store.mjs' });
};

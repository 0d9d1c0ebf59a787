export default function create(env) {
  const state = { total: 0 };
  return {
    state,
    async request(_, call) {
      await env.persist('add');
      env.reply(call, ++state.total);
    },
  };
}

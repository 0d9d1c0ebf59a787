/** The programs of the subjects. `slow-logger` takes `ANSWER_MS` of `../subjects.ts`. */
export default ({ registerProgram }) => {
  for (const [name, waitMs] of Object.entries({ logger: 0, 'slow-logger': 400 })) {
    registerProgram({
      name,
      entry: './server.mjs',
      model: false,
      perform: async ({ f, key }, { node }) => (await fetch(`http://${node}/${waitMs}/${f}/${key}`)).json(),
    });
  }
};

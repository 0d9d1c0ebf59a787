// Runs the program that ENTRY names, and writes what it prints to the real file OUTPUT.
import { writeFileSync } from 'node:fs';

export default ({ registerProgram }) =>
  registerProgram({
    name: 'framework',
    entry: process.env.ENTRY,
    model: false,
    perform: async () => null,
    check: ({ output }) => writeFileSync(process.env.OUTPUT, output.map(({ text }) => `${text}\n`).join('')),
  });

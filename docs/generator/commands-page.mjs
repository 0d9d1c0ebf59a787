/** The reference page of the command line, from the declarations that `--help` prints. */

import { loadCommands } from '../../dist/cli/load-commands.js';
import { EXIT_MEANINGS } from '../../dist/host/commands/parts/exit.js';
import { explainTerms } from './explain-terms.mjs';
import { choicesLast, code, detailSections, fence, page, sentence, table, text } from './markdown.mjs';

/** Runs a command's builder on a stand-in for yargs that records what is declared. */
function declarationsOf({ command, describe, builder }) {
  const declared = { usage: command, describe, positionals: {}, options: {}, examples: [], notes: [] };
  const recorders = {
    positional: (name, positional) => Object.assign(declared.positionals, { [name]: positional }),
    option: (name, option) => Object.assign(declared.options, { [name]: option }),
    options: (options) => Object.assign(declared.options, options),
    example: (line, purpose) => declared.examples.push({ line: line.replace('$0', 'fivenines'), purpose }),
    epilogue: (note) => declared.notes.push(note),
  };
  const yargs = new Proxy(recorders, {
    get:
      (_, method) =>
      (...args) => {
        recorders[method]?.(...args);
        return yargs;
      },
  });
  builder(yargs);
  return declared;
}

export const describeCommands = async () => (await loadCommands([])).map(declarationsOf);

/** Help texts end with a default in brackets where yargs cannot know it. */
function row(name, { describe = '', default: value }) {
  const [, description = describe, stated] = /^(.*) \[([^[\]]*)\]$/s.exec(describe) ?? [];
  const declared = typeof value === 'boolean' ? (value ? 'on' : 'off') : String(value ?? '');
  return [code(name), text(choicesLast(description)), text(stated ?? declared)];
}

const flagOf = (name, option) => `--${name}${option.boolean || option.type === 'boolean' ? '' : ' VALUE'}`;

function section({ usage, describe, positionals, options, examples, notes }) {
  const rows = [
    ...Object.entries(positionals).map(([name, positional]) => row(name, positional)),
    ...Object.entries(options)
      .filter(([, option]) => !option.hidden)
      .map(([name, option]) => row(flagOf(name, option), option)),
  ];
  return [
    usage.split(' ')[0],
    `${code(`fivenines ${usage}`)}: ${sentence(describe)}`,
    table(['Argument', 'Description', 'Default'], rows),
    // Indented lines are a table in the help text.
    ...notes.map((note) => (note.includes('\n  ') ? fence('text', note) : text(note))),
    examples.length > 0 && fence('sh', examples.map(({ line, purpose }) => `# ${purpose}\n${line}`).join('\n\n')),
  ];
}

export async function commandsPage() {
  const introduction =
    'This page lists every command and option; `fivenines COMMAND --help` prints the same. If fivenines is installed in a ' +
    'project, start it with `npx fivenines`. The prefix `--no-` turns a switch off, as in `--no-report`.';
  const exitCodes = Object.entries(EXIT_MEANINGS).map(([exitCode, meaning]) => [exitCode, text(meaning)]);
  return page(
    'Command line',
    [introduction],
    [
      ...(await describeCommands()).map(section),
      ['Exit codes', table(['Code', 'Meaning'], exitCodes)],
      ...detailSections('commands'),
    ].map(explainTerms('commands')),
  );
}

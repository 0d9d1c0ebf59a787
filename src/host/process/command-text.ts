/** Commands that are printed for the user to paste into a shell. */

const posixWord = (word: string): string =>
  /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** PowerShell reads a comma as a list and `@` as splatting, and splits `-test.v` at the dot. */
const PLAIN_ON_WINDOWS = /^(?!-\w+[.:])[\w./\\:=+-]+$/;
/** Within double quotes, PowerShell reads variables, backticks and typographic quotes, and a program started by cmd.exe reads `\"`. */
const DIFFERS_BETWEEN_SHELLS = /\$[\p{L}\p{N}_{(?^$:]|[`“”„]|\\"/u;

/** A process cannot tell PowerShell from cmd.exe behind npx. Double quotes serve both; where they cannot, the word is for PowerShell. */
function windowsWord(word: string): string {
  if (PLAIN_ON_WINDOWS.test(word)) return word;
  if (DIFFERS_BETWEEN_SHELLS.test(word)) return `'${word.replace(/['‘’‚‛]/g, '$&$&')}'`;
  // A single backslash at the end of a folder's path would escape the closing quote.
  return `"${word.replace(/"|\\+$/g, '$&$&')}"`;
}

/** Quotes one argument for the platform's shell. Git Bash, which sets `MSYSTEM`, is a POSIX shell on Windows. */
export const shellWord = (word: string): string =>
  process.platform === 'win32' && !process.env.MSYSTEM ? windowsWord(word) : posixWord(word);

/** A call of fivenines as the user would type it. `words`: the arguments after the name of the program. */
export const commandText = (words: readonly string[]): string => ['npx fivenines', ...words.map(shellWord)].join(' ');

/** What replays a scenario. `plugins`: the modules that bring what it names. */
export const replayCommand = (file: string, plugins: readonly string[]): string =>
  commandText(['run', asPath(file), ...plugins.flatMap((plugin) => ['--plugin', asPath(plugin)])]);

/** Adds options to the words of a call: at its end, or before the `-args` of `go test`. */
export function wordsWith(words: readonly string[], options: readonly string[]): string[] {
  const end = words.findIndex((word) => /^--?args$/.test(word));
  return end < 0 ? [...words, ...options] : [...words.slice(0, end), ...options, ...words.slice(end)];
}

/** A path that begins with a dash would be read as an option. */
export const asPath = (path: string): string => (path.startsWith('-') ? `./${path}` : path);

/** The words of a call but for some options. `options`: their names, and whether a value follows them. */
export function wordsWithout(words: readonly string[], options: Readonly<Record<string, boolean>>): string[] {
  const rest: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const [, name = '', value] = /^--([a-z-]+)(=.*)?$/s.exec(words[i]) ?? [];
    if (!Object.hasOwn(options, name)) rest.push(words[i]);
    else if (value === undefined && (options[name] || /^(true|false)$/.test(words[i + 1]))) i++;
  }
  return rest;
}

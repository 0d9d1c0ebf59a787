export const shellWord = (word: string): string =>
  /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

/** A call of fivenines as one would type it, in a shell of POSIX. `words`: behind the name of the program. */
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

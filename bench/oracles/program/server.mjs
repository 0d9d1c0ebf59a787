/** Syncs a record for each request, and answers with its log after as many milliseconds as the path says. */
import { appendFileSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const log = openSync('log', 'a');
fsyncSync(openSync('.', 'r'));

createServer(({ url }, response) => {
  appendFileSync(log, 'x'.padEnd(100));
  fsyncSync(log);
  setTimeout(
    () => response.end(JSON.stringify(readFileSync('log', 'latin1').replaceAll(' ', ''))),
    Number(url.split('/')[1]),
  );
}).listen(80);

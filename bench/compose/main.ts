/** `npm run validate -- compose [--count 300] [--from 1] [--print]`. Exit code 1 if a project is read differently than by Compose. */
import { parseArgs } from 'node:util';
import { compareProject, findCompose } from './compare-project.ts';
import { projectNumber } from './generate-project.ts';

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '300' },
    from: { type: 'string', default: '1' },
    print: { type: 'boolean', default: false },
  },
});
const [count, first] = [Number(values.count), Number(values.from)];
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(first)) {
  console.error('--count and --from need whole numbers, such as --count 300 --from 1');
  process.exit(2);
}
const compose = findCompose();
if (compose === undefined) {
  console.log('SKIPPED: Docker Compose 5 is not on the path. conda-forge has it as docker-compose.');
  process.exit(0);
}

const counts = { same: 0, different: 0, invalid: 0 };
for (let number = first; number < first + count; number++) {
  const project = projectNumber(number);
  const result = compareProject(project, compose.command);
  counts[result.verdict]++;
  if (values.print) for (const [path, text] of Object.entries(project)) console.log(`--- ${path}\n${text.trimEnd()}`);
  if (result.verdict === 'different') for (const line of result.differences) console.log(`project ${number}: ${line}`);
  if (result.verdict === 'invalid' && values.print) console.log(`project ${number} is invalid: ${result.reason}`);
}
console.log(
  `Compose ${compose.version}: ${counts.same} projects are read alike, ${counts.different} differently. Compose refuses ${counts.invalid}.`,
);
process.exitCode = counts.different > 0 || counts.same === 0 ? 1 : 0;

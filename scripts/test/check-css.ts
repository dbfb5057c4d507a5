/** `node scripts/test/check-css.ts [FOLDER]`: checks every style of a build against the supported browsers. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extractStyles, findUnsupportedCss } from './css-support.ts';

const [folder = 'dist'] = process.argv.slice(2);
const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.(css|html|svg)$/.test(name))
  .map((name) => join(folder, name));
if (paths.length === 0) throw new Error(`${folder} has no styles. Run “npm run build” first.`);

const problems = paths.flatMap((path) => {
  const text = readFileSync(path, 'utf8');
  return findUnsupportedCss(path.endsWith('.css') ? text : extractStyles(text), path);
});
if (problems.length > 0) {
  console.error(problems.join('\n'));
  console.error('Add an “@supports not” fallback, or an exception in scripts/test/css-support.ts.');
  process.exitCode = 1;
} else console.log(`Found no unsupported CSS in ${paths.length} files.`);

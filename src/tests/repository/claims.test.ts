import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/**
 * False claims about Aurora that appear in popular articles. The UI may state them only in order to
 * correct them.
 */
const FALSE_CLAIMS: readonly RegExp[] = [
  /no replication lag/i,
  /zero replication lag/i,
  /broadcasts? (?:it |them |the log |redo )?to all (?:storage )?nodes/i,
  /does(?: not|n['’]t) use (?:a )?(?:wal|write-ahead)/i,
  /without (?:a )?(?:wal|write-ahead log)/i,
  /shared buffer cache|buffer cache is shared/i,
  /three acknowledge?ments (?:make|are enough)/i,
];

/** Returns the paths of the source files that may contain user-visible text. */
const sources = (): readonly string[] =>
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path) && !/\.(?:test|testkit)\.tsx?$/.test(path))
    // Skip the lessons, whose correction cards quote the claims that they correct.
    .filter((path) => !/^lessons[\\/](?!questions)/.test(path))
    .map((path) => join('src', path));

it('no UI text repeats a popular claim that the papers contradict', () => {
  const files = sources();
  expect(files.length).toBeGreaterThan(400);
  const found = files.flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    return FALSE_CLAIMS.filter((claim) => claim.test(text)).map((claim) => `${path}: ${claim}`);
  });
  expect(found).toEqual([]);
});

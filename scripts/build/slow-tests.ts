import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The files named in a folder's slow-tests.txt, as paths from the repository root. */
export const listSlowTests = (folder: 'src' | 'e2e'): string[] =>
  readFileSync(new URL(`../../${folder}/slow-tests.txt`, import.meta.url), 'utf8')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => posix.join(folder, line));

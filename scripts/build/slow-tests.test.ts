import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listSlowTests } from './slow-tests.ts';

const testFilesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(test|spec)\.tsx?$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);

describe('the lists of slow tests', () => {
  it.each(['src', 'e2e'] as const)('name only test files that exist in %s', (folder) => {
    const existing = [...testFilesIn(folder), ...testFilesIn('scripts')];
    expect(listSlowTests(folder).filter((path) => !existing.includes(path))).toEqual([]);
  });

  it('include every Firefox and WebKit test, since `npm test` runs only Chromium', () => {
    const listed = listSlowTests('e2e');
    expect(testFilesIn('e2e/browsers').filter((path) => !listed.includes(path))).toEqual([]);
  });
});

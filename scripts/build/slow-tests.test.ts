import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { HASH_TESTS } from '../test/v8-flags.ts';
import { listSlowTests } from './slow-tests.ts';

const testFilesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(test|spec)\.tsx?$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);

/** `npm test` runs these whatever they take. If one grows, move its longer cases to a slow file. */
const CORE_TESTS = {
  'the quorum rule': 'src/sim/aurora/volume/quorum.test.ts',
  recovery: 'src/sim/aurora/integration/recovery.test.ts',
  'compiled against interpreted XState': 'src/sim/aurora/integration/drivers.test.ts',
  'the hashes of older engines': 'src/scenario/links/engines/older-engines-sample.test.ts',
  'the story': 'src/web/questions/story/story.test.ts',
  '“Without it”': 'src/analysis/account/without/compare-accounts.test.ts',
};

describe('the lists of slow tests', () => {
  it.each(['src', 'e2e'] as const)('name only test files that exist in %s', (folder) => {
    const existing = [...testFilesIn(folder), ...testFilesIn('scripts')];
    expect(listSlowTests(folder).filter((path) => !existing.includes(path))).toEqual([]);
  });

  it.each(['src', 'e2e'] as const)('name no file twice in %s', (folder) => {
    const listed = listSlowTests(folder);
    expect(listed.filter((path, index) => listed.indexOf(path) < index)).toEqual([]);
  });

  it.each(Object.entries(CORE_TESTS))('leave %s to `npm test`', (_, path) => {
    expect(existsSync(path)).toBe(true);
    expect(listSlowTests('src')).not.toContain(path);
  });

  it('include every Firefox and WebKit test, since `npm test` runs only Chromium', () => {
    const listed = listSlowTests('e2e');
    expect(testFilesIn('e2e/browsers').filter((path) => !listed.includes(path))).toEqual([]);
  });
});

it('lists only hash tests that exist', () => {
  expect(HASH_TESTS.filter((path) => !existsSync(path))).toEqual([]);
});

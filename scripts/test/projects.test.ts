import { existsSync, readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { HASH_TESTS } from './v8-flags.ts';

/** `npm test` runs these whatever they take. If one grows, move its longer cases to a slow file. */
const CORE_TESTS = {
  'the quorum rule': 'src/sim/aurora/volume/quorum.test.ts',
  recovery: 'src/sim/aurora/integration/recovery.test.ts',
  'compiled against interpreted XState': 'src/sim/aurora/integration/drivers.test.ts',
  'the hashes of older engines': 'src/scenario/links/engines/older-engines-sample.test.ts',
  'the story': 'src/web/questions/story/story.test.ts',
  '“Without it”': 'src/analysis/account/without/compare-accounts.test.ts',
};

it.each(Object.entries(CORE_TESTS))('leaves %s to `npm test`', (_, path) => {
  expect(existsSync(path)).toBe(true);
  expect(path).not.toContain('.slow.');
});

it('calls every Firefox and WebKit test slow, since `npm test` runs only Chromium', () => {
  expect(readdirSync('e2e/browsers').filter((name) => /(?<!slow)\.spec/.test(name))).toEqual([]);
});

it('lists only hash tests that exist', () => {
  expect(HASH_TESTS.filter((path) => !existsSync(path))).toEqual([]);
});

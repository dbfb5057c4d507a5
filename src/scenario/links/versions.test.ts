import { expect, it } from 'vitest';
import { checkFormatVersion } from './versions.ts';

it('asks the user to reload for a newer format version', () => {
  expect(checkFormatVersion('file', 3)).toMatchObject({
    problem: expect.stringMatching(
      /newer version of Redoscope \(format v3; this version reads v1\)\. Reload/,
    ),
  });
});

it.each([0, -1, 1.5, Number.NaN])('rejects %s as a version number', (version) => {
  expect(checkFormatVersion('link', version).ok).toBe(false);
});

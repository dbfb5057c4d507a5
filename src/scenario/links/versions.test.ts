import { expect, it } from 'vitest';
import { defineFormat, FILE_FORMAT, LINK_FORMAT, upgradeToCurrentVersion } from './versions.ts';

const FORMAT_V3 = defineFormat({
  label: 'link',
  version: 3,
  upgrades: [(value) => `${value} to 2`, (value) => `${value} to 3`],
});

it('upgrades an old version one step at a time', () => {
  expect(upgradeToCurrentVersion(FORMAT_V3, 1, 'from 1')).toEqual({
    ok: true,
    value: 'from 1 to 2 to 3',
  });
  expect(upgradeToCurrentVersion(FORMAT_V3, 2, 'from 2')).toEqual({
    ok: true,
    value: 'from 2 to 3',
  });
  expect(upgradeToCurrentVersion(FORMAT_V3, 3, 'is 3')).toEqual({ ok: true, value: 'is 3' });
});

it('throws when a format is defined with a missing upgrade', () => {
  expect(() => defineFormat({ label: 'link', version: 2, upgrades: [] })).toThrow(/upgrader/);
});

it('asks the user to reload for a newer format version', () => {
  for (const format of [LINK_FORMAT, FILE_FORMAT]) {
    expect(upgradeToCurrentVersion(format, 3, null)).toMatchObject({
      problem: expect.stringMatching(
        /newer version of Redoscope \(format v3; this version reads v1\)\. Reload/,
      ),
    });
  }
});

it.each([0, -1, 1.5, Number.NaN])('rejects %s as a version number', (version) => {
  expect(upgradeToCurrentVersion(LINK_FORMAT, version, null).ok).toBe(false);
});

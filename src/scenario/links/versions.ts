import { assert } from '../../sim/engine/assert.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/** Makes the next version's value out of one version's. Kept for ever: old links stay good. */
type Upgrade = (value: unknown) => unknown;

/** A format with a version number, and how its earlier versions are read. */
export interface VersionedFormat {
  /** What to call it in a sentence: "link", "file". */
  readonly label: string;
  readonly version: number;
  /** `upgrades[i]` makes version i + 2 out of version i + 1. */
  readonly upgrades: readonly Upgrade[];
}

/** Declares a format; a version without an upgrader is found when the program loads. */
export function defineFormat(format: VersionedFormat): VersionedFormat {
  const { label, version, upgrades } = format;
  assert(upgrades.length === version - 1, `every version of a ${label} needs an upgrader`);
  return format;
}

export const LINK_FORMAT = defineFormat({ label: 'link', version: 1, upgrades: [] });
export const FILE_FORMAT = defineFormat({ label: 'file', version: 1, upgrades: [] });

/** A value of some version as one of the present version. */
export function upgradeToCurrentVersion(
  format: VersionedFormat,
  version: number,
  value: unknown,
): Result<unknown> {
  const { label, version: currentVersion, upgrades } = format;
  if (!Number.isInteger(version) || version < 1) {
    return err(`This ${label} has no valid version number. It may be damaged.`);
  }
  if (version > currentVersion) {
    const message = `This ${label} was made by a newer version of Redoscope (format v${version}; this version reads v${currentVersion}).`;
    return err(`${message} Reload the page to update, then open it again.`);
  }
  return ok(upgrades.slice(version - 1).reduce((old, upgrade) => upgrade(old), value));
}

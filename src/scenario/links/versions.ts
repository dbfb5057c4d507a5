import { assert } from '../../sim/engine/assert.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/**
 * Converts a value from one format version to the next. Upgrades are never removed, so that old
 * links keep working.
 */
type Upgrade = (value: unknown) => unknown;

/** A versioned serialization format, with the upgrades needed to read its earlier versions. */
export interface VersionedFormat {
  /** The format's name in error messages, such as "link" or "file". */
  readonly label: string;
  readonly version: number;
  /** `upgrades[i]` converts version i + 1 to version i + 2. */
  readonly upgrades: readonly Upgrade[];
}

/**
 * Defines a format. Asserts that every earlier version has an upgrade, so a missing one fails at
 * module load.
 */
export function defineFormat(format: VersionedFormat): VersionedFormat {
  const { label, version, upgrades } = format;
  assert(upgrades.length === version - 1, `every version of a ${label} needs an upgrader`);
  return format;
}

export const LINK_FORMAT = defineFormat({ label: 'link', version: 1, upgrades: [] });
export const FILE_FORMAT = defineFormat({ label: 'file', version: 1, upgrades: [] });

/**
 * Upgrades a value from `version` to the format's current version. Returns an error if `version` is
 * invalid or too new.
 */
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

import { assert } from '../../sim/engine/assert.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/** Makes the next version's value out of one version's. Kept for ever: old links stay good. */
type Upgrade = (value: unknown) => unknown;

/** A format with a version number, and how its earlier versions are read. */
export interface Format {
  /** What to call it in a sentence: "link", "file". */
  readonly called: string;
  readonly version: number;
  /** `upgrades[i]` makes version i + 2 out of version i + 1. */
  readonly upgrades: readonly Upgrade[];
}

/** Declares a format; a version without an upgrader is found when the program loads. */
export function formatOf(format: Format): Format {
  const { called, version, upgrades } = format;
  assert(upgrades.length === version - 1, `every version of a ${called} needs an upgrader`);
  return format;
}

export const LINK = formatOf({ called: 'link', version: 1, upgrades: [] });
export const FILE = formatOf({ called: 'file', version: 1, upgrades: [] });

/** A value of some version as one of the present version. */
export function upgraded(format: Format, version: number, value: unknown): Result<unknown> {
  const { called, version: present, upgrades } = format;
  if (!Number.isInteger(version) || version < 1) {
    return err(`This ${called} has no valid version number. It may be damaged.`);
  }
  if (version > present) {
    const what = `This ${called} was made by a newer version of Redoscope (format v${version}; this version reads v${present}).`;
    return err(`${what} Reload the page to update, then open it again.`);
  }
  return ok(upgrades.slice(version - 1).reduce((old, upgrade) => upgrade(old), value));
}

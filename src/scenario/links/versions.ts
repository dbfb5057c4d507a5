import { err, ok, type Result } from '../../sim/engine/result.ts';

export const FORMAT_VERSION = 1;

/** Returns an error if this release cannot read that version of a format. */
export function checkFormatVersion(label: 'link' | 'file' | 'tour', version: number): Result<null> {
  if (!Number.isInteger(version) || version < 1) {
    return err(`This ${label} has no valid version number. It may be damaged.`);
  }
  if (version > FORMAT_VERSION) {
    const message = `This ${label} was made by a newer version of Redoscope (format v${version}; this version reads v${FORMAT_VERSION}).`;
    return err(`${message} Reload the page to update, then open it again.`);
  }
  return ok(null);
}

import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import type { Run } from '../run.ts';
import { needsEngineNotice, OLDER_ENGINE_NOTICE } from './engine-notice.ts';
import { newerEngineWarning } from './link.ts';

export const OLDER_ENGINE_REMARK = `${OLDER_ENGINE_NOTICE} Replay with the current engine: set its engine to ${ENGINE_VERSION}, or pass --engine ${ENGINE_VERSION} to "redoscope run".`;

/** Returns the warnings for a loaded run: the adjusted values, and a notice about its engine. */
export const collectLoadWarnings = (
  run: Run,
  adjusted: readonly string[],
  madeWith: number,
): readonly string[] =>
  adjusted.concat(
    newerEngineWarning(madeWith) ?? [],
    needsEngineNotice(run) ? OLDER_ENGINE_REMARK : [],
  );

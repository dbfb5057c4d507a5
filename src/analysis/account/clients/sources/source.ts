import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import type { SessionId } from '../../../../sim/database/ids.ts';
import type { Micros } from '../../../../sim/engine/time.ts';
import type { Commit } from '../experience.ts';
import type { RequestLog } from '../request-log.ts';

/** Returns a commit whose wait began no later than `beganUs`. */
export const begunBy = (commit: Commit, beganUs: Micros): Commit =>
  beganUs < commit.beganUs ? { ...commit, beganUs } : commit;

/** What a source of requests needs to log an event. It returns its next state, which is immutable. */
export interface SourceContext {
  readonly event: AuroraEvent;
  readonly log: RequestLog;
  /** The sessions that wait for a row lock. */
  readonly locked: ReadonlySet<SessionId>;
  /** Set if the event delivers the confirmation of a commit. */
  readonly commit: Commit | undefined;
}

import type { Lsn } from '../../database/ids.ts';
import type { Session } from '../../database/session.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';

/**
 * The sessions that are preserved while the engine restarts for a patch, and the queries they send
 * in the meantime. This state does not survive a crash.
 */
export interface SpooledSessions {
  readonly phase: 'restarting';
  readonly sinceUs: Micros;
  readonly sessions: readonly Session[];
  readonly held: readonly QueryMessage[];
}

/** The current phase of a writer's patch, and the time at which that phase began. */
export type WriterPatchState =
  | { readonly phase: 'waiting' | 'given up'; readonly sinceUs: Micros }
  | SpooledSessions
  | {
      readonly phase: 'done';
      readonly sinceUs: Micros;
      readonly preservedSessions: number;
      readonly nextLsn: Lsn;
    };

/** A writer patch that is in progress or has just ended. */
export interface PatchView {
  readonly phase: 'waiting' | 'given up' | 'restarting' | 'done';
  /**
   * Before the restart, the number of sessions with an open transaction. From the restart on, the
   * number of preserved sessions.
   */
  readonly sessions: number;
  /** The number of statements waiting for the engine to restart. */
  readonly held: number;
}

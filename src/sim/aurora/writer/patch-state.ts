import type { Lsn } from '../../database/ids.ts';
import type { Session } from '../../database/session.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';

/** What outlives the engine while it is patched, but no crash: sessions, and what they ask meanwhile. */
export interface SpooledSessions {
  readonly phase: 'restarting';
  readonly sinceUs: Micros;
  readonly sessions: readonly Session[];
  readonly held: readonly QueryMessage[];
}

/** How far a writer's patch has come, and since when it is there. */
export type WriterPatchState =
  | { readonly phase: 'waiting' | 'given up'; readonly sinceUs: Micros }
  | SpooledSessions
  | {
      readonly phase: 'done';
      readonly sinceUs: Micros;
      readonly preservedSessions: number;
      readonly nextLsn: Lsn;
    };

/** A writer's patch that is under way, or has just ended. */
export interface PatchView {
  readonly phase: 'waiting' | 'given up' | 'restarting' | 'done';
  /** Before the restart those with an open transaction; from then on those that are kept. */
  readonly sessions: number;
  /** Statements that wait for the new engine. */
  readonly held: number;
}

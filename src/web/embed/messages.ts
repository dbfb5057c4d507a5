import type { EntityRef } from '../../app/store/app-store.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { Position } from '../../sim/engine/time.ts';

/**
 * The version of the message protocol between an embed and its parent page, documented in
 * docs/embedding.md. Additions may keep this version, but any change to existing messages requires
 * a new one.
 */

export const EMBED_PROTOCOL_VERSION = 1;

/** The events that an embed sends to its parent page, by message type. */
export interface EmbedEvents {
  /** The embed is ready for requests. `problems` lists any errors in the embed URL. */
  readonly ready: { readonly problems: readonly string[] };
  readonly at: Position & { readonly playing: boolean };
  /** The caption, and the stages that the latest write and the latest page read have reached. */
  readonly step: Readonly<{ says: string; write: string | null; page: string | null }>;
  /** An act was applied to the cluster, or undone. */
  readonly act: Intervention & { readonly says: string; readonly undone: boolean };
  readonly select: EntityRef;
  /**
   * A navigation key that the embed did not handle, forwarded so that the parent page can change
   * slides, for example.
   */
  readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'keyCode' | 'shiftKey'>;
}

/** The response to a request: a status message in `says`, or an error message in `problem`. */
export interface EmbedResponse {
  readonly says?: string;
  readonly problem?: string;
}

/** The requests that the parent page can send, with their arguments. */
export interface EmbedRequests {
  readonly seek: { readonly at: unknown };
  readonly play: { readonly rateUs?: unknown };
  readonly pause: object;
  readonly intervene: { readonly act: unknown; readonly at?: unknown };
  /**
   * Resends the `ready` event and the current state, for a parent page that started listening late.
   */
  readonly ready: object;
}

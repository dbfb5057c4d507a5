import type { EntityRef } from '../../app/store/app-store.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';

/**
 * What an embedded run and the page around it say to each other: docs/embedding.md lists it. Whoever adds to it
 * leaves what is there as it is; anything else is another version.
 */

export const EMBED_PROTOCOL_VERSION = 1;

/** Where the run stands. */
interface PositionEvent {
  readonly timeUs: number;
  readonly n: number;
  readonly playing: boolean;
}

/** What is told of the run, and how far the newest write and the newest page that was asked for have come. */
interface StepEvent {
  readonly says: string;
  readonly write: string | null;
  readonly page: string | null;
}

/** Something was done to the cluster, or taken back. */
interface ActEvent extends Intervention {
  readonly says: string;
  readonly undone: boolean;
}

/** What the run tells. */
export interface EmbedEvents {
  /** The run can be asked for something; `problems`: what of its address could not be taken as it was. */
  readonly ready: { readonly problems: readonly string[] };
  readonly at: PositionEvent;
  readonly step: StepEvent;
  readonly act: ActEvent;
  readonly select: EntityRef;
  /** A key that turns pages, and that the run has no use for. */
  readonly key: Pick<KeyboardEvent, 'key' | 'code' | 'keyCode' | 'shiftKey'>;
}

/** What came of a command: a sentence, or why nothing was done. */
export interface EmbedResponse {
  readonly says?: string;
  readonly problem?: string;
}

/** What the page around it may ask for, with what each takes. */
export interface EmbedRequests {
  readonly seek: { readonly at: unknown };
  readonly play: { readonly rateUs?: unknown };
  readonly pause: object;
  readonly intervene: { readonly act: unknown; readonly at?: unknown };
  /** For a page that began to listen too late: has it told again. */
  readonly ready: object;
}

import type { ViewTab } from '../../../app/store/views.ts';
import type { Scene } from '../../../graphics/scene/drawing/display.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Size } from './use-element-size.ts';

/** How a picture is wanted. */
export interface PictureWish {
  readonly theme: Theme;
  /** In CSS pixels; null for as much as it has on the screen, seen as it is seen there. */
  readonly size: Size | null;
}

/**
 * Makes the picture on screen once more; null while there is nothing to draw. Only the view can: its picture depends on
 * its own state, such as how far it is scrolled, and a copied canvas has no vectors and no other theme.
 */
export type PictureMaker = (how: PictureWish) => Scene | null;

/** What a view offers of itself. */
export interface ViewOffer {
  readonly view: ViewTab;
  readonly snapshot: PictureMaker;
  /** Whether the picture is of the present moment, and not on its way there. */
  isReady(): boolean;
  /** What it says of itself and which marks of the legend it has, where that is not as the view has it. */
  readonly overrides?: { caption(): string; readonly marks: readonly string[] };
}

/** Rows of one kind, with what a reader far from the page has to know about them. */
export interface OfferedRows {
  /** `head` is the CSV heading and `key` the JSON key. Scripts read both, so neither may be reworded. */
  readonly columns: readonly { readonly key: string; readonly head: string }[];
  readonly rows: readonly (readonly (string | number | null)[])[];
  /** What they cover, in a sentence. */
  readonly range: string;
  /** The run that they are of, where that may be another than the present one. */
  readonly run?: Run;
}

/** What the laboratory was asked and has found out, to stand below its picture. */
export interface LabFinding {
  readonly summary: string;
  readonly note: string;
}

/** The view on screen, for whoever wants its picture elsewhere: one is shown at a time. */
export class Showing {
  #offer: ViewOffer | null = null;
  /** The laboratory's answer on screen as data; null while there is none. */
  answer: (() => OfferedRows | null) | null = null;
  /** Question and answer in words, and what the answer rests on. */
  verdict: (() => LabFinding) | null = null;

  /** Takes over from the view before. Returns what takes it away again. */
  show(offer: ViewOffer): () => void {
    this.#offer = offer;
    return () => {
      if (this.#offer === offer) this.#offer = null;
    };
  }

  /** Whether this view is on screen. */
  offers(view: ViewTab): boolean {
    return this.#offer?.view === view;
  }

  /** Whether it is, and its picture is of the present moment. */
  isReady(view: ViewTab): boolean {
    return this.offers(view) && (this.#offer?.isReady() ?? false);
  }

  get overrides(): ViewOffer['overrides'] {
    return this.#offer?.overrides;
  }

  /** The display list of what is on screen; null when that is no picture. */
  snapshot(how: PictureWish): Scene | null {
    return this.#offer?.snapshot(how) ?? null;
  }
}

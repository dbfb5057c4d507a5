import type { ViewTab } from '../../../app/store/views.ts';
import type { Scene } from '../../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { Run } from '../../../scenario/run.ts';
import type { ElementSize } from './use-element-size.ts';

/** How a picture is wanted. */
export interface SnapshotOptions {
  readonly theme: Theme;
  /** In CSS pixels; null for as much as it has on the screen, seen as it is seen there. */
  readonly size: ElementSize | null;
}

/**
 * Makes the picture on screen once more; null while there is nothing to draw. Only the view can: its picture depends on
 * its own state, such as how far it is scrolled, and a copied canvas has no vectors and no other theme.
 */
export type SceneSnapshotFn = (options: SnapshotOptions) => Scene | null;

/** What a view offers of itself. */
export interface ViewExportSource {
  readonly view: ViewTab;
  readonly snapshot: SceneSnapshotFn;
  /** Whether the picture is of the present moment, and not on its way there. */
  isReady(): boolean;
  /** What it says of itself and which marks of the legend it has, where that is not as the view has it. */
  readonly overrides?: { caption(): string; readonly marks: readonly string[] };
}

/** Rows of one kind, with what a reader far from the page has to know about them. */
export interface ExportableTable {
  /** `heading` is the CSV heading and `key` the JSON key. Scripts read both, so neither may be reworded. */
  readonly columns: readonly { readonly key: string; readonly heading: string }[];
  readonly rows: readonly (readonly (string | number | null)[])[];
  /** What they cover, in a sentence. */
  readonly range: string;
  /** The run that they are of, where that may be another than the present one. */
  readonly run?: Run;
}

/** What the laboratory was asked and has found out, to stand below its picture. */
export interface LabConclusion {
  readonly summary: string;
  readonly note: string;
}

/** The view on screen, for whoever wants its picture elsewhere: one is shown at a time. */
export class ViewExportRegistry {
  #source: ViewExportSource | null = null;
  /** The laboratory's answer on screen as data; null while there is none. */
  answer: (() => ExportableTable | null) | null = null;
  /** Question and answer in words, and what the answer rests on. */
  verdict: (() => LabConclusion) | null = null;

  /** Takes over from the view before. Returns what takes it away again. */
  register(source: ViewExportSource): () => void {
    this.#source = source;
    return () => {
      if (this.#source === source) this.#source = null;
    };
  }

  /** Whether this view is on screen. */
  isRegistered(view: ViewTab): boolean {
    return this.#source?.view === view;
  }

  /** Whether it is, and its picture is of the present moment. */
  isReady(view: ViewTab): boolean {
    return this.isRegistered(view) && (this.#source?.isReady() ?? false);
  }

  get overrides(): ViewExportSource['overrides'] {
    return this.#source?.overrides;
  }

  /** The display list of what is on screen; null when that is no picture. */
  snapshot(options: SnapshotOptions): Scene | null {
    return this.#source?.snapshot(options) ?? null;
  }
}

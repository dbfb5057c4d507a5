import type { ViewTab } from '../../../app/store/views.ts';
import type { DescribedScene } from '../../../graphics/scene/drawing/picture.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { Run } from '../../../scenario/run.ts';

/**
 * Redraws the current view as a scene, or returns null if there is nothing to draw. The view must
 * do this itself: the result depends on its local state, such as scroll position, and a copy of the
 * canvas could not provide vector output or another theme.
 */
export type SceneSnapshotFn = (theme: Theme) => DescribedScene | null;

export interface ViewExportSource {
  readonly view: ViewTab;
  readonly snapshot: SceneSnapshotFn;
  /** True if the view shows the state at the playhead, and false while it is still catching up. */
  isReady(): boolean;
  /** The headline on screen and its caveat, for a view that has no description of its own. */
  headline?(): string | undefined;
  /** Set outside the workbench, where an export has the screen's caption and a short legend. */
  readonly overrides?: { caption(): string };
}

/** Tabular data, with the context needed to interpret it outside the app. */
export interface ExportableTable {
  /** `heading` is the CSV heading and `key` the JSON key. Scripts read both, so neither may be reworded. */
  readonly columns: readonly { readonly key: string; readonly heading: string }[];
  readonly rows: readonly (readonly (string | number | null)[])[];
  /** A sentence that says what the rows cover. */
  readonly range: string;
  /** The run that produced the rows, if it may differ from the current run. */
  readonly run?: Run;
}

/** The question and result of a Lab experiment, used to caption its exported image. */
interface LabConclusion {
  readonly summary: string;
  readonly note: string;
}

/**
 * Tracks the view on screen so that exports can capture it. Only one view is
 * registered at a time.
 */
export class ViewExportRegistry {
  #source: ViewExportSource | null = null;
  /** Returns the Lab view's current results as a table. Null if there are no results. */
  answer: (() => ExportableTable | null) | null = null;
  verdict: (() => LabConclusion) | null = null;

  /** Replaces the registered view with `source`. Returns a function that unregisters it. */
  register(source: ViewExportSource): () => void {
    this.#source = source;
    return () => {
      if (this.#source === source) this.#source = null;
    };
  }

  /** True if `view` is on screen. */
  isRegistered(view: ViewTab): boolean {
    return this.#source?.view === view;
  }

  /** True if `view` is on screen and shows the state at the playhead. */
  isReady(view: ViewTab): boolean {
    return this.isRegistered(view) && (this.#source?.isReady() ?? false);
  }

  headline = (): string | undefined => this.#source?.headline?.();

  get overrides(): ViewExportSource['overrides'] {
    return this.#source?.overrides;
  }

  snapshot(theme: Theme): DescribedScene | null {
    return this.#source?.snapshot(theme) ?? null;
  }
}

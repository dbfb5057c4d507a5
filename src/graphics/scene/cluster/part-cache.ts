import { deepEqual } from '../../../base/json-values.ts';
import { areSameInputs } from '../../../base/memoize.ts';
import type { DisplayItem, MeasureText } from '../drawing/display-list.ts';
import { Pen, type Truncate } from '../drawing/pen.ts';
import { type SceneColors, sceneColors } from '../theme/scene-colors.ts';
import type { ClusterDisplay } from './display.ts';
import { magnifyItems } from './layout/magnify.ts';
import type { Part } from './parts.ts';

const DIM_OPACITY = { usual: 0.5, moreContrast: 0.75 };

/** Draws parts, and keeps their items until the layout, the theme or the fonts change. */
export class PartCache {
  readonly #parts = new Map<
    string,
    { readonly data: unknown; readonly items: readonly DisplayItem[] }
  >();
  #lists: readonly (readonly DisplayItem[])[] = [];
  #actors: readonly DisplayItem[] = [];
  readonly #colors: SceneColors;
  readonly #measure: MeasureText;
  readonly #scale: number;
  readonly #dimOpacity: number;
  /** How every pen cuts its text. */
  truncate: Truncate | undefined;

  constructor(measure: MeasureText, scale: number, { theme, moreContrast }: ClusterDisplay) {
    this.#colors = sceneColors(theme);
    this.#measure = measure;
    this.#scale = scale;
    this.#dimOpacity = DIM_OPACITY[moreContrast ? 'moreContrast' : 'usual'];
  }

  draw({ owner, isDim, draw }: Omit<Part, 'key' | 'data'>): readonly DisplayItem[] {
    const pen = new Pen(this.#colors, this.#measure);
    if (this.truncate) pen.truncate = this.truncate;
    pen.withOwner(owner, isDim ? this.#dimOpacity : 1, () => draw(pen));
    return magnifyItems(pen.items, this.#scale);
  }

  cached(part: Part): readonly DisplayItem[] {
    const [previous, data] = [this.#parts.get(part.key), [part.data, part.isDim, this.truncate]];
    if (previous && deepEqual(previous.data, data)) return previous.items;
    const items = this.draw(part);
    const kept = previous && deepEqual(previous.items, items) ? previous.items : items;
    this.#parts.set(part.key, { data, items: kept });
    return kept;
  }

  /** Returns the same array as before if no part has changed. */
  actors(parts: readonly Part[]): readonly DisplayItem[] {
    const lists = parts.map((part) => this.cached(part));
    if (!areSameInputs(lists, this.#lists)) this.#actors = lists.flat();
    this.#lists = lists;
    return this.#actors;
  }
}

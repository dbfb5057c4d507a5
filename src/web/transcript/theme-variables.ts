import type { DisplayItem, PaintStyle, Scene } from '../../graphics/scene/drawing/display-list.ts';

type LightDarkPair = readonly [light: string, dark: string];

const COLOR_KEYS = ['fill', 'stroke', 'fade'] as const;

/**
 * Assigns a short CSS variable to each color and font used by a document's figures, so that one SVG
 * serves both the light and dark themes and each value is written once. A separate SVG per theme
 * would be seven times as large.
 */
export class ThemeVariables {
  readonly #namesByValue = new Map<string, string>();
  readonly #lightColors = new Map<string, string>();

  mergeThemes(light: Scene, dark: Scene): Scene {
    return {
      ...light,
      background: this.#colorVariable([light.background, dark.background]),
      ground: this.#mergeItems(light.ground, dark.ground),
      actors: this.#mergeItems(light.actors, dark.actors),
      front: this.#mergeItems(light.front, dark.front),
    };
  }

  /** The CSS declarations of all variables assigned so far. */
  get css(): string {
    return [...this.#namesByValue].map(([value, name]) => `${name}:${value}`).join(';');
  }

  /** The declarations of the light colors alone, for browsers without `light-dark()`. */
  get fallbackCss(): string {
    return [...this.#lightColors].map((entry) => entry.join(':')).join(';');
  }

  /**
   * Merges two item lists, preserving their order. An item that exists in only one theme is
   * transparent in the other.
   */
  #mergeItems(
    lights: readonly DisplayItem[],
    darks: readonly DisplayItem[],
  ): readonly DisplayItem[] {
    const merged: DisplayItem[] = [];
    const [inLight, inDark] = [idsOf(lights), idsOf(darks)];
    let next = 0;
    const takeDark = (): DisplayItem | undefined => {
      for (; next < darks.length; next++) {
        const dark = darks[next];
        if (!dark || inLight.has(dark.id)) return dark;
        merged.push(this.#mergeItem(makeInvisible(dark), dark));
      }
      return undefined;
    };
    for (const light of lights) {
      const dark = takeDark();
      if (dark?.id === light.id) {
        merged.push(...this.#mergeOrSplit(light, dark));
        next++;
      } else if (inDark.has(light.id)) {
        throw new Error(`The light and dark themes draw ${light.id} in a different order.`);
      } else merged.push(this.#mergeItem(light, makeInvisible(light)));
    }
    takeDark();
    return merged;
  }

  /**
   * Returns one merged item if the two versions differ only in color. Otherwise returns both, each
   * visible only in its own theme.
   */
  #mergeOrSplit(light: DisplayItem, dark: DisplayItem): readonly DisplayItem[] {
    if (geometryKey(light) === geometryKey(dark)) return [this.#mergeItem(light, dark)];
    return [
      this.#mergeItem(light, makeInvisible(light)),
      this.#mergeItem({ ...makeInvisible(dark), id: `${dark.id} dark` }, dark),
    ];
  }

  /** Merges two versions of an item that have the same geometry. */
  #mergeItem(light: DisplayItem, dark: DisplayItem): DisplayItem {
    if (light.kind === 'weave' && dark.kind === 'weave') {
      const parts = light.parts.map((part, k) => ({
        ...part,
        ...this.#mergeColors(part, dark.parts[k] ?? part),
      }));
      return { ...light, parts };
    }
    const font = light.kind === 'text' ? { font: `var(${this.#nameOf(light.font)})` } : {};
    return { ...light, ...this.#mergeColors(light, dark), ...font };
  }

  #mergeColors(light: object, dark: object): Readonly<Record<string, string>> {
    const [lights, darks] = [new Map(Object.entries(light)), new Map(Object.entries(dark))];
    const variables: Record<string, string> = {};
    for (const part of COLOR_KEYS) {
      const [lightValue, darkValue] = [lights.get(part), darks.get(part)];
      if (typeof lightValue === 'string')
        variables[part] = this.#colorVariable([lightValue, String(darkValue ?? lightValue)]);
    }
    return variables;
  }

  #colorVariable([light, dark]: LightDarkPair): string {
    const name = this.#nameOf(light === dark ? light : `light-dark(${light},${dark})`);
    this.#lightColors.set(name, light);
    return `var(${name})`;
  }

  #nameOf(value: string): string {
    const name = this.#namesByValue.get(value) ?? `--${this.#namesByValue.size.toString(36)}`;
    this.#namesByValue.set(value, name);
    return name;
  }
}

const idsOf = (items: readonly DisplayItem[]): ReadonlySet<string> =>
  new Set(items.map(({ id }) => id));

const isColorKey = (key: string): boolean => COLOR_KEYS.some((color) => color === key);

/** Returns a key that covers everything about an item except its color values. */
const geometryKey = (item: DisplayItem): string =>
  JSON.stringify(item, (key, value) => (isColorKey(key) && value !== undefined ? '' : value));

function makeInvisible(item: DisplayItem): DisplayItem {
  if (item.kind === 'sprite') return { ...item, items: item.items.map(makeInvisible) };
  if (item.kind !== 'weave') return withTransparentPaint(item);
  return { ...item, parts: item.parts.map(withTransparentPaint) };
}

const withTransparentPaint = <T extends PaintStyle>(item: T): T => ({
  ...item,
  ...(item.fill === undefined ? {} : { fill: 'transparent' }),
  ...(item.stroke === undefined ? {} : { stroke: 'transparent' }),
});

import { createHash } from 'node:crypto';
import type { DisplayItem, Scene } from './drawing/display-list.ts';
import type { Theme } from './theme/palettes.ts';
import { type SceneColors, sceneColors } from './theme/scene-colors.ts';

/**
 * Returns a short hash of a shape, which is enough to detect a change. Commas and spaces are
 * equivalent in path data.
 */
const hashShape = (shape: string): string =>
  ` #${createHash('sha1')
    .update(
      shape.replaceAll(',', ' ').replace(/-?\d*\.?\d+/g, (n) => String(Math.round(Number(n)))),
    )
    .digest('hex')
    .slice(0, 4)}`;

const themeOf = ({ background }: Scene): Theme =>
  sceneColors('dark').stage === background ? 'dark' : 'light';

/** Formats an item's colors as `fill/stroke`, using their names in the theme. */
function formatColors(item: DisplayItem, colors: SceneColors): string {
  const colorName = (color: string): string =>
    Object.entries(colors).find(([, value]) => value === color)?.[0] ?? color;
  const fill = 'fill' in item && item.fill !== undefined ? colorName(item.fill) : '';
  const stroke = 'stroke' in item && item.stroke !== undefined ? `/${colorName(item.stroke)}` : '';
  const dashed = 'dash' in item && item.dash && item.dash.length > 0 ? '--' : '';
  return fill || stroke ? ` ${fill}${stroke}${dashed}` : '';
}

function shapeDigest(item: DisplayItem): string {
  if (item.kind === 'path') return hashShape(item.d);
  return 'points' in item && item.points.length > 4 ? hashShape(item.points.join(' ')) : '';
}

/** Formats an item as one readable line that still reveals changes. */
function formatItem(item: DisplayItem, colors: SceneColors): string {
  if (item.kind === 'sprite') return item.items.map((each) => formatItem(each, colors)).join('\n');
  const { kind, id, role } = item;
  const position = 'points' in item ? item.points.slice(0, 4) : [item.x, item.y];
  const extent =
    'h' in item ? [item.w, item.h] : 'w' in item ? [item.w] : 'r' in item ? [item.r] : [];
  const at = [...position, ...extent].map((n) => Math.round(n)).join(' ');
  const text = kind === 'text' ? ` "${item.text}"` : '';
  const faded = item.alpha === undefined ? '' : ` ~${item.alpha.toFixed(2)}`;
  return `${role} ${kind} ${id} ${at}${shapeDigest(item)}${text}${formatColors(item, colors)}${faded}`;
}

const LAYERS = ['ground', 'actors', 'front'] as const;

const formatLayer = (scene: Scene, layer: (typeof LAYERS)[number]): readonly string[] =>
  scene[layer].map((item) => formatItem(item, sceneColors(themeOf(scene))));

/** Serializes a scene layer by layer, for snapshot tests. */
export const serializeScene = (scene: Scene): string =>
  LAYERS.flatMap((layer) => [`— ${layer}`, ...formatLayer(scene, layer)]).join('\n');

/**
 * Returns the IDs of items that differ between the dark and light scenes in more than theme colors
 * and opacity.
 */
export function findThemeMismatches(dark: Scene, light: Scene): readonly string[] {
  const [a, b] = [sceneColors('dark'), sceneColors('light')];
  const names = Object.keys(a) as (keyof SceneColors)[];
  const isSame = (one: unknown, other: unknown): boolean =>
    one !== null && typeof one === 'object' && other !== null && typeof other === 'object'
      ? Object.keys({ ...one, ...other }).every(
          (key) =>
            key === 'alpha' ||
            isSame(one[key as keyof typeof one], other[key as keyof typeof other]),
        )
      : one === other || names.some((name) => a[name] === one && b[name] === other);
  return LAYERS.flatMap((layer) => {
    const others = new Map(light[layer].map((item) => [item.id, item]));
    const shared = dark[layer].filter((item) => isSame(item, others.get(item.id)));
    const same = new Set(shared.map(({ id }) => id));
    return [...dark[layer], ...light[layer]].flatMap(({ id }) => (same.has(id) ? [] : [id]));
  });
}

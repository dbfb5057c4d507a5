import { blend } from './color.ts';
import { isDarkTheme, resolveThemeColors, type Theme } from './palettes.ts';
import type { ThemeColors } from './tokens.ts';

/** The theme's colors, plus blended shades that only canvas scenes use. */
export interface SceneColors extends ThemeColors {
  readonly dark: boolean;
  /**
   * The background of an Availability Zone, which differs only slightly from the canvas background.
   */
  readonly band: string;
  readonly zone: string;
  readonly bandDown: string;
  readonly nodeLine: string;
  readonly card: string;
  readonly chipFocus: string;
  readonly wire: string;
  readonly tick: string;
  readonly ghost: string;
  /** A redo record that is not being followed. */
  readonly record: string;
  /** An idle copy of a protection group. */
  readonly copy: string;
  /** Behind an earlier value, which is durable. */
  readonly ackTint: string;
  /** Behind a page that a node has built, and the records that went into it. */
  readonly pageTint: string;
  /** The cards of a machine that is down, destroyed or slow. */
  readonly cardDown: string;
  readonly cardDestroyed: string;
  readonly cardSlow: string;
}

function computeSceneColors(theme: Theme): SceneColors {
  const base = resolveThemeColors(theme);
  const dark = isDarkTheme(theme);
  const tint = (color: string, lightRatio: number, darkRatio: number): string =>
    blend(base.surface, color, dark ? darkRatio : lightRatio);
  return {
    ...base,
    dark,
    band: dark ? blend(base.stage, base.surface, 0.5) : blend(base.stage, base.raised, 0.62),
    zone: dark ? blend(base.stage, base.surface, 0.72) : blend(base.raised, base.line, 0.12),
    bandDown: dark ? blend(base.stage, '#000000', 0.28) : blend(base.raised, base.line, 0.3),
    nodeLine: blend(base.line, base.lineStrong, dark ? 0.12 : 0.25),
    card: dark ? blend(base.surface, base.raised, 0.55) : base.surface,
    chipFocus: dark ? blend(base.raised, base.line, 0.28) : blend(base.surface, base.raised, 0.75),
    wire: blend(base.line, base.lineStrong, dark ? 0.2 : 0.3),
    tick: blend(base.lineStrong, base.muted, dark ? 0.45 : 0.5),
    record: blend(base.line, base.lineStrong, dark ? 0.5 : 0.36),
    copy: blend(base.line, base.lineStrong, dark ? 0.2 : 0.08),
    ackTint: tint(base.ack, 0.17, 0.22),
    pageTint: tint(base.page, 0.14, 0.22),
    cardDown: tint(base.fail, 0.13, 0.22),
    cardDestroyed: tint(base.fail, 0.3, 0.38),
    cardSlow: tint(base.warnText, 0.15, 0.16),
    ghost: blend(base.line, base.lineStrong, dark ? 0.55 : 0.5),
  };
}

const colorCache = new Map<Theme, SceneColors>();

/** Returns a theme's scene colors. The result is cached, so callers can compare it by identity. */
export function sceneColors(theme: Theme): SceneColors {
  const cached = colorCache.get(theme);
  if (cached) return cached;
  const computed = computeSceneColors(theme);
  colorCache.set(theme, computed);
  return computed;
}

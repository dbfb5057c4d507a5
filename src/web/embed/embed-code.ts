import type { EmbedDisplayMode, EmbedTheme } from './embed-params.ts';

/** The options that a user can choose when embedding a run. */
export interface EmbedCodeOptions {
  readonly show: EmbedDisplayMode;
  readonly theme: EmbedTheme;
  readonly autoplay: boolean;
  /** The frame's height, if a run's is not enough. */
  readonly heightPx?: number | undefined;
}

const RUN_HEIGHT_PX = 480;
/** A lesson has a longer caption than a run, with choices below it. This also fits a 400 px width. */
export const LESSON_HEIGHT_PX = 720;
/** Adds space for a practice problem's answers, an incident's fixes or, on a phone, a tour's bar. */
export const TALL_LESSON_HEIGHT_PX = 860;
/** A tour with lessons fits a slide of 960 × 700, the default of reveal.js. */
export const TOUR_HEIGHT_PX = 680;

/** An inline style has no media queries, so `clamp` makes a tour taller in a window under 720 px wide. */
const heightStyle = (heightPx: number): string =>
  heightPx === TOUR_HEIGHT_PX
    ? `height:clamp(${heightPx}px, ${heightPx + 3 * 720}px - 300vw, ${TALL_LESSON_HEIGHT_PX}px)`
    : `height:${heightPx}px`;

/**
 * Returns the options that differ from the defaults, as name-value pairs for URL parameters or HTML
 * attributes.
 */
const nonDefaultParams = ({
  show,
  theme,
  autoplay,
}: EmbedCodeOptions): readonly (readonly [string, string])[] => [
  ...(show === 'controls' ? [] : [['show', show] as const]),
  ...(theme === 'system' ? [] : [['theme', theme] as const]),
  ...(autoplay ? [['autoplay', '1'] as const] : []),
];

const formatAttribute = (name: string, value: string): string =>
  `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')}"`;

/** Removes the parameter that selects the sandbox, because an embed always uses that view. */
const stripSandboxParam = (link: string): string => link.replace('&simple=1', '');

/** Returns the URL for an iframe that embeds the run in `link`. */
export const iframeUrl = (link: string, options: EmbedCodeOptions): string =>
  [
    stripSandboxParam(link),
    'embed=1',
    ...nonDefaultParams(options).map((each) => each.join('=')),
  ].join('&');

export const iframeEmbedCode = (link: string, options: EmbedCodeOptions): string =>
  `<iframe ${formatAttribute('src', iframeUrl(link, options))} title="Redoscope" width="100%" height="${options.heightPx ?? RUN_HEIGHT_PX}"${options.heightPx ? ` style="${heightStyle(options.heightPx)}"` : ''} frameborder="0" loading="lazy"></iframe>`;

/**
 * Returns the HTML that embeds a run with the `<redo-scope>` element. The element's script is
 * served from the same directory as the page.
 */
export function customElementEmbedCode(link: string, options: EmbedCodeOptions): string {
  const script = new URL('redo-scope.js', link.replace(/#.*/s, '')).href;
  const attributes = [['src', stripSandboxParam(link)] as const, ...nonDefaultParams(options)];
  if (options.heightPx) attributes.push(['style', heightStyle(options.heightPx)]);
  const all = attributes.map(([name, value]) => formatAttribute(name, value)).join(' ');
  return `<script async ${formatAttribute('src', script)}></script> <redo-scope ${all}></redo-scope>`;
}

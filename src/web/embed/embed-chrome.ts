import { createElement, createSvg } from '../../graphics/host/dom.ts';
import { type LandingLayout, layoutLanding } from '../../graphics/scene/landing/layout.ts';
import type { ExtraCaptionHeight } from '../landing/landing-page.ts';
import styles from './embed.module.css';
import type { EmbedDisplayMode } from './embed-params.ts';

/** What words and buttons take below the picture, by how the stage is laid out. */
const CAPTION_AREA_PX = {
  narrow: { picture: 8, sentence: 132, steps: 216, controls: 216 },
  short: { picture: 8, sentence: 72, steps: 128, controls: 128 },
  usual: { picture: 16, sentence: 108, steps: 168, controls: 168 },
} as const;

/** A page leaves words a share of its height. Here they get what they need, and the picture has the rest. */
export const embedCaptionHeight =
  (show: EmbedDisplayMode): ExtraCaptionHeight =>
  (widthPx, heightPx) => {
    const layoutFor = (captionPx: number): LandingLayout =>
      layoutLanding(widthPx, heightPx, captionPx);
    const { narrow, short } = layoutFor(0);
    const targetY = heightPx - CAPTION_AREA_PX[narrow ? 'narrow' : short ? 'short' : 'usual'][show];
    let captionPx = 0;
    // Where the sentence stands follows the room, but on a small phone not as on a large one.
    for (let i = 0; i < 2; i++) {
      const { captionY } = layoutFor(captionPx);
      captionPx += (captionY - targetY) / (captionY - layoutFor(captionPx + 1).captionY);
    }
    return captionPx;
  };

const EXTERNAL_LINK_PATH = 'M9 5H5v14h14v-4M13 4h7v7M20 4l-9 9';

/** The one way from here to the whole page. `getLink`: asked for anew whenever somebody turns to it. */
export function createOpenInAppLink(getLink: () => string): HTMLElement {
  const label = createElement('span', undefined, 'Open in Redoscope');
  const anchor = createElement(
    'a',
    styles['appLink'],
    label,
    createSvg('0 0 24 24', EXTERNAL_LINK_PATH),
  );
  const refreshHref = (): void => {
    anchor.href = getLink();
  };
  refreshHref();
  for (const eventType of ['pointerdown', 'focus', 'click'])
    anchor.addEventListener(eventType, refreshHref);
  return Object.assign(anchor, { target: '_blank', rel: 'noopener', title: 'Opens in a new tab' });
}

/** What stands above an embedded run: what of its address could not be taken as it was, and the way out. */
export function createEmbedHeader(problems: readonly string[], getLink: () => string): HTMLElement {
  const header = createElement('header', styles['header'], createOpenInAppLink(getLink));
  if (problems.length > 0) {
    const notice = createElement('div', styles['problems']);
    notice.role = 'alert';
    notice.append(...problems.map((problem) => createElement('p', undefined, problem)));
    header.append(notice);
  }
  return header;
}

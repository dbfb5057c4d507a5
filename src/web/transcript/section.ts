import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { formerAnchors } from '../../lessons/released/restore.ts';

/** Returns the anchors of the removed sections that this one covers, because their URLs are public. */
export const formerAnchorsHtml = (section: string): string =>
  formerAnchors(section)
    .map((anchor) => `<span id="${anchor}"></span>`)
    .join('');

/** Wraps `body` in a section of the article. `intro` is HTML that follows the title in its header. */
export const sectionHtml = (id: string, title: string, body: string, intro = ''): string =>
  `<section class="chapter" id="${id}" aria-labelledby="${id}-title">
<header><h2 id="${id}-title">${escapeXml(title)}</h2>${intro}</header>
${body}
</section>`;

import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { isStepName, type LessonName } from '../../lessons/names.ts';
import { formerNames } from '../../lessons/released/restore.ts';

/** Returns the anchors of the removed lessons that this one covers, because their URLs are public. */
export const formerAnchorsHtml = (name: LessonName): string =>
  formerNames(name)
    .map((former) => (isStepName(former) ? former.replace('.', '-') : `q-${former}`))
    .map((anchor) => `<span id="${anchor}"></span>`)
    .join('');

/** Wraps `body` in a section of the article. `intro` is HTML that follows the title in its header. */
export const sectionHtml = (id: string, title: string, body: string, intro = ''): string =>
  `<section class="chapter" id="${id}" aria-labelledby="${id}-title">
<header><h2 id="${id}-title">${escapeXml(title)}</h2>${intro}</header>
${body}
</section>`;

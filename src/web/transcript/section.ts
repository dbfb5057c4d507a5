import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { APPENDIX_TITLES } from '../../lessons/course/contents.ts';

/** Wraps `body` in an appendix section with the title for `id`. */
export const appendixSectionHtml = (id: keyof typeof APPENDIX_TITLES, body: string): string =>
  `<section class="chapter" id="${id}" aria-labelledby="${id}-title">
<header><h2 id="${id}-title">${escapeXml(APPENDIX_TITLES[id])}</h2></header>
${body}
</section>`;

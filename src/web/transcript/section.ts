import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { APPENDIX_TITLES } from '../../lessons/contents.ts';

/** A list of the story as a part of the document, under its title. */
export const appendixSectionHtml = (id: keyof typeof APPENDIX_TITLES, body: string): string =>
  `<section class="chapter" id="${id}" aria-labelledby="${id}-title">
<header><h2 id="${id}-title">${escapeXml(APPENDIX_TITLES[id])}</h2></header>
${body}
</section>`;

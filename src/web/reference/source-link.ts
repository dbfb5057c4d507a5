import { escapeXml } from '../../graphics/render/escaped.ts';
import type { Source } from '../../lessons/glossary/entry.ts';

export const sourceLink = ({ label, url }: Source): string =>
  url ? `<a href="${escapeXml(url)}">${escapeXml(label)}</a>` : escapeXml(label);

import { escapeXml } from '../../graphics/render/escape-xml.ts';
import type { SourceCitation } from '../../lessons/glossary/entry.ts';

export const sourceLinkHtml = ({ label, url }: SourceCitation): string =>
  url ? `<a href="${escapeXml(url)}">${escapeXml(label)}</a>` : escapeXml(label);

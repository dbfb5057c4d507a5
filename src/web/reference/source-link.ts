import { escaped } from '../../graphics/render/escaped.ts';
import type { Source } from '../../lessons/glossary/entry.ts';

export const sourceLink = ({ label, url }: Source): string =>
  url ? `<a href="${escaped(url)}">${escaped(label)}</a>` : escaped(label);

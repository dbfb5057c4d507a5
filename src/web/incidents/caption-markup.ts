import { createElement } from '../../graphics/host/dom.ts';
import { createTermElement, markGlossaryTerms } from '../../graphics/host/terms.ts';
import { OPERATIONS_SPELLINGS } from '../../text/operations-terms.ts';

/** Underlines the operators' terms, which the first script's list of spellings leaves out. */
function markOperationsTerms(text: string, seen: Set<string>): readonly (Node | string)[] {
  for (const [term, spelling] of Object.entries(OPERATIONS_SPELLINGS)) {
    const match = seen.has(term) ? null : spelling.exec(text);
    if (!match) continue;
    seen.add(term);
    return [
      ...markOperationsTerms(text.slice(0, match.index), seen),
      createTermElement(term, match[0]),
      ...markOperationsTerms(text.slice(match.index + match[0].length), seen),
    ];
  }
  return [text];
}

/** Marks up one line of an incident's caption. An error message is shown as MySQL prints it. */
export const markIncidentCaption: typeof markGlossaryTerms = (text, seen = new Set()) => {
  const [, error, message = ''] = /^(ERROR \d+[^:]*:)(.*)/.exec(text) ?? [];
  if (error)
    return [createElement('code', undefined, createElement('b', undefined, error), message)];
  return markGlossaryTerms(text, seen).flatMap((part) =>
    typeof part === 'string' ? markOperationsTerms(part, seen) : part,
  );
};

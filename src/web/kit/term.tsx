import type { ReactNode } from 'react';
import type { TermKey } from '../../lessons/glossary/glossary.ts';

/** A glossary term. `web/frame/terms/term-popover.ts` shows its definition on hover, focus and tap. */
export function Term({ name, children }: { readonly name: TermKey; readonly children: ReactNode }) {
  return (
    // A <button> cannot wrap across lines.
    <span role="button" tabIndex={0} data-term={name}>
      {children}
    </span>
  );
}

import type { FocusEvent, KeyboardEvent, ReactNode } from 'react';

function closeOnBlur({ currentTarget, relatedTarget }: FocusEvent<HTMLDetailsElement>): void {
  // A term's definition is a dialog outside this element.
  if (!currentTarget.contains(relatedTarget) && !relatedTarget?.closest('[role=dialog]'))
    currentTarget.open = false;
}

function closeOnEscape(event: KeyboardEvent<HTMLDetailsElement>): void {
  if (event.key !== 'Escape' || !event.currentTarget.open) return;
  event.stopPropagation();
  event.currentTarget.open = false;
  event.currentTarget.querySelector('summary')?.focus();
}

interface DisclosureProps {
  readonly label: string;
  readonly children: ReactNode;
}

/** A link that opens a card. The card covers the screen, so it closes when the focus moves on. */
export const Disclosure = ({ label, children }: DisclosureProps) => (
  <details onBlur={closeOnBlur} onKeyDown={closeOnEscape}>
    <summary className="link">{label}</summary>
    {children}
  </details>
);

import { Children, type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { useApp } from '../../hooks/page.ts';
import inspector from '../../inspector/inspector.module.css';
import { TermText } from '../../kit/term-text.tsx';
import styles from './panel.module.css';

interface Within {
  readonly children: ReactNode;
}

/** A view's figures and tools, in Inspect, below whatever is selected. */
export function ViewPanel({ children }: Within) {
  const place = useApp((state) => state.viewPanel);
  return place && createPortal(children, place);
}

export function Title({ children, more }: Within & { readonly more?: string }) {
  return (
    <h2 className={styles['title']}>
      {children} {more ? <small>{more}</small> : null}
    </h2>
  );
}

/** A setting on a line of its own: its name, and at the right its field. */
export function Setting({ name, children }: Within & { readonly name: string }) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the field is among its children.
    <label className={styles['setting']}>
      <span>{name}</span>
      {children}
    </label>
  );
}

/** Buttons that belong together, as many in a row as fit. */
export function Buttons({ name, children }: Within & { readonly name: string }) {
  return (
    <div className={styles['buttons']} role="group" aria-label={name}>
      {children}
    </div>
  );
}

/** What is one press away. */
export function Fold({
  name,
  startsOpen = false,
  children,
}: Within & { readonly name: string; readonly startsOpen?: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details
      className={inspector['more']}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{name}</summary>
      {isOpen ? <div className={styles['unfolded']}>{children}</div> : null}
    </details>
  );
}

/** What a figure rests on, or what went wrong, in small letters. */
export const Note = ({ children }: Within) => (
  <p className={styles['note']}>
    {Children.map(children, (child) =>
      typeof child === 'string' ? <TermText text={child} /> : child,
    )}
  </p>
);

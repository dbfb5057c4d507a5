import { Children, type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { useAppState } from '../../hooks/page.ts';
import inspectorStyles from '../../inspector/inspector.module.css';
import { TermText } from '../../kit/term-text.tsx';
import styles from './panel.module.css';

interface ChildrenProps {
  readonly children: ReactNode;
}

/** A view's figures and tools, in Inspect, below whatever is selected. */
export function ViewPanel({ children }: ChildrenProps) {
  const container = useAppState((state) => state.viewPanel);
  return container && createPortal(children, container);
}

export function PanelTitle({ children, subtitle }: ChildrenProps & { readonly subtitle?: string }) {
  return (
    <h2 className={styles['title']}>
      {children} {subtitle ? <small>{subtitle}</small> : null}
    </h2>
  );
}

/** A setting on a line of its own: its name, and at the right its field. */
export function SettingRow({ name, children }: ChildrenProps & { readonly name: string }) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the field is among its children.
    <label className={styles['setting']}>
      <span>{name}</span>
      {children}
    </label>
  );
}

/** Buttons that belong together, as many in a row as fit. */
export function ButtonGroup({ name, children }: ChildrenProps & { readonly name: string }) {
  return (
    <div className={styles['buttons']} role="group" aria-label={name}>
      {children}
    </div>
  );
}

/** What is one press away. */
export function CollapsibleSection({
  name,
  defaultOpen = false,
  children,
}: ChildrenProps & { readonly name: string; readonly defaultOpen?: boolean }) {
  const [isOpen, setOpen] = useState(defaultOpen);
  return (
    <details
      className={inspectorStyles['more']}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{name}</summary>
      {isOpen ? <div className={styles['expanded']}>{children}</div> : null}
    </details>
  );
}

/** What a figure rests on, or what went wrong, in small letters. */
export const PanelNote = ({ children }: ChildrenProps) => (
  <p className={styles['note']}>
    {Children.map(children, (child) =>
      typeof child === 'string' ? <TermText text={child} /> : child,
    )}
  </p>
);

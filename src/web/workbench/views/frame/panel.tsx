import { Children, type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { useAppState } from '../../../kit/hooks/page.ts';
import { TermText } from '../../../kit/term-text.tsx';
import inspectorStyles from '../../inspector/inspector.module.css';
import styles from './panel.module.css';

interface ChildrenProps {
  readonly children: ReactNode;
}

/** Renders a view's statistics and controls below “What happened”, or below the selection in Inspect. */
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

/** A row with a setting's name on the left and its input on the right. */
export function SettingRow({ name, children }: ChildrenProps & { readonly name: string }) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the control is passed in `children`.
    <label className={styles['setting']}>
      <span>{name}</span>
      {children}
    </label>
  );
}

/** A wrapping row of related buttons. */
export function ButtonGroup({ name, children }: ChildrenProps & { readonly name: string }) {
  return (
    <div className={styles['buttons']} role="group" aria-label={name}>
      {children}
    </div>
  );
}

/** A collapsible section that renders its children only while it is open. */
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

/**
 * A secondary note, such as an assumption or an error. Glossary terms in its text are marked
 * automatically.
 */
export const PanelNote = ({ children }: ChildrenProps) => (
  <p className={styles['note']}>
    {Children.map(children, (child) =>
      typeof child === 'string' ? <TermText text={child} /> : child,
    )}
  </p>
);

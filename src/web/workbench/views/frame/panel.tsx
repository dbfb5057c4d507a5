import { Children, type PropsWithChildren, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Micros } from '../../../../sim/engine/time.ts';
import { formatClockTime } from '../../../../text/time.ts';
import { useAppState } from '../../../kit/hooks/page.ts';
import { TermText } from '../../../kit/term-text.tsx';
import inspectorStyles from '../../inspector/inspector.module.css';
import styles from './panel.module.css';

type NamedProps = PropsWithChildren<{ readonly name: string }>;

/** Renders a view's statistics and controls below “What happened”, or below the selection in Inspect. */
export function ViewPanel({ children }: PropsWithChildren) {
  const container = useAppState((state) => state.viewPanel);
  return container && createPortal(children, container);
}

export function PanelTitle({ children, subtitle }: PropsWithChildren<{ subtitle?: string }>) {
  return (
    <h2 className={styles['title']}>
      {children} {subtitle ? <small>{subtitle}</small> : null}
    </h2>
  );
}

/** A row with a setting's name on the left and its input on the right. */
export function SettingRow({ name, children }: NamedProps) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the control is passed in `children`.
    <label className={styles['setting']}>
      <span>{name}</span>
      {children}
    </label>
  );
}

/** A wrapping row of related buttons. */
export function ButtonGroup({ name, children }: NamedProps) {
  return (
    <div className={styles['buttons']} role="group" aria-label={name}>
      {children}
    </div>
  );
}

/** A collapsible section that renders its children only while it is open. */
export function CollapsibleSection(props: NamedProps & { readonly defaultOpen?: boolean }) {
  const { name, defaultOpen = false, children } = props;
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

/** A secondary note, such as an assumption or an error. It marks the glossary terms in its text. */
export const PanelNote = ({ children }: PropsWithChildren) => (
  <p className={styles['note']}>
    {Children.map(children, (child) =>
      typeof child === 'string' ? <TermText text={child} /> : child,
    )}
  </p>
);

interface PeriodNoteProps {
  /** What the view has, in the plural. */
  readonly subject: string;
  /** The time of the oldest one, or undefined if the view has the whole run. */
  readonly fromUs: Micros | undefined;
}

/** These views keep only recent events, so they must not pass for the whole run. */
export const PeriodNote = ({ subject, fromUs }: PeriodNoteProps) =>
  fromUs === undefined ? null : (
    <PanelNote>{`${subject} cover the time since ${formatClockTime(fromUs)}.`}</PanelNote>
  );

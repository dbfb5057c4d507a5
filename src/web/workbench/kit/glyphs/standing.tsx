import { ICON_PATHS } from '../../../../graphics/scene/drawing/icons.ts';
import type { ComponentStatus } from '../../../../status/components/condition.ts';
import styles from './standing.module.css';

/** How a thing stands in a word, with the sign that the stage has for it. */
export const StatusBadge = ({ of: { icon, tone, label } }: { readonly of: ComponentStatus }) => (
  <span className={styles['standing']} data-tone={tone}>
    {icon ? (
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={ICON_PATHS[icon]} />
      </svg>
    ) : null}
    {label}
  </span>
);

/** The same where there is a sign for it, and nothing where all is well. */
export const Trouble = ({ of }: { readonly of: ComponentStatus }) =>
  of.icon ? <StatusBadge of={of} /> : null;

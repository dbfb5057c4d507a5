import { ICON_PATHS } from '../../../../graphics/scene/drawing/icons.ts';
import type { ComponentStatus } from '../../../../status/components/component-status.ts';
import styles from './status-badge.module.css';

/** How a thing stands in a word, with the sign that the stage has for it. */
export const StatusBadge = ({
  status: { icon, tone, label },
}: {
  readonly status: ComponentStatus;
}) => (
  <span className={styles['badge']} data-tone={tone}>
    {icon ? (
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={ICON_PATHS[icon]} />
      </svg>
    ) : null}
    {label}
  </span>
);

/** The same where there is a sign for it, and nothing where all is well. */
export const UnhealthyStatusBadge = ({ status }: { readonly status: ComponentStatus }) =>
  status.icon ? <StatusBadge status={status} /> : null;

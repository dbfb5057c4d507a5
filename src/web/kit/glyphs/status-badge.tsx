import { ICON_PATHS } from '../../../graphics/scene/drawing/icons.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import styles from './status-badge.module.css';

interface StatusProps {
  readonly status: ComponentStatus;
}

/** Shows a status label with the icon that the diagram uses for it. */
export const StatusBadge = ({ status: { icon, tone, label } }: StatusProps) => (
  <span className={styles['badge']} data-tone={tone}>
    {icon ? (
      <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={ICON_PATHS[icon]} />
      </svg>
    ) : null}
    {label}
  </span>
);

/** A healthy status has no icon. */
export const UnhealthyStatusBadge = ({ status }: StatusProps) =>
  status.icon ? <StatusBadge status={status} /> : null;

import { ICON_PATHS } from '../../../graphics/scene/drawing/icons.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import styles from './status-badge.module.css';

/** Shows a status label with the icon that the diagram uses for it. */
export const StatusBadge = ({
  status: { icon, tone, label },
}: {
  readonly status: ComponentStatus;
}) => (
  <span className={styles['badge']} data-tone={tone}>
    {icon ? (
      <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={ICON_PATHS[icon]} />
      </svg>
    ) : null}
    {label}
  </span>
);

/** Shows a `StatusBadge` only for a status that has an icon. Healthy statuses have none. */
export const UnhealthyStatusBadge = ({ status }: { readonly status: ComponentStatus }) =>
  status.icon ? <StatusBadge status={status} /> : null;

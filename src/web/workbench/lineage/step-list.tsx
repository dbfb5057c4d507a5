/**
 * Building blocks for the lineage displays, which trace data through the cluster as a list of steps
 * with links to the entities and times involved.
 *
 * `transaction-timeline.tsx` follows a transaction from its statement to its commit,
 * `redo-record-origin.tsx` shows where a redo record came from, and `row-location.tsx` shows where
 * a row is stored.
 */

import type { MouseEvent, PropsWithChildren, ReactNode } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { formatClockTime, formatShortDuration } from '../../../text/time.ts';
import { usePage } from '../../kit/hooks/page.ts';
import styles from './step-list.module.css';

export const StepList = ({ label, children }: PropsWithChildren<{ readonly label: string }>) => (
  <ol className={styles['steps']} aria-label={label}>
    {children}
  </ol>
);

interface StepListItemProps {
  readonly title: ReactNode;
  /** True if the step has completed. Omit it for lists that do not show progress. */
  readonly completed?: boolean;
  /** True if the sequence ended in failure at this step. */
  readonly failed?: boolean;
  readonly time?: ReactNode;
  readonly children?: ReactNode;
}

export const StepListItem = ({ title, completed, failed, time, children }: StepListItemProps) => (
  <li className={styles['step']} data-passed={completed} data-failed={failed || undefined}>
    <div className={styles['head']}>
      <h3>{title}</h3>
      {time}
    </div>
    {children}
  </li>
);

interface TimestampLinkProps {
  readonly at: Position;
  /** The time that the displayed offset is relative to. Null shows the absolute time. */
  readonly sinceUs: number | null;
}

/** A timestamp that seeks to its position when clicked. */
export function TimestampLink({ at, sinceUs }: TimestampLinkProps) {
  const { director } = usePage();
  const clock = formatClockTime(at.timeUs);
  return (
    <button
      type="button"
      className={styles['time']}
      title={`Go to ${clock}`}
      onClick={() => director.seek(at)}
    >
      {sinceUs === null ? clock : `+${formatShortDuration(at.timeUs - sinceUs)}`}
    </button>
  );
}

interface EntityLinkProps {
  readonly kind: EntityRef['kind'];
  readonly id: string | number;
  /** Replaces the default label, such as "page 7" or "B2". */
  readonly children?: ReactNode;
}

const LABEL_PREFIXES: Partial<Record<EntityRef['kind'], string>> = {
  page: 'page ',
  group: 'group ',
  transaction: 'transaction ',
};

/** A link that selects an entity. Hovering or focusing it highlights the entity in the diagram. */
export function EntityLink({ kind, id, children }: EntityLinkProps) {
  const { store } = usePage();
  const entity: EntityRef = { kind, id: String(id) };
  const onEnter = (): void => store.getState().setHover(entity);
  const onLeave = (): void => store.getState().setHover(null);
  const onClick = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const region = currentTarget.closest('aside');
    onLeave();
    store.getState().select(entity);
    // The new selection may have unmounted this button. If so, move focus to the panel.
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) region?.focus();
    });
  };
  return (
    <button
      type="button"
      className={styles[kind === 'node' || kind === 'instance' ? 'host' : 'link']}
      onPointerEnter={onEnter}
      onPointerLeave={onLeave}
      onFocus={onEnter}
      onBlur={onLeave}
      onClick={onClick}
    >
      {children ?? `${LABEL_PREFIXES[kind] ?? ''}${id}`}
    </button>
  );
}

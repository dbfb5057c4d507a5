import type { MouseEvent, ReactNode } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/quantity-text.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { usePage } from '../hooks/page.ts';
import styles from './step-list.module.css';

interface StepListProps {
  readonly label: string;
  readonly children: ReactNode;
}

/** One thing leading to the next, from top to bottom. */
export const StepList = ({ label, children }: StepListProps) => (
  <ol className={styles['way']} aria-label={label}>
    {children}
  </ol>
);

interface StepListItemProps {
  readonly title: ReactNode;
  /** Whether it has been passed; left out where that means nothing. */
  readonly completed?: boolean;
  /** The way ended here, and not well. */
  readonly failed?: boolean;
  readonly time?: ReactNode;
  readonly children?: ReactNode;
}

export const StepListItem = ({ title, completed, failed, time, children }: StepListItemProps) => (
  <li className={styles['stop']} data-passed={completed} data-failed={failed || undefined}>
    <div className={styles['head']}>
      <h3>{title}</h3>
      {time}
    </div>
    {children}
  </li>
);

interface TimestampLinkProps {
  readonly at: Position;
  /** Since when time is counted; null to show the clock. */
  readonly sinceUs: number | null;
}

/** When something was, which leads there. */
export function TimestampLink({ at, sinceUs }: TimestampLinkProps) {
  const { player } = usePage();
  const clock = formatClockTime(at.timeUs);
  return (
    <button
      type="button"
      className={styles['time']}
      title={`Go to ${clock}`}
      onClick={() => player.seek(at)}
    >
      {sinceUs === null ? clock : `+${formatShortDuration(at.timeUs - sinceUs)}`}
    </button>
  );
}

interface EntityLinkProps {
  readonly kind: EntityRef['kind'];
  readonly id: string | number;
  /** It is a machine: it looks as such. */
  readonly isBadge?: boolean;
  readonly children: ReactNode;
}

/** Leads to a thing; pointing at it lights it up on the stage. */
export function EntityLink({ kind, id, isBadge = false, children }: EntityLinkProps) {
  const { store } = usePage();
  const entity: EntityRef = { kind, id: String(id) };
  const onEnter = (): void => store.getState().setHover(entity);
  const onLeave = (): void => store.getState().setHover(null);
  const onClick = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const region = currentTarget.closest('aside');
    onLeave();
    store.getState().select(entity);
    // What is shown of the thing may have taken this button's place.
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) region?.focus();
    });
  };
  return (
    <button
      type="button"
      className={styles[isBadge ? 'machine' : 'to']}
      onPointerEnter={onEnter}
      onPointerLeave={onLeave}
      onFocus={onEnter}
      onBlur={onLeave}
      onClick={onClick}
    >
      {children}
    </button>
  );
}

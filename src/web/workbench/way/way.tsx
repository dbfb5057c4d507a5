import type { MouseEvent, ReactNode } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/amount-words.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { usePage } from '../hooks/page.ts';
import styles from './way.module.css';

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
  readonly passed?: boolean;
  /** The way ended here, and not well. */
  readonly failed?: boolean;
  readonly time?: ReactNode;
  readonly children?: ReactNode;
}

export const StepListItem = ({ title, passed, failed, time, children }: StepListItemProps) => (
  <li className={styles['stop']} data-passed={passed} data-failed={failed || undefined}>
    <div className={styles['head']}>
      <h3>{title}</h3>
      {time}
    </div>
    {children}
  </li>
);

interface TimeProps {
  readonly at: Position;
  /** Since when time is counted; null to show the clock. */
  readonly sinceUs: number | null;
}

/** When something was, which leads there. */
export function Time({ at, sinceUs }: TimeProps) {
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

interface ToProps {
  readonly kind: EntityRef['kind'];
  readonly id: string | number;
  /** It is a machine: it looks as such. */
  readonly mark?: boolean;
  readonly children: ReactNode;
}

/** Leads to a thing; pointing at it lights it up on the stage. */
export function To({ kind, id, mark = false, children }: ToProps) {
  const { store } = usePage();
  const entity: EntityRef = { kind, id: String(id) };
  const point = (): void => store.getState().setHover(entity);
  const leave = (): void => store.getState().setHover(null);
  const go = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const region = currentTarget.closest('aside');
    leave();
    store.getState().select(entity);
    // What is shown of the thing may have taken this button's place.
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) region?.focus();
    });
  };
  return (
    <button
      type="button"
      className={styles[mark ? 'machine' : 'to']}
      onPointerEnter={point}
      onPointerLeave={leave}
      onFocus={point}
      onBlur={leave}
      onClick={go}
    >
      {children}
    </button>
  );
}

/** The bar below the caption. Each action has a cell of its own, so none can cover another. */

import type { ComponentProps, ReactNode } from 'react';
import type { StepListItem } from '../../lessons/captions/stepper/step-list.ts';
import type { StoryPlace } from '../../lessons/course/story-place.ts';
import { classNames, flag } from '../kit/class-names.ts';
import { Icon } from '../kit/icon.tsx';
import barStyles from './bar.module.css';
import { barButtonClass, MAIN_BUTTON_ID } from './bar.ts';
import { Footer } from './screen.tsx';
import styles from './step-bar.module.css';

export interface MainAction {
  readonly label: string;
  /** True while the screen's own choices should draw the eye. */
  readonly isQuiet?: boolean;
  readonly isDisabled?: boolean;
  readonly hasPowerIcon?: boolean;
  /** True if the button causes or ends a fault. After a click on it, Space pauses. */
  readonly isFault?: boolean;
  /** True if a double click must press it once, even while its label stays the same. */
  readonly isOneShot?: boolean;
  readonly data?: Readonly<Record<`data-${string}`, unknown>>;
  press(): void;
}

interface StepBarProps extends ComponentProps<'footer'> {
  /** Play, or Previous. */
  readonly round: ReactNode;
  readonly main: MainAction;
  /** The further actions, such as the way out. They share one row. */
  readonly others: ReactNode;
  /** A row of choices above the rest. */
  readonly choices?: ReactNode;
  /** Lies on the end of the main button, and comes last for the keyboard. */
  readonly end?: ReactNode;
}

/** The children choose their own cells. */
export function StepBar({ round, main, others, choices, end, children, ...rest }: StepBarProps) {
  return (
    <Footer className={barStyles['bar']} data-frame="bar" aria-label="Playback" {...rest}>
      {round}
      <MainButton {...main} />
      {choices ? <div className={barStyles['middle']}>{choices}</div> : null}
      {children}
      <div className={barStyles['others']}>{others}</div>
      {end}
    </Footer>
  );
}

function MainButton(action: MainAction) {
  const { label, isQuiet, isDisabled, hasPowerIcon, isFault, isOneShot, data, press } = action;
  return (
    <button
      type="button"
      id={MAIN_BUTTON_ID}
      className={barButtonClass('main', !isQuiet)}
      aria-disabled={isDisabled || undefined}
      data-fault={flag(isFault)}
      data-counts-presses={isOneShot ? undefined : label}
      onClick={isDisabled ? undefined : press}
      {...data}
    >
      {hasPowerIcon ? <Icon name="power" /> : null}
      {label}
    </button>
  );
}

interface BarButtonProps extends ComponentProps<'button'> {
  readonly place?: 'round' | 'side' | 'exit';
}

export const BarButton = ({ place = 'side', className, ...rest }: BarButtonProps) => (
  <button type="button" className={classNames(barButtonClass(place), className)} {...rest} />
);

export const BackButton = ({ canGoBack, back }: { readonly canGoBack: boolean; back(): void }) => (
  <BarButton
    place="round"
    aria-label="Previous step"
    data-counts-presses
    aria-disabled={!canGoBack}
    onClick={() => canGoBack && back()}
  >
    <Icon name="back" />
  </BarButton>
);

interface StepsProps {
  readonly items: readonly StepListItem[];
  /** Set if the steps are a part of the story, whose other parts then get a segment each. */
  readonly story: StoryPlace | null | undefined;
}

/** A segment for each step. */
export function Steps({ items, story }: StepsProps) {
  if (items.length === 0 && !story) return null;
  const parts = story?.progress ?? [1];
  const current = items.length > 0 ? parts.findLastIndex((share) => share > 0) : -1;
  const list = (
    <ol key="steps" className={styles['steps']} aria-label="Steps">
      {items.map(({ label, state, isCurrent }, i) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: a step has no identity but its position.
          key={i}
          data-state={state}
          aria-current={isCurrent ? 'step' : undefined}
          aria-label={state === 'stuck' ? `${label} (stuck)` : undefined}
        >
          <span>{label}</span>
        </li>
      ))}
    </ol>
  );
  return (
    <div className={styles['progress']}>
      {parts.map((share, i) =>
        i === current ? (
          list
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: the story's parts never change places.
          <div key={i} className={styles['part']} data-state={share > 0 ? 'reached' : 'ahead'} />
        ),
      )}
    </div>
  );
}

import { type ReactNode, useContext, useId, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { BurstChoice } from '../../../../../analysis/compare/clusters/replica-race/bursts.ts';
import { startBurstRace } from '../../../../../app/compare-view/race-controls.ts';
import { burstChoice } from '../../../../../app/compare-view/replica-controls.ts';
import {
  APPLIER_CHOICES,
  BURST_RATES,
  LOG_SIZES_MB,
} from '../../../../../scenario/compare/burst.ts';
import { BYTES_PER_MB, DEFAULT_LOG_MB } from '../../../../../sim/mysql/config.ts';
import { formatNumber } from '../../../../../text/format.ts';
import { formatRedo } from '../../../../../text/redo-size.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { ViewControlsContext } from '../../../hooks/view-controls-context.ts';
import styles from './burst-controls.module.css';

interface Segment {
  readonly value: number;
  readonly text: string;
  /** Stands below the text, and explains it on a phone, which has no space for the control's label. */
  readonly unit: string;
  /** Takes the unit's place where the label is shown. */
  readonly note?: string;
  readonly title?: string;
}

const RATES = BURST_RATES.map((value) => ({ value, text: formatNumber(value), unit: 'writes/s' }));
const ONE_APPLIER = {
  text: 'one',
  unit: 'applier',
  note: 'in 2017',
  title: 'MySQL’s replica repeats one write at a time, as in the paper',
};
const FOUR_APPLIERS = {
  text: 'four',
  unit: 'appliers',
  note: 'today',
  title: 'MySQL’s replica repeats four writes at once, which is today’s default',
};
const APPLIERS = APPLIER_CHOICES.map((value) => ({
  value,
  ...(value === 1 ? ONE_APPLIER : FOUR_APPLIERS),
}));

const LOG_SIZES = LOG_SIZES_MB.map((value) => ({
  value,
  text: formatRedo(value * BYTES_PER_MB),
  unit: 'MySQL log',
  note: value === DEFAULT_LOG_MB ? 'default' : value < DEFAULT_LOG_MB ? 'small' : 'large',
}));

interface SegmentedProps {
  readonly label: string;
  readonly segments: readonly Segment[];
  readonly value: number;
  readonly isDisabled?: boolean;
  onChoose(value: number): void;
}

/** These are buttons, not radio buttons, because each starts a race, which an arrow key should not. */
function Segmented({ label, segments, value, isDisabled = false, onChoose }: SegmentedProps) {
  const id = useId();
  return (
    <div className={styles['control']} role="group" aria-labelledby={id}>
      <span id={id}>{label}</span>
      <div className={styles['segments']}>
        {segments.map((each) => (
          <button
            key={each.value}
            type="button"
            aria-pressed={each.value === value}
            title={each.title}
            aria-disabled={isDisabled}
            onClick={() => onChoose(each.value)}
          >
            {each.text} <small className={styles['unit']}>{each.unit}</small>
            <small className={styles['note']}>{each.note ?? each.unit}</small>
          </button>
        ))}
      </div>
    </div>
  );
}

/** Stands above the main button. */
function Controls({ children }: { readonly children: ReactNode }) {
  const { cell, setInUse } = useContext(ViewControlsContext) ?? {};
  useLayoutEffect(() => {
    setInUse?.(true);
    return () => setInUse?.(false);
  }, [setInUse]);
  const controls = (
    <div className={styles['controls']} data-burst-controls>
      {children}
    </div>
  );
  return cell ? createPortal(controls, cell) : null;
}

/** Each choice repeats “Crash during a burst”. */
export const LogSizeControl = (props: Pick<SegmentedProps, 'value' | 'onChoose'>) => (
  <Controls>
    <Segmented label="Crash again, with this size of MySQL’s log" segments={LOG_SIZES} {...props} />
  </Controls>
);

/** The burst and the appliers of a race, which follow from the run. */
export function BurstControls({ obstacle }: { readonly obstacle: string | null }) {
  const canRace = obstacle === null;
  const page = usePage();
  // While a race is being replaced, the run has neither the old choice nor the new one.
  const [pending, setPending] = useState<BurstChoice | null>(null);
  const choice = pending ?? burstChoice(page.app);
  const choose = async (next: BurstChoice): Promise<void> => {
    if (!canRace) return page.store.getState().toast(obstacle, { tone: 'problem' });
    setPending(next);
    await startBurstRace(page.app, next);
    setPending((latest) => (latest === next ? null : latest));
  };
  return (
    <Controls>
      <Segmented
        label="Burst before your word"
        segments={RATES}
        value={choice.perSecond}
        isDisabled={!canRace}
        onChoose={(perSecond) => void choose({ ...choice, perSecond })}
      />
      <Segmented
        label="MySQL’s appliers"
        segments={APPLIERS}
        value={choice.appliers}
        isDisabled={!canRace}
        onChoose={(appliers) => void choose({ ...choice, appliers })}
      />
    </Controls>
  );
}

import { useContext, useId, useState } from 'react';
import { createPortal } from 'react-dom';
import type { BurstChoice } from '../../../../../analysis/two-clusters/replica-race/bursts.ts';
import { APPLIER_CHOICES, BURST_RATES } from '../../../../../scenario/comparison/burst.ts';
import { formatNumber } from '../../../../../text/format.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { SandboxPageContext } from '../../../../questions/sandbox-context.ts';
import styles from './burst-controls.module.css';
import { startBurstRace } from './race-controls.ts';
import { burstChoice } from './replica-controls.ts';

interface Segment {
  readonly value: number;
  readonly text: string;
  /** Follows the text where there is space. */
  readonly note: string;
  /** Stands below the text on a phone, which has no space for the control's label. */
  readonly unit: string;
}

const RATES = BURST_RATES.map((value) => ({
  value,
  text: formatNumber(value),
  note: '',
  unit: 'writes/s',
}));
const APPLIERS = APPLIER_CHOICES.map((value) =>
  value === 1
    ? { value, text: 'one', note: ' (2017)', unit: 'applier' }
    : { value, text: 'four', note: ' (today)', unit: 'appliers' },
);

interface SegmentedProps {
  readonly label: string;
  readonly segments: readonly Segment[];
  readonly value: number;
  readonly isDisabled: boolean;
  onChoose(value: number): void;
}

/** These are buttons, not radio buttons, because each starts a race, which an arrow key should not. */
function Segmented({ label, segments, value, isDisabled, onChoose }: SegmentedProps) {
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
            aria-disabled={isDisabled}
            onClick={() => onChoose(each.value)}
          >
            {each.text}
            <span className={styles['note']}>{each.note}</span> <small>{each.unit}</small>
          </button>
        ))}
      </div>
    </div>
  );
}

/** The burst and the appliers of a race. They stand above the main button, and follow from the run. */
export function BurstControls({ canRace }: { readonly canRace: boolean }) {
  const page = usePage();
  const { bar } = useContext(SandboxPageContext)();
  // While a race is being replaced, the run has neither the old choice nor the new one.
  const [pending, setPending] = useState<BurstChoice | null>(null);
  const choice = pending ?? burstChoice(page);
  const choose = async (next: BurstChoice): Promise<void> => {
    if (!canRace) {
      page.store
        .getState()
        .toast('A race needs both replicas open, and both databases writing.', { tone: 'problem' });
      return;
    }
    setPending(next);
    await startBurstRace(page, next);
    setPending((latest) => (latest === next ? null : latest));
  };
  return createPortal(
    <div className={styles['controls']} data-burst-controls>
      <Segmented
        label="Burst before your word, in writes per second"
        segments={RATES}
        value={choice.perSecond}
        isDisabled={!canRace}
        onChoose={(perSecond) => void choose({ ...choice, perSecond })}
      />
      <Segmented
        label="Appliers: writes that MySQL’s replica repeats at once"
        segments={APPLIERS}
        value={choice.appliers}
        isDisabled={!canRace}
        onChoose={(appliers) => void choose({ ...choice, appliers })}
      />
    </div>,
    bar.root,
  );
}

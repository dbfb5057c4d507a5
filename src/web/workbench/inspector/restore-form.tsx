import { tickStep } from 'd3-array';
import { History } from 'lucide-react';
import { type FormEvent, useId, useState } from 'react';
import type { ObjectStoreView } from '../../../sim/aurora/volume/control-views.ts';
import { formatClockTime } from '../../../text/time.ts';
import { Button } from '../../kit/button.tsx';
import { useApplyAct } from '../hooks/use-run-action.ts';
import styles from './restore-form.module.css';

/**
 * Parses a time in milliseconds into whole microseconds. Returns null if the text is invalid or
 * outside the restorable range.
 */
function parseRestoreTimeUs(text: string, latestUs: number): number | null {
  const us = Math.round(Number(text.trim().replace(',', '.')) * 1_000);
  return text.trim() !== '' && us >= 0 && us <= latestUs ? us : null;
}

const formatMillis = (us: number): string => (us / 1_000).toFixed(3);

/** The slider stops at about this many round times, and at the latest one. The field takes any time. */
const SLIDER_STOPS = 50;

/** A form for point-in-time restore, up to the latest time that the backup covers. */
export function RestoreForm({ store }: { readonly store: ObjectStoreView }) {
  const intervene = useApplyAct();
  const id = useId();
  // Null until the user enters a time or goes to the slider. Until then, the form tracks the latest restorable time.
  const [input, setInput] = useState<string | null>(null);
  const latestUs = store.restorableToUs;
  const text = input ?? formatMillis(latestUs);
  const toUs = parseRestoreTimeUs(text, latestUs);
  const stepUs = Math.max(1_000, tickStep(0, latestUs, SLIDER_STOPS));
  const lastStop = Math.max(1, Math.ceil(latestUs / stepUs));
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (toUs !== null) intervene({ op: 'restore-volume', toUs });
  };
  return (
    <form className={styles['form']} onSubmit={submit} aria-label="Restore to a point in time">
      <label htmlFor={id}>Restore point (ms)</label>
      <input
        type="range"
        aria-label="Restore point"
        aria-valuetext={formatClockTime(toUs ?? latestUs)}
        min={0}
        step={1}
        max={lastStop}
        value={toUs !== null && toUs < latestUs ? Math.floor(toUs / stepUs) : lastStop}
        // A screen reader would speak each later time that the backup reaches.
        onFocus={() => setInput(text)}
        onChange={({ target }) =>
          setInput(formatMillis(Math.min(latestUs, Number(target.value) * stepUs)))
        }
      />
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        value={text}
        aria-invalid={toUs === null}
        aria-describedby={`${id}-says`}
        onChange={({ target }) => setInput(target.value)}
      />
      <Button icon={History} isSubmit aria-disabled={toUs === null}>
        Restore
      </Button>
      <p id={`${id}-says`}>
        {toUs === null
          ? `Enter a time from 0 to ${formatMillis(latestUs)} ms. Later times are not backed up yet.`
          : `Creates a new volume with the data as of ${formatClockTime(toUs)}.`}
      </p>
    </form>
  );
}

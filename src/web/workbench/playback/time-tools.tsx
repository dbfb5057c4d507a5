/** The tools add the clock's menu, Step, Skip and the speed to the strip below the picture. */

import { ChevronDown } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { setTickingText } from '../../../graphics/host/dom.ts';
import { formatClockTime, formatShortDuration } from '../../../text/time.ts';
import { formatPlaybackRate, formatRateDuration } from '../../kit/format.ts';
import { useAppState, useClockEffect, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useCommandState } from '../../kit/hooks/use-command-state.ts';
import type { StripTools } from '../../sandbox/strip/strip-controller.ts';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { SpeedMenu } from './speed-menu.tsx';
import styles from './time-tools.module.css';
import { TimeToolsMenu } from './time-tools-menu.tsx';

export function TimeTools() {
  return (
    <div className={styles['tools']}>
      <ClockButton />
      {/* Stepping by key event changes the caption with every click. */}
      <CommandLink id="next-beat" label="Step" />
      <CommandLink id="skip" label="Skip" name="Skip to what happens next" />
      <SpeedButton />
    </div>
  );
}

export function useStripTools(): StripTools {
  const { store } = usePage();
  const spacesEventsEvenly = useAppState(({ settings }) => settings.timeScale === 'beats');
  return useMemo(
    () => ({
      spacesEventsEvenly,
      narrate(us) {
        const { summary } = store.getState();
        if (us === undefined) return summary.caption;
        return summary.eventRows.findLast(({ position }) => position.timeUs <= us)?.sentence ?? '';
      },
      subscribe: (listener) =>
        store.subscribe(({ summary }, before) => summary !== before.summary && listener()),
    }),
    [store, spacesEventsEvenly],
  );
}

interface CommandLinkProps {
  readonly id: string;
  readonly label: string;
  readonly name?: string;
}

function CommandLink({ id, label, name }: CommandLinkProps) {
  const { title, keys, disabledReason, run } = useCommandState(id);
  return (
    <button
      type="button"
      className={styles['command']}
      data-counts-presses
      title={`${title} (${keys})`}
      aria-label={name}
      aria-disabled={disabledReason !== undefined}
      onClick={run}
    >
      {label}
    </button>
  );
}

/** Shows one dot for each enabled "Pause on" condition. */
function PauseOnDots() {
  const count = useAppState((state) => state.pauseOn.length);
  return (
    <span className={styles['marks']} aria-hidden="true">
      {Array.from({ length: count }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the dots are identical except for their position.
        <i key={index} />
      ))}
    </span>
  );
}

/** Shows the simulated time, and opens the time tools menu when clicked. */
function ClockButton() {
  return (
    <TimeToolsMenu
      trigger={
        <button
          data-printed
          type="button"
          className={styles['clock']}
          aria-label="Simulated time tools"
        >
          <span>
            <ClockDigits />
            <small>simulated</small>
          </span>
          <PauseOnDots />
          <ChevronDown className="icon" aria-hidden="true" />
        </button>
      }
    />
  );
}

/** Not a live region, because a screen reader would announce the time continuously. */
function ClockDigits() {
  const { player } = usePage();
  const digits = useRef<HTMLSpanElement>(null);
  useClockEffect(() => {
    if (digits.current) setTickingText(digits.current, formatClockTime(player.shownUs()));
  });
  return <span ref={digits} className={styles['digits']} />;
}

function SpeedButton() {
  const rateUs = useRunSummary((summary) => summary.rateUs);
  const slowBy = useRunSummary((summary) => summary.slowBy);
  const skipped = useRunSummary((summary) => summary.skipped);
  const isNarrow = useLayoutMode() !== 'wide';
  const label = isNarrow ? `${formatRateDuration(rateUs)}/s` : formatPlaybackRate(rateUs);
  const isSlow = slowBy >= 1.5;
  return (
    <SpeedMenu
      trigger={
        <button
          type="button"
          className={styles['speed']}
          aria-label={`Speed: ${label}`}
          data-slow={isSlow || undefined}
        >
          <span>
            {label}
            {skipped ? (
              <small>{`${isNarrow ? '' : '» '}skipped ${formatShortDuration(skipped.toUs - skipped.fromUs)}`}</small>
            ) : isSlow ? (
              <small>{`${Math.round(slowBy)}× slower${isNarrow ? '' : ' than set'}`}</small>
            ) : null}
          </span>
          <ChevronDown className="icon" aria-hidden="true" />
        </button>
      }
    />
  );
}

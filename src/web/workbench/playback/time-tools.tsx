/** The tools add the clock's menu, Step, Skip and the speed to the strip below the picture. */

import { range } from 'd3-array';
import { ChevronDown } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { PLAYBACK_RATES } from '../../../app/player/playback.ts';
import { setTickingText } from '../../../graphics/host/dom.ts';
import { formatClockTime, formatShortDuration } from '../../../text/time.ts';
import { formatPlaybackRate, formatRateDuration } from '../../kit/format.ts';
import { useAppState, useClockEffect, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useCommandState } from '../../kit/hooks/use-command-state.ts';
import { Menu } from '../../kit/menu/menu.tsx';
import { CommandItem, MenuChoice, MenuLabel, MenuSeparator } from '../../kit/menu/menu-items.tsx';
import type { StripTools } from '../../sandbox/strip/strip-controller.ts';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './time-tools.module.css';
import { TimeToolItems } from './time-tools-menu.tsx';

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

function CommandLink({ id, label, name }: { id: string; label: string; name?: string }) {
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
      {range(count).map((index) => (
        <i key={index} />
      ))}
    </span>
  );
}

function ClockButton() {
  const trigger = (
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
  );
  return (
    <Menu trigger={trigger} region="playback">
      <TimeToolItems />
    </Menu>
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

const RATE_OPTIONS = PLAYBACK_RATES.map((id, i) => ({
  id,
  label: formatRateDuration(id),
  keys: { 0: '<', [PLAYBACK_RATES.length - 1]: '>' }[i],
}));

function SpeedButton() {
  const { player } = usePage().app;
  const rateUs = useRunSummary((summary) => summary.rateUs);
  const slowBy = useRunSummary((summary) => summary.slowBy);
  const skipped = useRunSummary((summary) => summary.skipped);
  const isNarrow = useLayoutMode() !== 'wide';
  const label = isNarrow ? `${formatRateDuration(rateUs)}/s` : formatPlaybackRate(rateUs);
  const isSlow = slowBy >= 1.5;
  const slowNote = isSlow && `${Math.round(slowBy)}× slower${isNarrow ? '' : ' than set'}`;
  const note = skipped
    ? `${isNarrow ? '' : '» '}skipped ${formatShortDuration(skipped.toUs - skipped.fromUs)}`
    : slowNote;
  const trigger = (
    <button
      type="button"
      className={styles['speed']}
      aria-label={`Speed: ${label}`}
      data-slow={isSlow || undefined}
    >
      <span>
        {label}
        {note ? <small>{note}</small> : null}
      </span>
      <ChevronDown className="icon" aria-hidden="true" />
    </button>
  );
  return (
    <Menu trigger={trigger} region="playback">
      <MenuLabel>Simulated time per second</MenuLabel>
      <MenuChoice options={RATE_OPTIONS} selected={rateUs} onChoose={(us) => player.setRate(us)} />
      <MenuSeparator />
      <CommandItem id="guided-pace" isToggle />
      {isSlow ? <MenuLabel>Running {Math.round(slowBy)}× slower than selected</MenuLabel> : null}
    </Menu>
  );
}

/**
 * The playback bar: play, step and skip buttons, the timeline, the clock and the speed control. The
 * components read the run summary and control the `RunPlayer`, mostly through workbench commands.
 * `timeline-scale.ts` maps simulated time to a position on the timeline, either linearly or by key
 * event (an event that changes the caption). `timeline-state.ts` gathers what the timeline shows,
 * `paint-track.ts` draws its lanes on a canvas, and `timeline-text.ts` describes them in text.
 */
import { ChevronDown, ChevronsRight, Pause, Play, RotateCcw } from 'lucide-react';
import { useRef } from 'react';
import { setText } from '../../../graphics/host/dom.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/quantity-text.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { CommandButton } from '../../kit/command-button.tsx';
import { formatPlaybackRate, formatRateDuration } from '../../kit/format.ts';
import {
  useAppState,
  useClockEffect,
  useCommand,
  usePage,
  useRunSummary,
} from '../../kit/hooks/page.ts';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './playback.module.css';
import { SpeedMenu } from './speed-menu.tsx';
import { TimeToolsMenu } from './time-tools-menu.tsx';
import { TimelineTrack } from './timeline.tsx';

export function PlaybackBar() {
  // Highlights the skip button when the cluster only needs time to pass, for example to finish a
  // restart.
  const isAwaiting = useRunSummary(({ status }) => status.isAwaiting);
  return (
    <div
      className={styles['playback']}
      data-arrangement={useLayoutMode()}
      data-awaiting={isAwaiting || undefined}
    >
      <PlayButton />
      <StepButton />
      <CommandButton id="skip" icon={ChevronsRight} />
      <TimelineTrack />
      <ClockButton />
      <SpeedButton />
    </div>
  );
}

function PlayButton() {
  const command = useCommand('play');
  const moving = useRunSummary((summary) => summary.state !== 'paused');
  const replays = useRunSummary((summary) => summary.replays);
  const pausedIcon = replays ? RotateCcw : Play;
  return (
    <span className={styles['play']}>
      <IconButton
        kind="plain"
        icon={moving ? Pause : pausedIcon}
        label={command.title()}
        shortcut="K"
        onClick={() => void command.run()}
      />
      <PauseOnDots />
    </span>
  );
}

/** Steps by key event rather than by event, so that every click changes the caption. */
function StepButton() {
  const command = useCommand('next-beat');
  return (
    <span className={styles['step']}>
      <Button title={`${command.title()} (${command.keys[0]})`} onClick={() => void command.run()}>
        Step
      </Button>
    </span>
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
        <button data-printed type="button" className={styles['clock']} aria-label="Time tools">
          <span>
            <ClockDigits />
            <small>simulated</small>
          </span>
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
    if (digits.current) setText(digits.current, formatClockTime(player.shownUs()));
  });
  return <span ref={digits} className={styles['digits']} />;
}

function SpeedButton() {
  const rateUs = useRunSummary((summary) => summary.rateUs);
  const slowBy = useRunSummary((summary) => summary.slowBy);
  const skipped = useRunSummary((summary) => summary.skipped);
  const label = formatPlaybackRate(rateUs);
  const isNarrow = useLayoutMode() === 'narrow';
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
            {isNarrow ? `${formatRateDuration(rateUs)}/s` : label}
            {skipped ? (
              <small>» skipped {formatShortDuration(skipped.toUs - skipped.fromUs)}</small>
            ) : isSlow ? (
              <small>{Math.round(slowBy)}× slower than set</small>
            ) : null}
          </span>
          <ChevronDown className="icon" aria-hidden="true" />
        </button>
      }
    />
  );
}

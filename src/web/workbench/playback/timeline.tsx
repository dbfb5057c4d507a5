import { type PointerEvent, type RefObject, useRef, useState } from 'react';
import { resolveThemeColors } from '../../../graphics/scene/theme/palettes.ts';
import { formatSpokenClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { useAppState, useClockEffect, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useElementSize } from '../../kit/hooks/use-element-size.ts';
import { usePixelRatio } from '../../kit/hooks/use-media.ts';
import { useTheme } from '../../kit/hooks/use-theme.ts';
import { LoopHandles } from './loop-handles.tsx';
import { paintTimeline } from './paint-track.ts';
import styles from './timeline.module.css';
import { readTimelineState, type TimelineState } from './timeline-state.ts';
import { availabilityAt, describeAvailability } from './timeline-text.ts';
import { TimelineTooltip } from './timeline-tooltip.tsx';

/**
 * A slider that spans the whole run. The user seeks by dragging or with the arrow keys; dragging
 * pauses playback.
 */
export function TimelineTrack() {
  const page = usePage();
  const track = useRef<HTMLDivElement>(null);
  const loop = useRunSummary((summary) => summary.loop);
  const [hoverFraction, setHoverFraction] = useState<number | null>(null);
  const scrub = useScrub(track);
  useClockEffect(() => {
    const { caption } = page.store.getState().summary;
    if (track.current) setSliderValue(track.current, readTimelineState(page), caption);
  });

  const onPointerMove = (event: PointerEvent): void => {
    setHoverFraction(scrub.fractionAt(event.clientX));
    scrub.onPointerMove(event);
  };

  return (
    <div className={styles['line']} data-timeline>
      <div
        ref={track}
        // biome-ignore lint/a11y/useAriaPropsForRole: `setSliderValue` sets the value.
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        data-keys="timeline"
        className={styles['track']}
        onPointerDown={scrub.onPointerDown}
        onPointerMove={onPointerMove}
        onPointerLeave={() => setHoverFraction(null)}
      >
        <TimelinePicture container={track} />
        {hoverFraction === null ? null : (
          <span className={styles['tooltip']} style={{ '--at': `${100 * hoverFraction}%` }}>
            <TimelineTooltip fraction={hoverFraction} />
          </span>
        )}
      </div>
      {loop ? <LoopHandles loop={loop} track={track} /> : null}
    </div>
  );
}

/**
 * Sets the slider's value for screen readers. Its text is the time, the current caption, and any
 * loss of availability.
 */
function setSliderValue(
  slider: HTMLElement,
  { track, nowUs, edgeUs }: TimelineState,
  caption: string,
): void {
  const level = track && availabilityAt(track, nowUs);
  const availability =
    level && (level.writes !== 'available' || level.reads !== 'available')
      ? describeAvailability(level)
      : '';
  slider.ariaValueMax = String(edgeUs);
  slider.ariaValueNow = String(Math.floor(nowUs));
  slider.ariaValueText = [formatSpokenClockTime(nowUs), caption, availability]
    .filter((part) => part !== '')
    .join(', ');
}

/** The timeline's lanes and its thumb. */
function TimelinePicture({ container }: { readonly container: RefObject<HTMLElement | null> }) {
  const page = usePage();
  const canvas = useRef<HTMLCanvasElement>(null);
  const thumb = useRef<HTMLSpanElement>(null);
  const size = useElementSize(container);
  const theme = useTheme();
  const ratio = usePixelRatio();
  useAppState(({ settings }) => settings.timeScale);
  let paintedKey: unknown;
  useClockEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context || !thumb.current || !size) return;
    const state = readTimelineState(page);
    const fraction = Math.min(1, state.scale.toFraction(state.nowUs));
    const [width, height] = [Math.round(size.width * ratio), Math.round(size.height * ratio)];
    const { summary } = page.store.getState();
    // During slow playback, most ticks run no event and move the thumb by less than a pixel.
    const key =
      summary.state === 'playing' ? `${summary.count} ${Math.round(fraction * width)}` : summary;
    if (key === paintedKey) return;
    paintedKey = key;
    thumb.current.style.insetInlineStart = `${100 * fraction}%`;
    // Setting a canvas dimension clears the canvas and reallocates its buffer, so do it only when
    // the size has changed.
    if (context.canvas.width !== width) context.canvas.width = width;
    if (context.canvas.height !== height) context.canvas.height = height;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintTimeline(context, size, state, resolveThemeColors(theme));
  });
  return (
    <>
      <canvas ref={canvas} className={styles['canvas']} />
      <span ref={thumb} className={styles['thumb']} />
    </>
  );
}

/**
 * Returns pointer handlers for seeking; the command registry handles keyboard seeking. Scrubbing
 * runs at half speed when the pointer is 60 px or more from the track.
 */
function useScrub(track: RefObject<HTMLElement | null>) {
  const page = usePage();
  const { player } = page;
  // Track the drag position as a fraction of the width, not as a time. If it were a time, the drag
  // would get stuck where several key events share one timestamp.
  const last = useRef({ x: 0, fraction: 0 });
  const box = (): DOMRect => track.current?.getBoundingClientRect() ?? new DOMRect(0, 0, 1, 1);
  const clamp = (fraction: number): number => Math.min(1, Math.max(0, fraction));
  const fractionAt = (x: number): number => clamp((x - box().left) / box().width);
  const seek = (fraction: number): void => {
    const { scale, edgeUs } = readTimelineState(page);
    const us = Math.round(Math.min(edgeUs, scale.toUs(fraction)));
    player.seek(us >= edgeUs ? player.edge() : endOfInstant(us));
  };

  const onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    last.current = { x: event.clientX, fraction: fractionAt(event.clientX) };
    player.pause();
    seek(last.current.fraction);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const { top, bottom, width } = box();
    const distancePx = Math.max(top - event.clientY, event.clientY - bottom);
    const rate = distancePx >= 60 ? 0.5 : 1;
    const moved = ((event.clientX - last.current.x) / width) * rate;
    last.current = { x: event.clientX, fraction: clamp(last.current.fraction + moved) };
    seek(last.current.fraction);
  };
  return { fractionAt, onPointerDown, onPointerMove };
}

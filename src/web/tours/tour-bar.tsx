/**
 * The author's caption and the tour's controls. Beside the sandbox they fill the frame's column,
 * and other screens leave `--tour-height` free for them. The bar comes first in the document, so that
 * a screen reader starts with the author's words.
 */

import { range } from 'd3-array';
import {
  Fragment,
  type PropsWithChildren,
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { TourBarState, TourControls } from '../../app/tours/tour-controls.ts';
import type { TourState } from '../../app/tours/tour-player.ts';
import { setTickingText } from '../../graphics/host/dom.ts';
import { watchPrinting } from '../../graphics/host/printing.ts';
import { TALK_BODY } from '../../scenario/tours/talk.ts';
import { formatClockTime } from '../../text/time.ts';
import { buttonClass } from '../frame/button-class.ts';
import { eventTimelineOf } from '../frame/event-timeline.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { PlayButton } from '../frame/playback.tsx';
import stepStyles from '../frame/step-bar.module.css';
import { flag } from '../kit/class-names.ts';
import { useSandbox } from '../kit/hooks/sandbox.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import { useLatest, useListeners } from '../kit/hooks/use-listeners.ts';
import { Icon } from '../kit/icon.tsx';
import styles from './tour-bar.module.css';

/** A longer caption is set in smaller type, so that it covers about the same area. */
const SHORT_CAPTION_LENGTH = 110;
const MIN_CAPTION_SCALE = 0.55;
/** With more moments than this, their marks would be too close to tell apart. */
const MAX_MARKS = 18;
const LIVE_HEADING = '#headline[aria-live], [aria-live] > #headline';

const captionOf = ({ tour, index }: TourState): string => tour.moments[index]?.caption.trim() ?? '';
const countOf = ({ tour, index }: TourState): string =>
  `Moment ${index + 1} of ${tour.moments.length}`;
/** The talk's words are the app's own, so they are not quoted. */
const isQuoted = ({ body }: TourState): boolean => body !== TALK_BODY;

const returnLabelOf = (place: TourState): string =>
  isQuoted(place) ? 'Return to the tour' : 'Back to the talk';

/** How the bar shows the author's words. A note is one small line below the screen's own caption. */
export type QuoteRole = 'caption' | 'note' | 'none';

interface TourBarProps extends PropsWithChildren {
  readonly controls: TourControls;
  readonly state: TourBarState;
  readonly isPresenting?: boolean;
  readonly quoteRole?: QuoteRole | undefined;
  /** True while the screen's picture is being simulated, apart from any seek. */
  readonly isPending?: boolean;
  readonly links?: ReactNode;
  /** The headline on screen, which stands in for a missing caption. */
  headline(): string;
}

/** The children form a further row, below the controls. */
export function TourBar({
  controls,
  state,
  isPresenting,
  quoteRole = state.isOnDetour ? 'none' : 'caption',
  isPending = false,
  links,
  headline,
  children,
}: TourBarProps) {
  const { player } = useSandbox().playing;
  const { place, replacesControls, hasLeft, hasLessonStep, isOnDetour } = state;
  const next = useRef<HTMLButtonElement>(null);
  const root = useFocusFallback<HTMLElement>(next);
  useReservedSpace(root);
  const isEnd = !hasLessonStep && !place.tour.moments[place.index + 1];
  return (
    <section
      ref={root}
      id="tour"
      className={styles['bar']}
      aria-label="Tour"
      tabIndex={-1}
      data-playback=""
      data-large={flag(replacesControls)}
      data-presenting={flag(isPresenting)}
      data-quoted={flag(isQuoted(place))}
      data-uncaptioned={flag(quoteRole === 'none' || !captionOf(place))}
      data-note={flag(quoteRole === 'note')}
      data-detour={flag(isOnDetour)}
      data-wants-controls={flag(state.wantsControls)}
    >
      <Quote place={place} isHidden={quoteRole === 'none'} isPending={isPending} />
      <div className={styles['steps']}>
        <FrameButton
          aria-label="Previous moment"
          data-counts-presses
          title="Previous moment"
          aria-disabled={place.index === 0}
          onClick={() => controls.step(-1)}
        >
          <Icon name="back" />
        </FrameButton>
        <FrameButton
          ref={next}
          kind="filled"
          aria-disabled={isEnd}
          data-next=""
          data-counts-presses
          onClick={() => controls.step(1)}
        >
          {isEnd ? (
            'End of tour'
          ) : (
            <>
              {hasLessonStep ? 'Forward' : 'Next moment'}
              <Icon name="next" />
            </>
          )}
        </FrameButton>
        {replacesControls ? (
          <PlayButton timeline={eventTimelineOf(player)} className={buttonClass('line')} />
        ) : null}
      </div>
      <div className={styles['progress']}>
        <Marks place={place} controls={controls} />
        <span className={styles['count']}>{countOf(place)}</span>
        {replacesControls ? <Clock /> : null}
      </div>
      <div className={styles['explore']}>
        {replacesControls || hasLeft ? (
          <FrameButton onClick={() => controls.toggleExploring()}>
            {hasLeft ? returnLabelOf(place) : 'Explore from here'}
          </FrameButton>
        ) : null}
      </div>
      <div className={styles['links']}>{links}</div>
      {children}
      <Announcement place={place} headline={headline} />
    </section>
  );
}

function useReservedSpace(root: RefObject<HTMLElement | null>): void {
  const reserve = (): void =>
    document.documentElement.style.setProperty(
      '--tour-height',
      root.current && `${root.current.offsetHeight}px`,
    );
  useLayoutEffect(reserve);
  useListeners(root, (bar, signal) => {
    // Resizing the screen from within the observer's callback would be reported as a loop.
    const observer = new ResizeObserver(() => requestAnimationFrame(reserve));
    observer.observe(bar);
    watchPrinting(reserve, signal);
    signal.addEventListener('abort', () => {
      observer.disconnect();
      document.documentElement.style.removeProperty('--tour-height');
    });
  });
}

interface QuoteProps {
  readonly place: TourState;
  readonly isHidden: boolean;
  readonly isPending: boolean;
}

/** True until the moment's picture first appears. Slow playback ends with a seek, which must not blink the caption. */
function useIsEarly(place: TourState, isPending: boolean): boolean {
  const { player } = useSandbox().playing;
  const isSeeking = useFollowed([player], () => player.state() === 'seeking');
  const isUnready = isPending || (isSeeking && place.phase === 'arriving');
  const shownPlace = useRef<TourState>(null);
  useLayoutEffect(() => {
    if (!isUnready) shownPlace.current = place;
  });
  return isUnready && shownPlace.current !== place;
}

function Quote({ place, isHidden, isPending }: QuoteProps) {
  const isEarly = useIsEarly(place, isPending);
  const caption = captionOf(place);
  const quote = useRef<HTMLQuoteElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each caption is shown from its start.
  useLayoutEffect(() => {
    if (quote.current) quote.current.scrollTop = 0;
  }, [caption]);
  const scale = Math.max(MIN_CAPTION_SCALE, Math.sqrt(SHORT_CAPTION_LENGTH / caption.length));
  // `dir` also isolates the author's text, so that it cannot reorder the words around it.
  return (
    <figure className={styles['quote']} hidden={isHidden}>
      <figcaption>
        <cite dir="auto">{place.tour.title}</cite>
        {isQuoted(place) ? (
          <span>{`The tour’s author ${caption ? 'writes:' : 'chose this moment.'}`}</span>
        ) : null}
      </figcaption>
      <blockquote
        ref={quote}
        className={styles['caption']}
        dir="auto"
        tabIndex={0}
        hidden={!caption}
        data-early={flag(isEarly)}
        style={{ '--caption-scale': Math.min(1, scale) }}
      >
        {caption}
      </blockquote>
    </figure>
  );
}

/** Shows a mark for each moment or, in a long tour, for those near the current one. */
function Marks({ place, controls }: { place: TourState; controls: TourControls }) {
  const { tour, index: current } = place;
  const total = tour.moments.length;
  const length = Math.min(total, MAX_MARKS);
  const first = Math.max(0, Math.min(current - MAX_MARKS / 2, total - length));
  const list = useRef<HTMLOListElement>(null);
  const hadFocus = list.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus) list.current?.querySelector<HTMLElement>('button[aria-current]')?.focus();
  });
  return (
    <ol ref={list} className={`${stepStyles['steps']} ${styles['marks']}`}>
      {range(first, first + length).map((index) => {
        const label = `Moment ${index + 1}`;
        const step = index === current ? 'step' : undefined;
        // The arrow keys move between moments, so one tab stop is enough.
        return (
          <li key={index} data-state={index <= current ? 'reached' : 'ahead'} aria-current={step}>
            <button
              type="button"
              aria-label={label}
              title={label}
              aria-current={step}
              tabIndex={step ? 0 : -1}
              onClick={() => controls.tours.go(index)}
            />
          </li>
        );
      })}
    </ol>
  );
}

function Clock() {
  const { player } = useSandbox().playing;
  const digits = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const update = (): void => {
      if (digits.current)
        setTickingText(digits.current, formatClockTime(Math.floor(player.shownUs())));
    };
    update();
    return player.subscribe(update);
  }, [player]);
  return <bdi ref={digits} className={styles['clock']} title="Simulated time" translate="no" />;
}

/** A screen reader announces a change to a headline, but not the first headline of a new screen. */
function Announcement({ place, headline }: { readonly place: TourState; headline(): string }) {
  const { player } = useSandbox().playing;
  const [count, caption] = [countOf(place), captionOf(place)];
  const words = isQuoted(place) ? `The author writes: ${caption}` : caption;
  // biome-ignore lint/correctness/useExhaustiveDependencies: this is read while the previous moment's screen is still there.
  const moment = useMemo(
    () => ({ previousHeading: document.querySelector(LIVE_HEADING) }),
    [place.tour, place.index],
  );
  const [said, say] = useState<{ readonly moment: object; readonly text: string }>();
  const readHeadline = useLatest(headline);
  useEffect(() => {
    if (place.phase === 'exploring' || caption) return;
    // The screen has rendered by the next frame.
    const request = requestAnimationFrame(() => {
      if (!moment.previousHeading?.isConnected && player.state() !== 'seeking')
        say({ moment, text: readHeadline.current() });
    });
    return () => cancelAnimationFrame(request);
  }, [place, caption, moment, player, readHeadline]);
  const rest = caption ? words : said?.moment === moment && said.text;
  const text = rest ? `${count}. ${rest}` : count;
  return (
    <p className="visually-hidden" aria-live="polite">
      <Fragment key={text}>{text}</Fragment>
    </p>
  );
}

/** Lays the run's account out for `strip-drawing.tsx`, and interprets the input on the strip's slider. */

import type { RefObject } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { Commit } from '../../../analysis/account/clients/experience.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { hasCaveat, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import { isSamePeriod } from '../../../app/clock/refresh-period.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { captionText } from '../../../app/sandbox/shown-state.ts';
import { eventAxis, type StripAxis, timeAxis } from '../../../app/sandbox/strip/axis.ts';
import { commitAt, commitNear, DOT_REACH_PX } from '../../../app/sandbox/strip/commit-dots.ts';
import { expectedFailoverUs } from '../../../app/sandbox/strip/failover-axis.ts';
import { type Axis, NARROW_PX } from '../../../app/sandbox/strip/knots.ts';
import {
  GRIP_PX,
  type Lane,
  layOutRow,
  listLanes,
  noteOf,
  withUnstatedCaveats,
} from '../../../app/sandbox/strip/lanes.ts';
import {
  type Box,
  layOutMarks,
  type Mark,
  placeMarks,
  type StripSpace,
} from '../../../app/sandbox/strip/layout.ts';
import { layOutPhaseNames } from '../../../app/sandbox/strip/phase-bars.ts';
import { selectAction } from '../../../app/sandbox/strip/selection.ts';
import { sharedAxisOf } from '../../../app/sandbox/strip/shared-axis.ts';
import {
  describeBar,
  describeCommit,
  describeEntries,
  describeTime,
} from '../../../app/sandbox/strip/strip-text.ts';
import { borrowIdleTime, requestsOf } from '../../../app/sandbox/strip/widen-writes.ts';
import { deepEqual } from '../../../base/json-values.ts';
import { areSameInputs } from '../../../base/memoize.ts';
import { setTickingText } from '../../../graphics/host/dom.ts';
import { fractionAt } from '../../../graphics/host/drag.ts';
import { createTextMeasurer } from '../../../graphics/render/measure.ts';
import { fontFamilies } from '../../../graphics/scene/theme/tokens.ts';
import {
  endOfInstant,
  type Micros,
  type Position,
  START_POSITION,
} from '../../../sim/engine/time.ts';
import { formatClockTime, formatSpokenClockTime } from '../../../text/time.ts';
import { holdsSpokenValue, TIME_REFRESH_MS } from '../../frame/playback-controls.ts';
import { stopAll } from '../../kit/stop-all.ts';
import { bindKeys, bindScrubbing, SLIDER_STEPS } from './scrubbing.ts';

/** The layout's pixels are those of this font size, and grow with the user's text size. */
const FONT_PX = 12;
const FONT = `600 ${FONT_PX}px ${fontFamilies.ui}`;
const NAME_GAP_PX = 8;
const MARKS_HEIGHT_PX = 20;
const FINGER_REACH_PX = 16;
/** A phone's panel hides the strip. A view then still needs an axis, of about this width. */
const HIDDEN_WIDTH_PX = 360;

/** What “All tools” adds to the strip. */
export interface StripTools {
  readonly spacesEventsEvenly: boolean;
  /** Narrates the latest event up to a time, or else the current event. Empty if it is unknown. */
  narrate(us?: number): string;
  /** Calls `listener` when `narrate` may have something new to say. */
  subscribe(listener: () => void): () => void;
}

interface DrawnLane extends Pick<Lane, 'name' | 'requests' | 'isTall'> {
  readonly key: number;
  readonly boxes: readonly Box[];
}

interface StripView {
  readonly rows: {
    readonly marks: readonly Box[];
    readonly lanes: readonly DrawnLane[];
    readonly widthPx: number;
  };
  readonly note: { readonly text: string; readonly isDisplaced: boolean };
  readonly tooltip: { readonly text: string; readonly fraction: number };
  /** The write at the handle, if it can be stepped through. */
  readonly offer: { readonly commit: Commit; readonly fraction: number } | null;
}

/** The elements that follow playback without a render. */
interface StripElements {
  readonly slider: HTMLInputElement;
  readonly rows: HTMLElement;
  readonly handle: HTMLElement;
  readonly digits: RefObject<HTMLElement | null>;
}

const NO_TOOLTIP = { text: '', fraction: 0 };

export class StripController {
  readonly view = createStore<StripView>(() => ({
    rows: { marks: [], lanes: [], widthPx: 1 },
    note: { text: '', isDisplaced: false },
    tooltip: NO_TOOLTIP,
    offer: null,
  }));
  readonly #sandbox: SandboxController;
  readonly #player: ReadonlyPlayer;
  readonly #feed;
  readonly #shared;
  readonly #measurer = createTextMeasurer();
  readonly #measure = (text: string): number => this.#measurer.measure(text, FONT);
  #elements: StripElements | undefined;
  #tools: StripTools | undefined;
  #stripAxis: StripAxis = timeAxis([], 0, 0);
  #drawn: { space: StripSpace; lanes: readonly Lane[]; marks: readonly Mark[] } | undefined;
  #widthPx = 0;
  #axisWidthPx = 0;
  #drawnInputs: readonly unknown[] = [];
  #renderedMs = Number.NEGATIVE_INFINITY;
  #movedMs = Number.NEGATIVE_INFINITY;
  #handleFraction = -1;

  constructor(sandbox: SandboxController) {
    this.#sandbox = sandbox;
    this.#player = sandbox.playing.player;
    this.#feed = accountFeedOf(sandbox.playing).state;
    this.#shared = sharedAxisOf(sandbox);
  }

  /** Follows the run and the user's input until `signal` aborts. */
  attach(elements: StripElements, signal: AbortSignal): void {
    const { slider, rows } = elements;
    this.#elements = elements;
    slider.max = String(SLIDER_STEPS);
    this.#listen(elements, signal);
    const measure = (): void => {
      const fontPx = Number.parseFloat(getComputedStyle(rows).fontSize) || FONT_PX;
      this.#widthPx = (rows.clientWidth * FONT_PX) / fontPx;
      this.#drawnInputs = [];
    };
    const resize = (): void => {
      if (signal.aborted) return;
      measure();
      this.#render(true);
    };
    measure();
    // Drawing can resize the slider, which the tracks observe, so it waits until observers have run.
    const observer = new ResizeObserver(() => requestAnimationFrame(resize));
    observer.observe(rows);
    const onFontsLoaded = (): void => {
      this.#measurer.clearCache();
      resize();
    };
    document.fonts.addEventListener('loadingdone', onFontsLoaded, { signal });
    signal.addEventListener('abort', stopAll([...this.#followRun(), () => observer.disconnect()]));
  }

  #followRun(): readonly (() => void)[] {
    const player = this.#player;
    // A new account can wait for the tools' next refresh, but not for the next still frame.
    const onNews = (): void => this.#render(!this.#tools || this.#sandbox.playing.reducedMotion());
    return [
      this.#sandbox.frames.subscribe(() => this.#render()),
      ...[this.#feed, mysqlAccountStoreOf(player), shownCaveatsOf(player)].map((store) =>
        store.subscribe(onNews),
      ),
      this.#shared.subscribe(({ isDragging, isShared }, before) => {
        if (isDragging === before.isDragging && isShared === before.isShared) return;
        this.#show('tooltip', NO_TOOLTIP);
        this.#render(true);
      }),
    ];
  }

  #listen({ slider, handle }: StripElements, signal: AbortSignal): void {
    const { playing } = this.#sandbox;
    bindKeys(slider, playing, signal);
    bindScrubbing(slider, {
      handle,
      signal,
      press: (event) => {
        const { timeUs, n } =
          this.#markAt(slider, event)?.entries[0]?.at ??
          this.#dotAt(slider, event) ??
          this.#positionAt(fractionAt(slider, event));
        playing.director.pauseAt({ timeUs, n });
      },
      moveTo: (fraction) => playing.director.pauseAt(this.#positionAt(fraction)),
      setDragging: (isDragging) => this.#shared.setState({ isDragging }),
    });
    slider.addEventListener('pointermove', (event) => this.#showTooltip(slider, event), { signal });
    for (const type of ['pointerleave', 'keydown'])
      slider.addEventListener(type, () => this.#show('tooltip', NO_TOOLTIP), { signal });
  }

  /** Returns a function that stops following them. */
  followTools(tools: StripTools | undefined): (() => void) | undefined {
    this.#tools = tools;
    this.#render(true);
    return tools?.subscribe(() => this.#render());
  }

  #show<K extends keyof StripView>(key: K, value: StripView[K]): void {
    if (!deepEqual(value, this.view.getState()[key])) this.view.setState({ [key]: value });
  }

  get axis(): Axis {
    return this.#stripAxis.axis;
  }

  get #isDragging(): boolean {
    return this.#shared.getState().isDragging;
  }

  get #mysql(): MysqlAccount | null {
    return mysqlAccountStoreOf(this.#player).getState();
  }

  /** During playback, most frames only move the handle. */
  #render(isUrgent = false): void {
    const elements = this.#elements;
    if (!elements) return;
    const nowMs = performance.now();
    const canWait = !isUrgent && this.#player.isPlaying();
    // With the tools, the page is large, and any change to it costs a third of a frame's work.
    if (canWait && this.#tools && isSamePeriod(nowMs, this.#movedMs)) return;
    this.#movedMs = nowMs;
    if (!canWait || nowMs - this.#renderedMs >= TIME_REFRESH_MS) {
      this.#renderedMs = nowMs;
      this.#draw();
      this.#renderValue(elements);
    }
    const fraction = this.axis(this.#player.shownUs());
    if (Math.abs(fraction - this.#handleFraction) * this.#axisWidthPx < 0.5) return;
    this.#handleFraction = fraction;
    elements.handle.style.transform = `translateX(${100 * fraction}cqi)`;
    this.#shared.setState({ playhead: fraction });
  }

  #draw(): void {
    const [player, tools] = [this.#player, this.#tools];
    const state = this.#feed.getState();
    const edgeUs = player.edge().timeUs;
    const mysql = this.#mysql;
    const stated = this.#statedCaveats();
    const modes = [tools, this.#isDragging, this.#hasNames()];
    const selection = selectAction(state.account?.entries ?? [], player.destination());
    const inputs = [state, mysql, stated, edgeUs, player.run(), selection?.entry, ...modes];
    if (areSameInputs(inputs, this.#drawnInputs)) return;
    this.#drawnInputs = inputs;
    if (this.#widthPx === 0 && !tools) return;

    const { account, original, isBehind } = state;
    const accounts = [account, original].filter((each) => each !== null);
    if (!this.#isDragging) this.#layOutAxis(accounts, edgeUs);
    // The account trails playback by a moment, which must not show as a flickering gap.
    const untilUs = account && isBehind ? account.untilUs : edgeUs;
    const space = this.#space();
    const { axis, spans } = this.#stripAxis;
    const marks = placeMarks(space, account?.entries ?? []);
    const lanes = withUnstatedCaveats(listLanes(accounts, mysql, spans, selection), stated);
    if (this.#widthPx > 0) this.#drawRows(space, lanes, marks, untilUs, selection?.entry);
    const [{ widthPx }, widened] = [space, requestsOf(spans)];
    this.#shared.setState({
      drawing: { axis, widened, widthPx, account, isBehind, untilUs, marks },
    });
  }

  #drawRows(
    space: StripSpace,
    lanes: readonly Lane[],
    marks: readonly Mark[],
    untilUs: Micros,
    selected: AccountEntry | undefined,
  ): void {
    const hasNames = this.#hasNames() || lanes.length > 1;
    const drawn = lanes.map((lane, key) => {
      const { name, requests, isTall } = lane;
      const boxes = layOutRow(space, lane, untilUs);
      return { key, name: hasNames ? name : '', requests, isTall, boxes };
    });
    const above = layOutMarks(space, marks, selected);
    const laneBoxes = drawn.flatMap(({ boxes }) => boxes);
    const phaseNames = layOutPhaseNames(space, laneBoxes, above);
    this.#show('rows', { marks: [...above, ...phaseNames], lanes: drawn, widthPx: space.widthPx });
    this.#drawn = { space, lanes, marks };
  }

  /** Fits the note beside the handle's grip, at the other end if the grip is near. */
  #placeNote(handlePx: number): void {
    if (!this.#drawn) return;
    const { space, lanes } = this.#drawn;
    const text = noteOf(space, lanes, Math.max(handlePx, space.widthPx - handlePx) - GRIP_PX);
    const notePx = Math.min(space.measure(text) + GRIP_PX, space.widthPx / 2);
    this.#show('note', { text, isDisplaced: handlePx < notePx });
  }

  /** Leaves out the caption's other sentences, whose changes need no new drawing. */
  #statedCaveats(): string {
    const { picture, list } = shownCaveatsOf(this.#player).getState();
    return [
      picture,
      list,
      ...splitSentences(captionText(this.#sandbox.state.getState())).filter(hasCaveat),
    ].join(' ');
  }

  /** A narrow strip leaves out the name of its only lane. */
  #hasNames(): boolean {
    return this.#widthPx >= NARROW_PX || this.#shared.getState().isShared;
  }

  #space(): StripSpace {
    const isNarrow = this.#widthPx < NARROW_PX;
    return { ...this.#stripAxis, widthPx: this.#axisWidthPx, isNarrow, measure: this.#measure };
  }

  #layOutAxis(accounts: readonly Account[], edgeUs: Micros): void {
    const tools = this.#tools;
    const lanes = listLanes(accounts, this.#mysql);
    const names = lanes.map(({ name }) => this.#measure(name) + NAME_GAP_PX);
    const namesPx = this.#hasNames() || lanes.length > 1 ? Math.ceil(Math.max(0, ...names)) : 0;
    this.#elements?.slider
      .closest('section')
      ?.style.setProperty('--names-width', `${namesPx / FONT_PX}em`);
    this.#axisWidthPx = (this.#widthPx || HIDDEN_WIDTH_PX) - namesPx;
    const failoverUs = expectedFailoverUs(this.#player.run().scenario.config);
    const plain = tools?.spacesEventsEvenly
      ? eventAxis(this.#player, edgeUs)
      : timeAxis(accounts, edgeUs, this.#axisWidthPx, this.#mysql, failoverUs);
    // With the tools, the user chooses between time and events.
    this.#stripAxis =
      accounts[0] && !tools
        ? { ...plain, axis: borrowIdleTime(plain.axis, accounts[0], this.#axisWidthPx) }
        : plain;
  }

  #renderValue({ slider, digits }: StripElements): void {
    const [us, { account }] = [this.#player.shownUs(), this.#feed.getState()];
    this.#placeNote(this.axis(us) * this.#axisWidthPx);
    if (digits.current) setTickingText(digits.current, formatClockTime(us));
    const isAtRest = account && this.#player.state() === 'paused' && !this.#isDragging;
    const atHandle = isAtRest ? commitAt(this.#space(), account.commits, us) : undefined;
    const commit = atHandle?.arrivalCount ? atHandle : undefined;
    this.#show('offer', commit ? { commit, fraction: this.axis(commit.timeUs) } : null);
    if (holdsSpokenValue(slider, this.#player)) return;
    slider.value = String(Math.round(SLIDER_STEPS * this.axis(us)));
    const offer = commit
      ? `at ${describeCommit(commit)}. Enter steps through it`
      : this.#describeBar(us);
    const facts = [this.#tools?.narrate(), ...describeTime(account, us, this.#mysql), offer];
    slider.ariaValueText = [`${formatSpokenClockTime(us)} simulated`, ...facts]
      .filter(Boolean)
      .join(', ');
  }

  #positionAt(fraction: number): Position {
    return fraction <= 0 ? START_POSITION : endOfInstant(Math.round(this.axis.invert(fraction)));
  }

  #dotAt(slider: HTMLElement, event: PointerEvent): Commit | undefined {
    const { account } = this.#feed.getState();
    // The second lane has the reads, or the run that this one is compared with.
    const below = this.#elements?.rows.querySelector('[data-lanes] > :nth-child(2)');
    if (!account || event.clientY >= (below?.getBoundingClientRect().top ?? Infinity))
      return undefined;
    const us = this.axis.invert(fractionAt(slider, event));
    const reachPx = event.pointerType === 'touch' ? FINGER_REACH_PX : DOT_REACH_PX;
    return commitNear(this.#space(), account.commits, us, reachPx);
  }

  #markAt(slider: HTMLElement, event: PointerEvent): Mark | undefined {
    const { left, top, width } = slider.getBoundingClientRect();
    const zoom = width / this.#axisWidthPx;
    const [x, y] = [(event.clientX - left) / zoom, (event.clientY - top) / zoom];
    return this.#drawn?.marks.find(
      (mark) => y < MARKS_HEIGHT_PX && mark.left <= x && x <= mark.right,
    );
  }

  #showTooltip(slider: HTMLElement, event: PointerEvent): void {
    const fraction = fractionAt(slider, event);
    // A drag shows its result in the picture, which a tooltip would cover.
    const lines = this.#isDragging ? [] : this.#describe(slider, event, this.axis.invert(fraction));
    this.#show('tooltip', { text: lines.filter(Boolean).join('\n'), fraction });
  }

  #describeBar(us: Micros): string {
    return describeBar(requestsOf(this.#stripAxis.spans), us);
  }

  #describe(slider: HTMLElement, event: PointerEvent, us: Micros): readonly string[] {
    const [mark, dot] = [this.#markAt(slider, event), this.#dotAt(slider, event)];
    if (mark) return describeEntries(mark.entries);
    if (!dot && us > this.#player.edge().timeUs) return [`Skip ahead to ${formatClockTime(us)}`];
    const facts = describeTime(this.#feed.getState().account, us, this.#mysql);
    if (dot && !this.#tools)
      return [
        `${formatClockTime(dot.timeUs)}: ${describeCommit(dot)}`,
        dot.arrivalCount && !deepEqual(dot, this.view.getState().offer?.commit)
          ? 'Select it to step through it'
          : '',
      ];
    return [
      formatClockTime(us),
      ...facts,
      dot ? describeCommit(dot) : this.#describeBar(us),
      this.#tools?.narrate(us) ?? '',
    ];
  }
}

/**
 * The strip is the sandbox's timeline. It draws the run's account: the actions above what clients
 * experienced. The playback bar's native slider lies on top of it, unseen, and takes all input.
 */

import type { Account } from '../../../analysis/account/account.ts';
import type { Commit } from '../../../analysis/account/clients/experience.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { hasCaveat, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import { isSamePeriod } from '../../../app/clock/refresh-period.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { eventAxis, type StripAxis, timeAxis } from '../../../app/sandbox/strip/axis.ts';
import { commitAt, commitNear, DOT_REACH_PX } from '../../../app/sandbox/strip/commit-dots.ts';
import { expectedFailoverUs } from '../../../app/sandbox/strip/failover-axis.ts';
import { type Axis, NARROW_PX } from '../../../app/sandbox/strip/knots.ts';
import { type Mark, placeMarks, type StripSpace } from '../../../app/sandbox/strip/layout.ts';
import {
  describeBar,
  describeCommit,
  describeEntries,
  describeTime,
} from '../../../app/sandbox/strip/strip-text.ts';
import { borrowIdleTime, requestsOf } from '../../../app/sandbox/strip/widen-writes.ts';
import { createElement, setText, setTickingText } from '../../../graphics/host/dom.ts';
import { fractionAt } from '../../../graphics/host/drag.ts';
import { fontFamilies } from '../../../graphics/scene/theme/tokens.ts';
import {
  formatClockTime,
  formatSpokenClockTime,
} from '../../../sim/aurora/narration/clock-text.ts';
import {
  endOfInstant,
  type Micros,
  type Position,
  START_POSITION,
} from '../../../sim/engine/time.ts';
import { focusMainButton } from '../../frame/bar.ts';
import type { PlaybackBar } from '../../frame/playback-bar.ts';
import { holdsSpokenValue, TIME_REFRESH_MS } from '../../frame/playback-controls.ts';
import type { SandboxPage } from '../sandbox-page.ts';
import { bindLoopHandle } from './loop-handles.ts';
import { bindKeys, bindScrubbing, SLIDER_STEPS } from './scrubbing.ts';
import { sharedAxisOf } from './shared-axis.ts';
import { StepButton } from './step-button.ts';
import styles from './strip.module.css';
import { listLanes, percent, StripRows, withUnstatedCaveats } from './strip-rows.ts';

/** The layout's pixels are those of this font size, and grow with the user's text size. */
const FONT_PX = 12;
const FONT = `600 ${FONT_PX}px ${fontFamilies.ui}`;
const NAME_GAP_PX = 8;
const MARKS_HEIGHT_PX = 20;
const FINGER_REACH_PX = 16;
/** A phone's panel hides the strip. A view then still needs an axis, of about this width. */
const HIDDEN_WIDTH_PX = 360;

class Strip {
  readonly stepButton: StepButton;
  readonly #bar: PlaybackBar;
  readonly #player: RunPlayer;
  readonly #feed;
  readonly #caption: SandboxPage['captionBox'];
  readonly #shared;
  readonly #measure: (text: string) => number;
  readonly #rows = new StripRows();
  readonly #handle = createElement('div', styles['handle']);
  readonly #tooltip = createElement('div', styles['tooltip']);
  readonly #overlay = createElement(
    'div',
    styles['overlay'],
    createElement('div', styles['rail'], this.#handle),
    this.#tooltip,
  );
  readonly #renderLoop: readonly (() => void)[];
  #stripAxis: StripAxis = timeAxis([], 0, 0);
  #widthPx = 0;
  #axisWidthPx = 0;
  #drawnInputs: readonly unknown[] = [];
  #renderedMs = Number.NEGATIVE_INFINITY;
  #movedMs = Number.NEGATIVE_INFINITY;
  #handleFraction = -1;

  constructor(page: SandboxPage) {
    const { bar, playerHandle, host, presenter } = page;
    const { player } = playerHandle;
    const { slider } = bar.playback;
    this.#bar = bar.playback;
    this.#player = player;
    this.#caption = page.captionBox;
    this.#feed = accountFeedOf(playerHandle).state;
    this.#shared = sharedAxisOf(page);
    this.#measure = (text) => host.viewport.measure(text, FONT);
    const { root } = this.#rows;
    // The slider stays in the page, so it keeps the focus.
    slider.before(root);
    slider.after(this.#overlay);
    slider.max = String(SLIDER_STEPS);
    this.#bar.strip.classList.add(styles['strip'] ?? '');
    this.#handle.toggleAttribute('data-handle');
    this.#tooltip.ariaHidden = 'true';

    this.stepButton = new StepButton(slider, ({ arrivalCount }) => {
      focusMainButton();
      if (arrivalCount) void presenter.controls.showWrite(arrivalCount);
    });
    this.#tooltip.before(this.stepButton.root);

    const setDragging = (isDragging: boolean): void => this.#shared.setState({ isDragging });
    this.#shared.subscribe(({ isDragging, isShared }, before) => {
      if (isDragging === before.isDragging && isShared === before.isShared) return;
      setText(this.#tooltip, '');
      this.#handle.toggleAttribute('data-shared', isShared);
      this.render(true);
    });
    bindKeys(slider, player);
    bindScrubbing(slider, {
      handle: this.#handle,
      press: (event) => {
        const { timeUs, n } =
          this.#markAt(event)?.entries[0]?.at ??
          this.#dotAt(event) ??
          this.#positionAt(fractionAt(slider, event));
        this.#seek({ timeUs, n });
      },
      moveTo: (fraction) => this.#seek(this.#positionAt(fraction)),
      setDragging,
    });
    const loopHost = {
      player,
      slider,
      overlay: this.#overlay,
      axis: () => this.#axis,
      setDragging,
    };
    this.#renderLoop = [bindLoopHandle('fromUs', loopHost), bindLoopHandle('toUs', loopHost)];
    slider.addEventListener('pointermove', (event) => this.#showTooltip(event));
    for (const type of ['pointerleave', 'keydown'])
      slider.addEventListener(type, () => setText(this.#tooltip, ''));

    const resize = (): void => {
      const fontPx = Number.parseFloat(getComputedStyle(root).fontSize) || FONT_PX;
      this.#widthPx = (root.clientWidth * FONT_PX) / fontPx;
      this.#drawnInputs = [];
      this.render(true);
    };
    // Drawing can resize the slider, which the tracks observe, so it waits until observers have run.
    new ResizeObserver(() => requestAnimationFrame(resize)).observe(root);
    document.fonts.addEventListener('loadingdone', resize);
  }

  get #axis(): Axis {
    return this.#stripAxis.axis;
  }

  get #isDragging(): boolean {
    return this.#shared.getState().isDragging;
  }

  get #mysql(): MysqlAccount | null {
    return mysqlAccountStoreOf(this.#player).getState();
  }

  /** During playback, most frames only move the handle. */
  render(isUrgent = false): void {
    const nowMs = performance.now();
    const canWait = !isUrgent && this.#player.isPlaying();
    // With the tools, the page is large, and any change to it costs a third of a frame's work.
    if (canWait && this.#bar.tools && isSamePeriod(nowMs, this.#movedMs)) return;
    this.#movedMs = nowMs;
    if (!canWait || nowMs - this.#renderedMs >= TIME_REFRESH_MS) {
      this.#renderedMs = nowMs;
      this.#draw();
      this.#renderValue();
    }
    for (const render of this.#renderLoop) render();
    const fraction = this.#axis(this.#player.shownUs());
    if (Math.abs(fraction - this.#handleFraction) * this.#axisWidthPx < 0.5) return;
    this.#handleFraction = fraction;
    this.#handle.style.transform = `translateX(${100 * fraction}cqi)`;
    this.#shared.setState({ playhead: fraction });
  }

  #draw(): void {
    const [player, { tools, strip }] = [this.#player, this.#bar];
    const state = this.#feed.getState();
    const edgeUs = player.edge().timeUs;
    const mysql = this.#mysql;
    const stated = this.#statedCaveats();
    const modes = [tools, this.#isDragging, this.#hasNames()];
    const inputs = [state, mysql, stated, edgeUs, player.run(), ...modes];
    if (inputs.every((input, k) => input === this.#drawnInputs[k])) return;
    this.#drawnInputs = inputs;
    strip.toggleAttribute('data-comparing', Boolean(player.run().leftOut?.length));
    if (this.#widthPx === 0 && !tools) return;

    const { account, original, isBehind } = state;
    const accounts = [account, original].filter((each) => each !== null);
    if (!this.#isDragging) this.#layOutAxis(accounts, edgeUs);
    // The account trails playback by a moment, which must not show as a flickering gap.
    const untilUs = account && isBehind ? account.untilUs : edgeUs;
    const space = this.#space();
    const { axis, spans } = this.#stripAxis;
    const marks = placeMarks(space, account?.entries ?? []);
    const lanes = withUnstatedCaveats(listLanes(accounts, mysql, spans), stated);
    if (this.#widthPx > 0) this.#rows.draw(space, lanes, marks, untilUs, this.#hasNames());
    const [{ widthPx }, widened] = [space, requestsOf(spans)];
    this.#shared.setState({
      drawing: { axis, widened, widthPx, account, isBehind, untilUs, marks },
    });
  }

  /** Leaves out the caption's other sentences, whose changes need no new drawing. */
  #statedCaveats(): string {
    const { picture, list } = shownCaveatsOf(this.#player).getState();
    return [picture, list, ...splitSentences(this.#caption.text.getState()).filter(hasCaveat)].join(
      ' ',
    );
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
    const { tools, strip } = this.#bar;
    const lanes = listLanes(accounts, this.#mysql);
    const names = lanes.map(({ name }) => this.#measure(name) + NAME_GAP_PX);
    const namesPx = this.#hasNames() || lanes.length > 1 ? Math.ceil(Math.max(0, ...names)) : 0;
    strip.style.setProperty('--names-width', `${namesPx / FONT_PX}em`);
    this.#axisWidthPx = (this.#widthPx || HIDDEN_WIDTH_PX) - namesPx;
    const plain = tools?.spacesEventsEvenly
      ? eventAxis(this.#player, edgeUs)
      : timeAxis(
          accounts,
          edgeUs,
          this.#axisWidthPx,
          this.#mysql,
          expectedFailoverUs(this.#player.run().scenario.config),
        );
    // With the tools, the user chooses between time and events.
    this.#stripAxis =
      accounts[0] && !tools
        ? { ...plain, axis: borrowIdleTime(plain.axis, accounts[0], this.#axisWidthPx) }
        : plain;
  }

  #renderValue(): void {
    const { slider, digits, tools } = this.#bar;
    const [us, { account }] = [this.#player.shownUs(), this.#feed.getState()];
    this.#rows.makeWayFor(this.#axis(us) * this.#axisWidthPx);
    setTickingText(digits, formatClockTime(us));
    const isAtRest = account && this.#player.state() === 'paused' && !this.#isDragging;
    this.stepButton.render(
      isAtRest ? commitAt(this.#space(), account.commits, us) : undefined,
      this.#axis,
    );
    if (holdsSpokenValue(slider, this.#player)) return;
    slider.value = String(Math.round(SLIDER_STEPS * this.#axis(us)));
    const { commit } = this.stepButton;
    const offer = commit
      ? `at ${describeCommit(commit)}. Enter steps through it`
      : this.#describeBar(us);
    const facts = [tools?.narrate(), ...describeTime(account, us, this.#mysql), offer];
    slider.ariaValueText = [`${formatSpokenClockTime(us)} simulated`, ...facts]
      .filter(Boolean)
      .join(', ');
  }

  #seek(to: Position): void {
    this.#player.pause();
    this.#player.seek(to);
  }

  #positionAt(fraction: number): Position {
    return fraction <= 0 ? START_POSITION : endOfInstant(Math.round(this.#axis.invert(fraction)));
  }

  #dotAt(event: PointerEvent): Commit | undefined {
    const { account } = this.#feed.getState();
    if (!account || this.#rows.isBelowOwnWrites(event)) return undefined;
    const us = this.#axis.invert(fractionAt(this.#bar.slider, event));
    const reachPx = event.pointerType === 'touch' ? FINGER_REACH_PX : DOT_REACH_PX;
    return commitNear(this.#space(), account.commits, us, reachPx);
  }

  #markAt(event: PointerEvent): Mark | undefined {
    const { left, top, width } = this.#bar.slider.getBoundingClientRect();
    const zoom = width / this.#axisWidthPx;
    const [x, y] = [(event.clientX - left) / zoom, (event.clientY - top) / zoom];
    return this.#rows.marks.find(
      (mark) => y < MARKS_HEIGHT_PX && mark.left <= x && x <= mark.right,
    );
  }

  #showTooltip(event: PointerEvent): void {
    const fraction = fractionAt(this.#bar.slider, event);
    // A drag shows its result in the picture, which a tooltip would cover.
    const lines = this.#isDragging ? [] : this.#describe(event, this.#axis.invert(fraction));
    setText(this.#tooltip, lines.filter(Boolean).join('\n'));
    this.#tooltip.style.left = percent(fraction);
    this.#tooltip.style.translate = percent(-fraction);
  }

  #describeBar(us: Micros): string {
    return describeBar(requestsOf(this.#stripAxis.spans), us);
  }

  #describe(event: PointerEvent, us: Micros): readonly string[] {
    const [mark, dot] = [this.#markAt(event), this.#dotAt(event)];
    if (mark) return describeEntries(mark.entries);
    if (!dot && us > this.#player.edge().timeUs) return [`Skip ahead to ${formatClockTime(us)}`];
    const facts = describeTime(this.#feed.getState().account, us, this.#mysql);
    if (dot && !this.#bar.tools)
      return [
        `${formatClockTime(dot.timeUs)}: ${describeCommit(dot)}`,
        dot.arrivalCount && dot !== this.stepButton.commit ? 'Select it to step through it' : '',
      ];
    return [
      formatClockTime(us),
      ...facts,
      dot ? describeCommit(dot) : this.#describeBar(us),
      this.#bar.tools?.narrate(us) ?? '',
    ];
  }
}

export function mountStrip(page: SandboxPage): void {
  const strip = new Strip(page);
  page.bar.playback.renderTime = () => strip.render();
  const { state } = accountFeedOf(page.playerHandle);
  // A new account can wait for the tools' next refresh, but not for the next still frame.
  const isUrgent = (): boolean => !page.hasTools || page.playerHandle.reducedMotion();
  page.whileShown(() => strip.stepButton.follow(page.bar.playback.strip));
  const { player } = page.playerHandle;
  for (const store of [state, mysqlAccountStoreOf(player), shownCaveatsOf(player)])
    page.whileShown(() => store.subscribe(() => strip.render(isUrgent())));
  // A new caption can take over a caveat, or leave it to the strip. Playback redraws anyway.
  page.whileShown(() => page.captionBox.text.subscribe(() => player.isPlaying() || strip.render()));
}

import { encodeReportLink } from '../../analysis/operations/drill/links.ts';
import type { AppServices } from '../../app/app.ts';
import { IncidentControls } from '../../app/questions/incident-controls.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import type { DisplayItem, Rect, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
} from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { CODE_SAMPLES } from '../../lessons/incidents/code-samples.ts';
import type { Evidence, Fix } from '../../lessons/incidents/incident.ts';
import { INCIDENT_NAMES } from '../../lessons/incidents/names.ts';
import type { AttemptStack } from '../../lessons/questions/incident/attempts.ts';
import type { IncidentQuestion } from '../../lessons/questions/incident/incident-question.ts';
import { isIncidentName, questionFragment } from '../../lessons/questions/names.ts';
import type { QuestionPicture, QuestionRenderer } from '../../lessons/questions/question.ts';
import { CaptionBox } from '../landing/caption-box.ts';
import type { PageShell } from '../landing/landing-page.ts';
import { markIncidentCaption } from './caption-markup.ts';
import { createCodePanel } from './code-panel.ts';
import { EvidenceDialog, evidenceLabel } from './evidence-dialog.ts';
import styles from './incident-page.module.css';
import { createReplayIcon, IncidentTimeline } from './incident-timeline.ts';
import { buttonClass, createLink, OperationsPage } from './operations-page.ts';

const SEARCH_ICON_PATH = 'M11 4a7 7 0 1 0 0 14a7 7 0 0 0 0-14M16 16l4.5 4.5';

/** Plays an incident or a drill: the picture and its strips, a caption, the evidence and the fixes. */
export class IncidentPage extends OperationsPage {
  readonly #app: AppServices;
  readonly #controls: IncidentControls;
  readonly #picture = createElement('div', styles['picture']);
  readonly #host: PictureHost<HitTarget>;
  readonly #timeline: IncidentTimeline;
  readonly #caption = new CaptionBox(markIncidentCaption);
  /** Holds the evidence buttons, or the code samples once a fix has resolved the incident. */
  readonly #panel = createElement('div', styles['panel']);
  readonly #evidence: EvidenceDialog;
  #viewport: QuestionViewport = createQuestionViewport(0, 0);
  #renderer: { readonly question: IncidentQuestion; readonly draw: QuestionRenderer } | null = null;
  /** The attempts after which the user asked to try another fix. */
  #choosingAfter: readonly number[] | null = null;
  /** The attempts that the caption on screen belongs to. */
  #captioned: AttemptStack | null = null;
  /** What each part of the page was last rendered from. */
  readonly #rendered = new Map<HTMLElement, string>();

  constructor(app: AppServices, shell: PageShell) {
    super(shell, styles['incident']);
    const { player, questions } = app;
    this.#app = app;
    this.#controls = new IncidentControls(app);
    this.#timeline = new IncidentTimeline(player, this.#controls);
    this.#evidence = new EvidenceDialog(player);
    this.#host = new PictureHost(this.#picture, {
      onInvalidate: () => this.#resize(),
      activate: ({ action }) => action?.act && this.#controls.act(action.act),
      openMenu: shell.openMenu,
    });
    this.#picture.append(...this.#timeline.elements);
    this.#caption.root.className = styles['caption'] ?? '';
    // After a fix is chosen, the footer has the focus, and Space must pause the replay.
    this.footer.dataset['keys'] = 'stage';
    this.footer.addEventListener('keydown', (event) => {
      if (event.key === ' ' && event.target !== this.footer) event.stopPropagation();
    });
    shell.stage.append(this.#picture, this.#caption.root, this.#panel);
    this.root.append(this.#evidence.root);
    new ResizeObserver(() => requestAnimationFrame(() => this.#resize())).observe(this.root);
    player.subscribe(() => this.#paint());
    questions.subscribe(() => this.#paint());
  }

  get says(): string {
    return this.#caption.says;
  }

  override show(on: boolean): void {
    if (!on) this.#evidence.root.close();
    super.show(on);
    if (!on) return;
    this.#controls.update();
    this.#resize();
  }

  #resize(): void {
    this.#viewport = createQuestionViewport(this.root.clientWidth, this.root.clientHeight);
    this.#paint();
  }

  #paint(): void {
    if (!this.root.isConnected) return;
    const { player, questions, store } = this.#app;
    const { question } = this.#controls;
    if (!question) return;
    if (this.#renderer?.question !== question) {
      this.#renderer = { question, draw: question.createRenderer(this.#host.viewport.measure) };
      this.#rendered.delete(this.footer);
      this.#evidence.root.close();
      this.root.scrollTop = 0;
    }
    const { draw } = this.#renderer;
    const moment = questions.moment();
    const time = {
      shownUs: player.shownUs(),
      rateUs: player.rateUs(),
      reducedMotion: this.#app.reducedMotion(),
    };
    this.#host.show(({ theme }) => this.#place(draw(moment, this.#viewport, { ...time, theme })));
    this.#timeline.render();
    const attempts = question.attempts(moment);
    const isChoosing = attempts.all.length === 1 || this.#choosingAfter === moment.sliderSteps;
    // The captions that a seek passes would only flicker.
    if (player.state() !== 'seeking' || this.#captioned !== attempts)
      this.#renderCaption(attempts, isChoosing);
    this.#captioned = attempts;
    const { question: name } = store.getState();
    this.#renderPanel(name, question, attempts, isChoosing);
    this.#renderFooter(name, question, attempts, isChoosing);
  }

  /** Aligns the page's elements with the picture. Returns `picture` unchanged. */
  #place(picture: QuestionPicture): QuestionPicture {
    const { boxes } = picture;
    const key = JSON.stringify(boxes);
    if (this.#rendered.get(this.#picture) === key) return picture;
    this.#rendered.set(this.#picture, key);
    const css = (box: Rect | undefined): string =>
      box
        ? `position:absolute;left:${box.x}px;top:${box.y}px;width:${box.w}px;height:${box.h}px`
        : '';
    this.#picture.style.blockSize = `${picture.scene.height}px`;
    this.#timeline.slider.style.cssText = css(boxes['timeline']);
    this.#timeline.playButton.style.cssText = css(boxes['playButton']);
    this.#panel.style.cssText = css(boxes['panel']);
    this.#panel.toggleAttribute('data-beside', 'panel' in boxes);
    return picture;
  }

  #renderCaption({ all, added }: AttemptStack, isChoosing: boolean): void {
    const caption = this.#app.questions.caption();
    if (!caption) return;
    // Only outcomes are announced. During playback, captions change faster than they can be spoken.
    const headline = this.#caption.root.firstElementChild;
    const live = caption.isAnswered ? 'polite' : 'off';
    if (headline && headline.ariaLive !== live) headline.ariaLive = live;
    const isRetrying = isChoosing && all.length > 1 && caption.isAnswered;
    this.#caption.render(
      isRetrying ? { ...caption, detail: 'Each fix replays the same failure.' } : caption,
      added.length > 0 ? ['Undo', () => this.#controls.undo()] : null,
    );
  }

  /** Replaces an element's children if `inputs` have changed. The footer inherits a lost focus. */
  #update(element: HTMLElement, inputs: readonly unknown[], build: () => readonly Node[]): void {
    const key = inputs.join();
    if (this.#rendered.get(element) === key) return;
    this.#rendered.set(element, key);
    const hadFocus = element.contains(document.activeElement);
    element.replaceChildren(...build());
    if (hadFocus) this.footer.focus({ preventScroll: true });
  }

  #renderPanel(
    name: string,
    { replay }: IncidentQuestion,
    { current }: AttemptStack,
    isChoosing: boolean,
  ) {
    const isResolved = current.isPlayed && current.recording.outcome?.isResolved && !isChoosing;
    const key = `${name}/${current.fix?.id}`;
    const samples = isResolved ? CODE_SAMPLES[key] : undefined;
    this.#update(this.#panel, [name, samples && key], () =>
      samples
        ? [createCodePanel(samples, (code) => void this.#copy(code))]
        : [
            createElement('h3', undefined, 'Evidence'),
            ...replay.evidence.map((evidence) => this.#createEvidenceButton(evidence)),
          ],
    );
  }

  #createEvidenceButton(evidence: Evidence): HTMLElement {
    const open = (): void => {
      const record = this.#controls.attempts()?.current.recording.record();
      if (record) this.#evidence.open(evidence, record);
    };
    const label = createElement(
      evidence.kind === 'query' ? 'code' : 'span',
      undefined,
      evidenceLabel(evidence),
    );
    const button = createButton(
      styles['evidence'],
      open,
      createSvg('0 0 24 24', SEARCH_ICON_PATH),
      label,
    );
    button.ariaHasPopup = 'dialog';
    return button;
  }

  async #copy(code: string): Promise<void> {
    const { toast } = this.#app.store.getState();
    if (await browserUrl.copyToClipboard(code)) toast('Copied');
    else toast('The code could not be copied. Select it instead.', { tone: 'problem' });
  }

  #renderFooter(
    name: string,
    { replay }: IncidentQuestion,
    { all, current }: AttemptStack,
    isChoosing: boolean,
  ) {
    const isResolved = current.isPlayed && current.recording.outcome?.isResolved === true;
    const tried = all.map(({ fix }) => fix);
    const inputs = [name, isChoosing, ...tried.map((fix) => fix?.id)];
    this.#update(this.footer, inputs, () => {
      if (replay.fixes.length === 0)
        return [
          createLink(
            buttonClass('line'),
            encodeReportLink(replay.run, this.#app.store.getState().sliderSteps),
            createIcon('back'),
            'Back to the report',
          ),
        ];
      if (isChoosing)
        return replay.fixes.map((fix) => this.#createFixButton(fix, tried.includes(fix)));
      const next = isIncidentName(name) && INCIDENT_NAMES[INCIDENT_NAMES.indexOf(name) + 1];
      const nextLink = next
        ? createLink(undefined, questionFragment(next), 'Next incident', createIcon('next'))
        : createLink(undefined, questionFragment('drill'), 'Failover drill', createIcon('next'));
      const hasUntried = replay.fixes.some((fix) => !tried.includes(fix));
      const retry = createButton(
        undefined,
        () => this.#offerFixes(),
        hasUntried ? 'Try another fix' : 'Fixes',
      );
      return [retry, nextLink];
    });
    if (isChoosing) return;
    // Restyling the two buttons instead of replacing them keeps the focus where it is.
    const primary = current.isPlayed ? Number(isResolved) : -1;
    [...this.footer.children].forEach((control, i) => {
      const className = buttonClass(i === primary ? 'filled' : 'line');
      if (control.className !== className) control.className = className;
    });
  }

  #createFixButton(fix: Fix, isTried: boolean): HTMLElement {
    const className = `${buttonClass('line')} ${styles['fix']}`;
    const icon = isTried ? createReplayIcon() : createIcon('play');
    const tryFix = (): void => {
      this.#controls.tryFix(fix);
      // On a small screen, the user has scrolled past the picture to reach the button.
      this.root.scrollTop = 0;
    };
    const button = createButton(className, tryFix, icon, fix.label);
    button.dataset['fix'] = isTried ? 'tried' : 'untried';
    if (isTried) button.ariaDescription = 'Already tried';
    return button;
  }

  #offerFixes(): void {
    this.#choosingAfter = this.#app.store.getState().sliderSteps;
    this.#paint();
    this.footer.querySelector<HTMLElement>('[data-fix=untried]')?.focus();
  }

  override snapshot(theme: Theme): Scene | null {
    return this.#host.snapshot(theme);
  }

  override displayList(): readonly DisplayItem[] {
    return this.#host.displayList();
  }
}

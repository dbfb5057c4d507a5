import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { SKIP_LABEL } from '../../../app/sandbox/clock/pace.ts';
import type { SandboxScreen, StepControls } from '../../../app/sandbox/sandbox-screen.ts';
import { createButton, createIcon, setText } from '../../../graphics/host/dom.ts';
import { isRepeatedClick } from '../../../graphics/host/repeated-click.ts';
import type { LessonName } from '../../../lessons/names.ts';
import { quoteWord } from '../../../text/word.ts';
import { Bar, barButtonClass, focusMainButton } from '../../frame/bar.ts';
import { buttonClass } from '../../frame/button-class.ts';
import type { MenuItem } from '../../frame/menu/menu.ts';
import { PlaybackBar } from '../../frame/playback-bar.ts';
import { StepBar } from '../../frame/step-bar.ts';
import styles from './sandbox-bar.module.css';
import { createWordField } from './word-field.ts';

interface SandboxBarActions {
  forward(): void;
  back(): void;
  /** Runs the live picture's main action. */
  start(): void;
  showRead(): void;
  exit(): void;
  /** Null in an embed, which has its links below the picture. */
  readonly openMenu: ((button: HTMLElement, items: readonly MenuItem[]) => void) | null;
  readonly openLesson: ((name: LessonName) => void) | undefined;
  readonly openCompare: (() => void) | undefined;
  readonly leadTo: ((target: 'next') => void) | undefined;
}

const WRITE_LABEL = 'Step through a write';
const REPLAY_LABEL = 'Watch it happen';

type BarScreen = Pick<
  SandboxScreen,
  'steps' | 'replayEntry' | 'offersReplay' | 'offersReadBack' | 'word' | 'readsFrom' | 'skipWait'
>;

/** Returns the labels of the live picture's main button, and of the link beside it. */
function liveLabels(
  { offersReplay, offersReadBack, word, readsFrom, skipWait }: BarScreen,
  viewLabel?: string,
): [string, string] {
  const verb = word ? `Read ${quoteWord(word)}` : 'Read';
  const anywhere = word ? `${verb} back` : 'Step through a read';
  const read = readsFrom ? `${verb} from ${readsFrom}` : anywhere;
  if (offersReplay) return [REPLAY_LABEL, read];
  if (viewLabel) return [viewLabel, read];
  if (skipWait) return [SKIP_LABEL, offersReadBack ? read : WRITE_LABEL];
  return offersReadBack ? [read, WRITE_LABEL] : [WRITE_LABEL, read];
}

/** Wraps the action of a control that the action hides. */
const withFocusOnMain = (action: () => void) => (): void => {
  focusMainButton();
  action();
};

/** Shows the playback bar with the reader's word, or the step bar while the reader steps. */
export class SandboxBar {
  readonly #bar = new Bar((event) => this.#press(event));
  readonly root = this.#bar.root;
  readonly playback: PlaybackBar;
  readonly #stepBar: StepBar;
  readonly #wordField: HTMLElement;
  /** Takes the word field's place while neither it nor the main button offers a write. */
  readonly #writeLink: HTMLElement;
  /** Offers the read, or the write while the read is the main button. */
  readonly #otherLink: HTMLElement;
  readonly #menuButton = createButton(
    buttonClass('filled', styles['menu']),
    () => this.#openMenu(),
    createIcon('next'),
  );
  /** Steps through a replay, whose main button plays and pauses. */
  readonly #next: HTMLElement;
  readonly #stepper: PlayerHandle['stepper'];
  readonly #actions: SandboxBarActions;
  #steps: StepControls | null | undefined;
  #hasTools = false;
  #mainLabel = '';
  #otherLabel = '';

  constructor({ player, stepper, word }: PlayerHandle, actions: SandboxBarActions) {
    const { forward, back, showRead, exit, openMenu } = actions;
    this.#actions = actions;
    this.#stepper = stepper;
    this.#next = createButton(
      `${barButtonClass('round')} ${styles['next']}`,
      forward,
      createIcon('next'),
    );
    this.#wordField = createWordField(word, withFocusOnMain(forward));
    this.#writeLink = createButton(barButtonClass('exit'), withFocusOnMain(forward), WRITE_LABEL);
    this.#writeLink.dataset['secondary'] = '';
    this.root.append(this.#wordField);
    this.#otherLink = createButton(
      undefined,
      withFocusOnMain(() => (this.#otherLabel === WRITE_LABEL ? forward() : showRead())),
    );
    this.playback = new PlaybackBar(this.#bar, player);
    if (openMenu) {
      Object.assign(this.#menuButton, {
        ariaLabel: 'Other things to try',
        ariaHasPopup: 'menu',
        ariaExpanded: 'false',
      });
      this.#otherLink.className = styles['read'] ?? '';
      this.root.append(this.#otherLink, this.#menuButton);
    } else this.playback.strip.append(this.#otherLink);
    this.#stepBar = new StepBar(this.#bar, { back, exit: withFocusOnMain(exit) });
    this.root.addEventListener('keydown', (event) => this.#onKeyDown(event));
    // The bar is in the page before the first frame, and its buttons must already have their names.
    this.render({ steps: null }, false);
  }

  #press(event: MouseEvent): void {
    // The label changes only once the first step has loaded, which can outlast a double click.
    if (isRepeatedClick(event) && !this.#steps) return;
    // Safari does not focus a clicked button, and Space must be able to pause the replay.
    if (this.#mainLabel === REPLAY_LABEL || this.#steps?.playback) focusMainButton();
    if (!this.#steps) this.#actions.start();
    else if (this.#steps.playback) this.#stepper.replay?.toggle();
    else if (!this.#steps.asksForWord) this.#actions.forward();
    else if (this.#actions.leadTo) this.#actions.leadTo('next');
    else this.askForWord();
  }

  #openMenu(): void {
    const { openLesson, openCompare, openMenu } = this.#actions;
    const items: MenuItem[] = [];
    // The style sheet shows the link only where the bar has a row for it.
    if (!this.#otherLink.offsetWidth)
      items.push({ label: this.#otherLabel, run: () => this.#otherLink.click() });
    if (openLesson) items.push({ label: 'Try to lose a write', run: () => openLesson('lose') });
    if (openCompare) items.push({ label: 'Compare with MySQL', run: openCompare });
    openMenu?.(this.#menuButton, items);
  }

  askForWord(): void {
    this.#actions.exit();
    this.#wordField.querySelector('input')?.focus();
  }

  /** While the list of steps replaces the slider, the arrow keys move through the steps. */
  #onKeyDown(event: KeyboardEvent): void {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
    const move = { ArrowRight: this.#actions.forward, ArrowLeft: this.#actions.back }[key];
    if (!move || !this.#steps || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    // A step forward can crash the writer or restart a node, so it takes a press of its own.
    if (!event.repeat || key === 'ArrowLeft') move();
  }

  /** The tools need the word field's space, and have a clock and a main button of their own. */
  render(screen: BarScreen, hasTools: boolean, viewLabel?: string): void {
    const { steps, replayEntry, offersReplay = false } = screen;
    const [main, other] = liveLabels(screen, viewLabel);
    this.#otherLabel = other;
    setText(this.#otherLink, other);
    if (steps === this.#steps && hasTools === this.#hasTools && main === this.#mainLabel) return;
    this.#mainLabel = main;
    this.#hasTools = hasTools;
    this.#steps = steps;
    const focused = this.root.querySelector(':focus');
    this.root.toggleAttribute('data-stepping', steps !== null);
    this.#renderMain();
    const hasOtherControls = steps !== null || hasTools;
    this.#wordField.hidden = hasOtherControls || offersReplay;
    for (const each of [this.#otherLink, this.#menuButton]) each.hidden = hasOtherControls;
    if (this.#wordField.hidden && main !== WRITE_LABEL) this.#wordField.after(this.#writeLink);
    else this.#writeLink.remove();
    // An embed has no account, and so no phases.
    const showsPhases = !!steps?.followsFailover && !!this.#actions.openMenu;
    this.playback.setHidden(steps !== null, replayEntry !== undefined || showsPhases);
    this.#renderSteps(steps);
    // Escape and the browser's Back also switch the bars.
    if (focused?.closest('[hidden]') || focused?.isConnected === false) focusMainButton();
  }

  #renderSteps(steps: StepControls | null): void {
    this.#stepBar.render(steps && { ...steps, story: this.#actions.leadTo && steps.story });
  }

  #renderMain(): void {
    const steps = this.#steps;
    const { label = this.#mainLabel, action } = steps ?? {};
    this.#next.ariaLabel = label;
    if (!steps?.playback) this.#next.remove();
    else if (!this.#next.parentNode) this.#bar.mainButton.after(this.#next);
    const leadsOn = steps?.asksForWord && this.#actions.leadTo;
    this.#bar.renderMain({
      label: leadsOn ? 'Next part' : (steps?.playback ?? label),
      isQuiet: this.#hasTools && label === WRITE_LABEL,
      hasPowerIcon: action === 'remedy',
      isFault: action === 'remedy' || action === 'crash',
    });
  }
}

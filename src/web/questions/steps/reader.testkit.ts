import { openTestQuestion } from '../../../app/questions/question-controller.testkit.ts';
import { type LessonName, QUESTION_NAMES } from '../../../lessons/names.ts';
import { shownStep } from './shown-step.ts';

export const LESSON_NAMES: readonly LessonName[] = QUESTION_NAMES;

/** The part on failover has no machine to kill, and leaves a run with other faults to the sandbox. */
export const BREAKABLE_LESSON_NAMES = LESSON_NAMES.filter((name) => name !== 'failover');

const FRAME_MS = 16;
const MAX_FRAMES = 2_000;
const MAX_STEPS = 30;

/** Operates a question through the controls that a reader has, one frame at a time. */
export class Reader {
  readonly app: Awaited<ReturnType<typeof openTestQuestion>>;
  /** The captions that appeared and were replaced again without a press. */
  readonly vanished: string[] = [];

  /** The ID of each caption at which the reader has stopped, in order. */
  readonly ids: string[] = [];
  /** A verdict is on screen for one step only. */
  lastVerdict: Reader['step']['verdict'];

  constructor(app: Reader['app']) {
    this.app = app;
    this.#record();
  }

  static async open(name: LessonName, reducedMotion = true, link = ''): Promise<Reader> {
    return new Reader(await openTestQuestion(name, reducedMotion, link));
  }

  get step() {
    return shownStep(this.app.questions);
  }

  get text(): string {
    const { headline, detail } = this.step;
    return `${headline} ${detail}`;
  }

  #record(): void {
    const { id, verdict } = this.step;
    this.ids.push(id);
    this.lastVerdict = verdict ?? this.lastVerdict;
  }

  async #press(press: () => Promise<void>): Promise<void> {
    const { player, questions, frames } = this.app;
    const seen = [this.text];
    const look = () => !this.step.isLine && this.text !== seen.at(-1) && seen.push(this.text);
    const stops = [player.subscribe(look), questions.subscribe(look)];
    const done = press();
    for (let frame = 0; this.step.isHeld || player.state() !== 'paused'; frame++) {
      if (frame > MAX_FRAMES) throw new Error(`playback does not pause after “${seen[0]}”`);
      await Promise.resolve();
      frames.advance(FRAME_MS);
    }
    await done;
    frames.advance(1_000);
    for (const stop of stops) stop();
    this.vanished.push(...seen.slice(1, -1));
    this.#record();
  }

  next = () => this.#press(() => this.app.questions.guide.next(this.step.action));
  back = () => this.#press(() => this.app.questions.guide.back());
  reload = async () => new Reader(await this.app.reload());

  async act(op: 'crash' | 'restore', ...targets: readonly string[]): Promise<void> {
    for (const target of targets)
      await this.#press(() => this.app.questions.guide.act({ op, target }));
  }

  async choose(choice: number): Promise<void> {
    for (let k = 0; k < MAX_STEPS && !this.step.choices; k++) await this.next();
    await this.#press(() => this.app.questions.guide.choose(choice));
  }

  slide = (step: number) => this.#press(async () => this.app.questions.setSlider(0, step));

  async takeOption(label: string): Promise<void> {
    const { options = [], otherActions = [] } = this.step;
    const option = [...options, ...otherActions].find((each) => each.label === label);
    if (!option) throw new Error(`“${this.text}” does not offer “${label}”`);
    await this.#press(() => this.app.questions.guide.next(option));
  }

  /** Takes steps until there is a verdict, and returns it. */
  async verdict() {
    for (let k = 0; k < MAX_STEPS && !this.step.verdict; k++) await this.next();
    return this.step.verdict;
  }

  /** Takes every step, and returns the captions. An action that repeats an answer is taken once. */
  async readToEnd(): Promise<readonly string[]> {
    const texts = [this.text];
    const extras = new Set<string | undefined>();
    while (texts.length < MAX_STEPS) {
      const { action, choices, isAnswered } = this.step;
      if (!choices && (!action || (isAnswered && extras.has(action.label)))) return texts;
      if (isAnswered) extras.add(action?.label);
      await this.next();
      texts.push(this.text);
    }
    throw new Error(`the question does not end: ${texts.join('\n')}`);
  }

  /** Steps back to the start, and returns the captions in reading order. */
  async readBack(): Promise<readonly string[]> {
    const texts = [this.text];
    while (this.app.questions.guide.canGoBack() && texts.length < MAX_STEPS) {
      await this.back();
      texts.unshift(this.text);
    }
    return texts;
  }
}

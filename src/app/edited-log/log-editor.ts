import type { EditedLog, Segment } from '../../analysis/edited-log/edited-log.ts';
import { toggleCopy } from '../../analysis/edited-log/edits.ts';
import { deepEqual } from '../../base/json-values.ts';
import { logContent } from '../../lessons/edited-log/log-content.ts';
import {
  type AskedPoint,
  answerChoices,
  includesSegment,
  type LogState,
  plainState,
} from '../../lessons/edited-log/log-state.ts';
import { LESSON_STEPS, suggestionLabel } from '../../lessons/edited-log/vdl-lesson.ts';
import type { LogScreenName } from '../../lessons/names.ts';
import type { Result } from '../../sim/engine/result.ts';
import { formatLogAddress, initialLog, parseLogAddress } from './log-address.ts';

/** Holds the log of one screen, with its undo history. */
export class LogEditor {
  readonly #name: LogScreenName;
  readonly #onChange: () => void;
  readonly #onAnswer: () => void;
  #state: LogState;
  #past: readonly LogState[] = [];
  #future: readonly LogState[] = [];

  constructor(name: LogScreenName, onChange: () => void, onAnswer = (): void => {}) {
    const step = name === 'vdl' ? 1 : 0;
    this.#name = name;
    this.#onChange = onChange;
    this.#onAnswer = onAnswer;
    this.#state = { ...plainState(initialLog(step)), step };
  }

  state = (): LogState => this.#state;
  address = (): string => formatLogAddress(this.#state);
  parse = (address: string): Result<LogState> => parseLogAddress(this.#name, address);

  /** The addresses of the states that Undo returns to, followed by the current one. */
  trail = (): string[] => [...this.#past, this.#state].map(formatLogAddress);

  /** Continues from the `trail` of an earlier page. */
  restore(trail: readonly string[]): void {
    const states = trail.map(this.parse).flatMap((each) => (each.ok ? [each.value] : []));
    [this.#state, this.#past] = [states.pop() ?? this.#state, states];
  }

  /** Shows a link's state. If the reader has made edits, Undo returns to them, so no work is lost. */
  open(state: LogState): void {
    if (this.canUndo()) this.#push(state);
    else if (!deepEqual(state, this.#state)) this.#set(state, [], []);
  }

  #push(state: LogState): void {
    if (!deepEqual(state, this.#state)) this.#set(state, [...this.#past, this.#state], []);
  }

  #set(state: LogState, past: readonly LogState[], future: readonly LogState[]): void {
    [this.#state, this.#past, this.#future] = [state, past, future];
    this.#onChange();
  }

  /** Any change makes the log a different problem, so the reader's answer is cleared. */
  #change(change: Partial<LogState>): void {
    this.#push({ ...this.#state, answer: null, ...change });
  }

  edit(log: EditedLog): void {
    const silent = this.#state.silent?.filter(({ group }) => group < log.groupNumbers.length);
    this.#change({ log, silent: silent ?? null });
  }

  /** Shows another log. If the answers were hidden, they stay hidden. */
  replace(log: EditedLog, silent: readonly Segment[] | null = null): void {
    this.#change({ log, silent });
  }

  setCrashed = (isCrashed: boolean): void => this.#change({ silent: isCrashed ? [] : null });

  toggleReply(segment: Segment): void {
    const silent = this.#state.silent ?? [];
    const others = silent.filter((each) => !includesSegment([segment], each));
    this.#change({ silent: others.length < silent.length ? others : [...silent, segment] });
  }

  ask = (asked: AskedPoint | null): void => this.#change({ asked });

  /** Answers with the choice at `index`. Returns false if no such choice is on offer. */
  choose(index: number): boolean {
    const answer = this.progress() === 'asking' ? answerChoices(this.#state.log)[index] : undefined;
    if (answer === undefined) return false;
    this.#change({ answer });
    this.#onAnswer();
    return true;
  }

  /** True if the editor shows the problem that an address poses, with or without an answer. */
  poses(address: string): boolean {
    const posed = this.parse(address);
    return (
      posed.ok &&
      formatLogAddress(posed.value) === formatLogAddress({ ...this.#state, answer: null })
    );
  }

  /** Grades an answer to the problem that an address poses, as the screen would. */
  accepts(address: string, answer: string): boolean {
    const state = this.parse(`${address}&answer=${answer}`);
    const verdict = state.ok ? logContent(state.value).verdict : null;
    return verdict !== null && verdict.kind !== 'wrong';
  }

  canUndo = (): boolean => this.#past.length > 0;

  undo(): void {
    const state = this.#past.at(-1);
    if (state) this.#set(state, this.#past.slice(0, -1), [this.#state, ...this.#future]);
  }

  redo(): void {
    const [state, ...future] = this.#future;
    if (state) this.#set(state, [...this.#past, this.#state], future);
  }

  /** True if the reader has changed the log of the lesson's current step. */
  isTried = (): boolean => !deepEqual(this.#state.log, initialLog(this.#state.step));

  progress(): 'introducing' | 'asking' | 'under way' | 'finished' {
    const { step, asked, answer } = this.#state;
    if (step === 0) return asked && answer === null ? 'asking' : 'finished';
    if (step === 1 && !this.isTried()) return 'introducing';
    return step === LESSON_STEPS.length && this.isTried() ? 'finished' : 'under way';
  }

  /** Returns the reader's place in the lesson, or null in their own log. */
  place() {
    const index = this.#state.step - 1;
    const step = LESSON_STEPS[index];
    if (!step) return null;
    const label = this.isTried() ? 'Next step' : suggestionLabel(step);
    return {
      steps: LESSON_STEPS.map(({ name }) => name),
      index,
      nextLabel: this.progress() === 'finished' ? null : label,
      reveals: false,
      canGoBack: this.progress() !== 'introducing',
    };
  }

  /** Makes the step's suggested change or, after any change, opens the next step. */
  next(): boolean {
    const { step, log } = this.#state;
    const suggestion = LESSON_STEPS[step - 1]?.suggestion;
    if (!suggestion || this.progress() === 'finished') return false;
    if (this.isTried()) this.#openStep(step + 1);
    else this.edit(toggleCopy(log, suggestion.lsn, suggestion.node));
    return true;
  }

  previous(): boolean {
    const { step } = this.#state;
    if (step === 0 || this.progress() === 'introducing') return false;
    this.#openStep(this.isTried() ? step : step - 1);
    return true;
  }

  #openStep = (step: number): void => this.#push({ ...plainState(initialLog(step)), step });
}

/**
 * Keeps the reader's answers to a tour's problems in local storage, and grades a student's.
 * Only an answer that is given on screen is stored, so no link can change the reader's own.
 */
import { createStore } from 'zustand/vanilla';
import { isSoundAnswer } from '../../lessons/practice/problem.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import { checksum } from '../../scenario/tours/tour-link.ts';
import { nextTask } from '../clock/next-task.ts';
import type { LogEditor } from '../edited-log/log-editor.ts';
import type { Attempt, PracticeController } from '../practice/practice-controller.ts';
import { randomSeed, type Seed } from '../practice/seed.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import type { KeyValueStorage } from '../store/storage.ts';
import { type AnswerSheet, answerSheetSchema } from './answer-sheet.ts';
import { type HomeworkProblem, listProblems, problemLink } from './homework-problems.ts';
import { type Edit, StoredValue } from './stored-value.ts';
import type { TourPlace, TourPlayer } from './tour-player.ts';

/** What homework needs from the screen of the reader's own log. */
export interface LogProblems {
  /** Returns null until the screen's code has loaded. */
  ownEditor(): LogEditor | null;
  /** Returns the editor on screen. */
  editor(): LogEditor | null;
  onAnswer(listener: (editor: LogEditor) => void): void;
  subscribe(listener: () => void): () => void;
}

interface HomeworkDeps {
  readonly lessons: { readonly log: LogProblems };
  readonly practice: PracticeController;
  readonly questions: QuestionController;
  readonly storage: () => KeyValueStorage | null;
}

export type AnsweredProblem = HomeworkProblem & {
  readonly answer: string | null;
  /** Answers are graded only when a student's link is opened. Otherwise this is false. */
  readonly isRight: boolean;
};

export interface HomeworkStatus {
  /** Each problem once, even if several moments show it. */
  readonly problems: readonly AnsweredProblem[];
  /** The problem of the tour's current moment. */
  readonly current: AnsweredProblem | undefined;
  /** The seed and the answers that apply to these problems. */
  readonly sheet: AnswerSheet;
  /** True if the answers are those of a student's link. */
  readonly isSubmission: boolean;
  readonly isSaved: boolean;
}

const EMPTY_SHEET: AnswerSheet = { seed: null, answers: {} };

export type Detour = 'changed log' | 'log editor' | 'other problem';

const isAttempt = (attempt: Attempt) => (problem: HomeworkProblem) =>
  problem.link === problemLink(attempt.name, attempt);

const isPosedBy = (editor: LogEditor) => (problem: HomeworkProblem) =>
  problem.name === 'log' && editor.poses(problem.address);

export class Homework {
  /** Null unless the open tour has practice problems or edited logs that ask a question. */
  readonly state = createStore<HomeworkStatus | null>(() => null);
  readonly #tours: TourPlayer;
  readonly #deps: HomeworkDeps;
  readonly #sheets = new Map<string, StoredValue<AnswerSheet>>();
  /** Whether an answer is right, by its problem's link and the answer. */
  readonly #verdicts = new Map<string, boolean>();
  /** Sets the personal problems until the student has entered a seed. */
  readonly #provisionalSeed = randomSeed();

  constructor(tours: TourPlayer, deps: HomeworkDeps) {
    this.#tours = tours;
    this.#deps = deps;
    tours.state.subscribe(this.refresh);
    deps.lessons.log.subscribe(this.refresh);
    deps.practice.onAnswer((attempt) => this.#record(isAttempt(attempt), attempt.answer));
    deps.lessons.log.onAnswer((editor) => this.#record(isPosedBy(editor), editor.state().answer));
  }

  /** Reads the stored answers, which another tab may have changed. */
  readonly refresh = (): void => {
    const place = this.#tours.state.getState();
    this.state.setState(place && this.#statusOf(place), true);
  };

  /** Returns the problem that a moment poses, with the student's seed and answer. */
  problemAt = (place: TourPlace): AnsweredProblem | undefined => this.#statusOf(place)?.current;

  /** Simulates each problem that a submission answers. Resolves to false if the code did not load. */
  async grade(place: TourPlace): Promise<boolean> {
    for (const problem of this.#statusOf(place)?.problems ?? []) {
      const { name, link, answer } = problem;
      if (answer === null || this.#verdicts.has(`${link} ${answer}`)) continue;
      if ((await this.#deps.questions.load(name)) === undefined) return false;
      this.#verdicts.set(`${link} ${answer}`, this.#isRight(problem, answer));
      await nextTask();
    }
    return true;
  }

  #isRight({ name, address }: HomeworkProblem, answer: string): boolean {
    const { practice, lessons } = this.#deps;
    if (name === 'log') return lessons.log.ownEditor()?.accepts(address, answer) ?? false;
    const attempt = practice.resolve(name, { ...address, answer });
    return attempt.ok && isSoundAnswer(attempt.value.problem, attempt.value.answer);
  }

  /** Returns the current moment's problem if it is on screen, outside “Show me”, with the sheet's answer. */
  problemOnScreen(): AnsweredProblem | undefined {
    const attempt = this.#deps.practice.current();
    const current = this.state.getState()?.current;
    const editor = this.#deps.lessons.log.editor();
    if (current?.name === 'log')
      return editor?.poses(current.address) && editor.state().answer === current.answer
        ? current
        : undefined;
    const isShown = attempt?.step === 0 && problemLink(attempt.name, attempt) === current?.link;
    return isShown && attempt.answer === current.answer ? current : undefined;
  }

  /** Says what stands in place of the current moment's problem, if an answer to it would not count. */
  detour(): Detour | null {
    const { current, isSubmission, problems = [] } = this.state.getState() ?? {};
    if (!current || isSubmission || this.#tours.state.getState()?.phase !== 'exploring')
      return null;
    const [attempt, editor] = [this.#deps.practice.current(), this.#deps.lessons.log.editor()];
    if (attempt) return problems.some(isAttempt(attempt)) ? null : 'other problem';
    if (!editor || problems.some(isPosedBy(editor))) return null;
    return current.name === 'log' ? 'changed log' : 'log editor';
  }

  /** Changes the personal problems. The answers to the previous seed's problems are kept for it. */
  setSeed(seed: Seed): void {
    this.#edit((sheet) => ({ ...sheet, seed }));
    this.reopen();
  }

  /** Lets the reader answer the current moment's problem again. */
  clearAnswer(): void {
    const link = this.state.getState()?.current?.link ?? '';
    this.#edit(({ seed, answers: { [link]: _, ...answers } }) => ({ seed, answers }));
    this.reopen();
  }

  /** Shows the current moment's problem as it was posed. */
  reopen = (): void => this.#tours.returnToMoment();

  #record(isAnswered: (problem: HomeworkProblem) => boolean, answer: string | null): void {
    if (answer === null) return;
    for (const { link, isPersonal } of this.state.getState()?.problems.filter(isAnswered) ?? [])
      this.#edit(({ seed, answers }) => ({
        seed: seed ?? (isPersonal ? this.#provisionalSeed : null),
        answers: { ...answers, [link]: answer },
      }));
  }

  #edit(edit: Edit<AnswerSheet>): void {
    const place = this.#tours.state.getState();
    if (place && !place.submission) this.#storedSheet(place.tour).apply(edit);
    this.refresh();
  }

  /** The key leaves out the captions, so that answers survive a teacher's correction of the wording. */
  #storedSheet({ title, moments }: Tour): StoredValue<AnswerSheet> {
    const key = `redoscope:answers:${checksum([title, ...moments.map(({ link }) => link)].join())}`;
    const stored =
      this.#sheets.get(key) ??
      new StoredValue(this.#deps.storage, key, answerSheetSchema, EMPTY_SHEET);
    this.#sheets.set(key, stored);
    return stored;
  }

  #statusOf({ tour, index, submission }: TourPlace): HomeworkStatus | null {
    const stored = this.#storedSheet(tour);
    const { seed, answers } = submission ?? stored.read();
    const all = listProblems(tour, seed ?? this.#provisionalSeed).map((problem) => {
      const answer = answers[problem.link] ?? null;
      return { ...problem, answer, isRight: !!this.#verdicts.get(`${problem.link} ${answer}`) };
    });
    if (all.length === 0) return null;
    const given = all.flatMap(({ link, answer }) => (answer === null ? [] : [[link, answer]]));
    return {
      problems: all.filter((each) => all.find(({ link }) => link === each.link) === each),
      current: all.find((each) => each.index === index),
      sheet: { seed, answers: Object.fromEntries(given) },
      isSubmission: submission !== undefined,
      isSaved: stored.isSaved,
    };
  }
}

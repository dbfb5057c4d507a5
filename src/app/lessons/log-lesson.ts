import type { LogState } from '../../lessons/edited-log/log-state.ts';
import { isLogScreen, type LogScreenName } from '../../lessons/names.ts';
import { type LinkUiSettings, MAX_UI_VALUE_LENGTH } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { assert } from '../../sim/engine/assert.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import type { LogEditor } from '../edited-log/log-editor.ts';
import { IDLE_OPENING } from '../questions/runner/question-openings.ts';
import { isLessonScreen } from '../store/navigation/screen.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import { formatRoute } from '../url/route.ts';
import { showLinkProblem } from '../url/show-run.ts';
import type { Lesson, LessonPlace, LessonProgress } from './lesson.ts';
import { showLinkedPage } from './lesson.ts';
import type { LessonDeps } from './question-lesson.ts';

/** A long link limits the length of each value, so the address takes up to this many keys. */
const LINK_KEYS = ['log', 'log2', 'log3', 'log4'];

/** The reader's own log, and the lesson on the VDL. Each keeps its log while another screen is open. */
export class LogLesson implements Lesson {
  readonly #deps: LessonDeps;
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  readonly #answers = new Emitter<LogEditor>();
  /** Reports each answer that the reader gives on screen, but not one that comes from a link. */
  readonly onAnswer = this.#answers.subscribe;
  #editors: Readonly<Record<LogScreenName, LogEditor>> | null = null;

  constructor(deps: LessonDeps) {
    this.#deps = deps;
  }

  /** Must resolve before one of these screens opens. */
  async load(): Promise<void> {
    const { LogEditor } = await import('../edited-log/log-editor.ts');
    if (this.#editors) return;
    const { kept } = this.#deps;
    const onChange = (): void => this.#followEdit();
    const log: LogEditor = new LogEditor('log', onChange, () => this.#answers.emit(log));
    log.restore(kept.read('log') ?? []);
    this.#editors = { log, vdl: new LogEditor('vdl', onChange) };
  }

  #followEdit(): void {
    const { lesson, markQuestionSeen } = this.#deps.store.getState();
    if (lesson === 'vdl' && this.editor()?.progress() === 'finished') markQuestionSeen(lesson);
    const log = this.ownEditor();
    // The address bar holds the log on screen.
    const label = () => (this.editor() === log ? null : 'your edited log');
    this.#deps.kept.put('log', () =>
      log?.canUndo() ? { value: log.trail(), label: label() } : null,
    );
    this.#changes.emit();
  }

  ownEditor = (): LogEditor | null => this.#editors?.log ?? null;

  editor = (): LogEditor | null => {
    const { screen } = this.#deps.store.getState();
    const name = isLessonScreen(screen) ? screen.lesson : null;
    return isLogScreen(name) ? (this.#editors?.[name] ?? null) : null;
  };

  async open(route: LessonRoute): Promise<ShowRoute> {
    const { questions, store } = this.#deps;
    const name = route.screen.lesson;
    assert(isLogScreen(name), 'the route names a screen with an edited log');
    if ((await questions.load(name)) === undefined || !this.#editors) return null;
    const editor = this.#editors[name];
    const isLong = route.kind === 'run';
    const state = editor.parse(
      isLong ? LINK_KEYS.map((key) => route.ui[key] ?? '').join('') : (route.log ?? ''),
    );
    if (!state.ok) return () => showLinkProblem(state.problem, formatRoute(route), this.#deps);
    return () => {
      editor.open(state.value);
      void questions.start(name, null, true);
      showLinkedPage(route, store);
    };
  }

  /** Opens the reader's own log, with another screen's data or as they left it. */
  async edit(state?: LogState): Promise<void> {
    const { questions, store } = this.#deps;
    if ((await store.getState().load(questions.load('log'))) === undefined) return;
    if (state) this.#editors?.log.open(state);
    await questions.start('log', null, true);
  }

  /** These screens show no run, but they must give way to one that a file or a script opens. */
  owns = ({ scenario }: Run): boolean => scenario === IDLE_OPENING.run.scenario;

  next = (): boolean => this.editor()?.next() ?? false;
  previous = (): boolean => this.editor()?.previous() ?? false;
  choose = (index: number): boolean => this.editor()?.choose(index) ?? false;
  progress = (): LessonProgress => this.editor()?.progress() ?? 'finished';
  place = (): LessonPlace | null => this.editor()?.place() ?? null;

  linkKeys(): LinkUiSettings {
    const address = this.editor()?.address() ?? '';
    const partOf = (k: number) =>
      address.slice(k * MAX_UI_VALUE_LENGTH, (k + 1) * MAX_UI_VALUE_LENGTH);
    return Object.fromEntries(LINK_KEYS.flatMap((key, k) => (partOf(k) ? [[key, partOf(k)]] : [])));
  }
}

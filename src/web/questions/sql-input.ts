import { submitSqlDraft } from '../../app/replies/play-until-reply.ts';
import { type SqlRunner, UNDONE_OUTCOME } from '../../app/replies/sql-runner.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import type { AppStore, SqlOutcome } from '../../app/store/app-store.ts';
import { createElement, getText, setText } from '../../graphics/host/dom.ts';
import landingStyles from '../landing/landing.module.css';
import styles from './questions.module.css';

interface SqlInputDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
}

const EXAMPLE_SQL = "UPDATE shop.orders SET item = 'tea' WHERE id = 1000";

/** Returns a short summary of a statement's outcome, for display beside the SQL input. */
function summarizeOutcome(outcome: SqlOutcome | undefined): string {
  // The history also holds statements from other questions. They are not part of this run, so show
  // nothing for them.
  if (outcome === UNDONE_OUTCOME) return '';
  switch (outcome?.kind) {
    case 'waiting':
      return 'no reply yet';
    case 'result':
      return [
        outcome.tables.at(-1)?.message,
        ...outcome.tables.flatMap(({ warnings = [] }) => warnings),
      ].join(' ');
    case 'problem':
      return outcome.message;
    case undefined:
      return '';
  }
}

/** The sandbox's one-line SQL input, which shows the last statement's result beside it. */
export class SqlInputForm {
  readonly root = createElement('form', styles['sql']);
  readonly #store: AppStore;
  readonly #input = createElement('input', undefined);
  readonly #result = createElement('output', undefined);
  readonly #runButton: HTMLButtonElement;

  constructor(deps: SqlInputDeps) {
    const { store } = deps;
    this.#store = store;
    Object.assign(this.#input, { value: EXAMPLE_SQL, spellcheck: false, autocapitalize: 'none' });
    this.#input.ariaLabel = 'SQL';
    this.#result.ariaLive = 'polite';
    this.#runButton = createElement('button', landingStyles['link'], 'Run');
    this.root.append(this.#input, this.#result, this.#runButton);
    this.root.addEventListener('submit', (event) => {
      event.preventDefault();
      const { activeSession, setDraft } = store.getState();
      setDraft(activeSession, this.#input.value);
      void submitSqlDraft(deps, activeSession);
    });
    store.subscribe(() => this.#render());
  }

  #render(): void {
    const { sessions, activeSession } = this.#store.getState();
    const last = sessions.find(({ id }) => id === activeSession)?.history.at(-1);
    const summary = summarizeOutcome(last?.outcome);
    if (getText(this.#result) === summary) return;
    setText(this.#result, summary);
    this.#result.dataset['is'] = last?.outcome.kind ?? '';
  }
}

import { type KeyboardEvent, useRef, useState } from 'react';
import { submitSqlDraft } from '../../../app/sql-console/answer-now.ts';
import type { SqlSession } from '../../../app/store/app-store.ts';
import { classifyDraftEnding, type DraftEnding } from '../../../sql/text/draft-ending.ts';
import {
  isReadable,
  loadMarkdownFor,
  MARKDOWN_LOAD_ERROR,
} from '../../../sql/text/markdown/load-markdown.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import { promptOpenFile } from '../../share/run-file.ts';
import { chosenInstance, EndpointSelect } from './endpoint-choice.tsx';
import { LoadOptionsMenu } from './load-menu.tsx';
import { confirmDraft, isPlainDraft } from './preview/confirm-draft.ts';
import { findEdits } from './preview/kept-edits.ts';
import styles from './sql-console.module.css';
import { useHistoryRecall } from './use-history-recall.ts';
import { useReadable } from './use-readable.ts';

/** The placeholder. It is run if the user submits an empty field. */
const EXAMPLE = 'SELECT * FROM orders\nWHERE id = 1010';
const HINTS: Readonly<Record<DraftEnding, string | null>> = {
  terminated: null,
  'no-where': 'No WHERE yet. To run it anyway, add a semicolon or press Run.',
  unfinished: 'Not finished yet. To run it anyway, add a semicolon or press Run.',
  'may-be-complete': 'Enter now runs it. Shift+Enter adds a line.',
};
const KEPT_EDITS_HINT = 'Your edits to the preview are kept. Run returns to them.';
const AWAITS_MORE: readonly DraftEnding[] = ['no-where', 'unfinished'];
const DOUBLE_PRESS_MS = 500;

function hintFor({ draft, history }: SqlSession): string | null {
  const last = history.at(-1);
  // Refused text returns to the field, where running it again would only repeat the error.
  const wasRefused = last?.outcome.kind === 'problem' && last.text === draft;
  return draft.includes('\n') && !wasRefused ? HINTS[classifyDraftEnding(draft)] : null;
}

function useHint(session: SqlSession): string | null {
  const { kept } = usePage();
  const isPreviewOpen = useAppState(({ dialog }) => dialog === 'sql-preview');
  if (!useReadable(session.draft)) return null;
  const hasEdits = !isPreviewOpen && findEdits(kept, session.draft) !== undefined;
  return hasEdits ? KEPT_EDITS_HINT : hintFor(session);
}

/**
 * The SQL field. Enter runs its text, unless more is evidently to come. Shift+Enter adds a line,
 * and the up arrow recalls a statement.
 */
export function SqlEditor({ session }: { readonly session: SqlSession }) {
  const page = usePage();
  const { id, draft } = session;
  const setDraft = (text: string): void => page.store.getState().setDraft(id, text);
  const recall = useHistoryRecall(session, (text) => page.store.getState().replaceDraft(id, text));
  const lastEnterMs = useRef(Number.NEGATIVE_INFINITY);
  const hint = useHint(session);
  const [isWaiting, setWaiting] = useState(false);

  const run = (): void => void submitSqlDraft(page, id);
  const isUnchanged = (): boolean =>
    page.store.getState().sessions.some((each) => each.id === id && each.draft === draft);
  const runConfirmed = (text: string | null): void => {
    if (text === null || !isUnchanged()) return;
    setDraft(text);
    run();
  };
  const previewOrRun = (): void => {
    if (draft.trim() === '') setDraft(EXAMPLE);
    if (isPlainDraft(draft)) run();
    // If the parser cannot be loaded, the runner says so. It runs no text that needs a preview.
    else confirmDraft(page, draft, chosenInstance(session.endpoint)).then(runConfirmed, run);
    recall.reset();
  };
  /** The draft stays in the field meanwhile, so that no later one can overtake or replace it. */
  const whenReadable = async (action: () => void): Promise<void> => {
    if (isWaiting) return;
    if (isReadable(draft)) return action();
    setWaiting(true);
    const isLoaded = await loadMarkdownFor(draft);
    setWaiting(false);
    if (!isLoaded) page.store.getState().toast(MARKDOWN_LOAD_ERROR, { tone: 'problem' });
    else if (isUnchanged()) action();
  };
  const submit = (event: { preventDefault(): void }): void => {
    event.preventDefault();
    void whenReadable(previewOrRun);
  };
  const onEnter = (event: KeyboardEvent): void => {
    const isDoubled = event.timeStamp - lastEnterMs.current < DOUBLE_PRESS_MS;
    lastEnterMs.current = event.timeStamp;
    const isForced = hasBrowserModifier(event);
    const isFinished = (): boolean => isForced || !AWAITS_MORE.includes(classifyDraftEnding(draft));
    // The first press empties the field, so a second press or click would run the placeholder.
    if (event.repeat || (isDoubled && draft === '')) event.preventDefault();
    else if (!isReadable(draft) || isFinished()) {
      event.preventDefault();
      void whenReadable(() => isFinished() && previewOrRun());
    }
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key === 'Enter' && !event.shiftKey) onEnter(event);
    else if (!hasBrowserModifier(event) && recall.move(event)) event.preventDefault();
  };

  return (
    <form className={styles['editor']} onSubmit={submit}>
      {/* The hint follows the text, because some phone keyboards add a line without a key event. */}
      <p className={styles['hint']} aria-live="polite">
        {isWaiting ? 'Loading the Markdown reader…' : hint}
      </p>
      <textarea
        translate="no"
        id="sql"
        aria-label="SQL"
        // A fallback for browsers that do not support `field-sizing: content`.
        rows={Math.max(2, draft.split('\n', 8).length)}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        placeholder={EXAMPLE}
        value={draft}
        readOnly={isWaiting}
        onChange={({ target }) => setDraft(target.value)}
        onKeyDown={onKeyDown}
      />
      <EndpointSelect session={session} />
      <Button kind="quiet" title="Import a SQL or CSV file" onClick={() => promptOpenFile(page)}>
        Import
      </Button>
      <LoadOptionsMenu session={session} />
      <Button kind="primary" isSubmit>
        Run
      </Button>
    </form>
  );
}

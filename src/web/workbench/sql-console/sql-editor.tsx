import { ChevronDown } from 'lucide-react';
import { type FormEvent, type KeyboardEvent, useRef } from 'react';
import { submitSqlDraft } from '../../../app/replies/play-until-reply.ts';
import type { SqlSession } from '../../../app/store/app-store.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../../status/components/nodes.ts';
import { Button } from '../../kit/button.tsx';
import { useClusterView, usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import { LoadOptionsButton, SingleWriteButton, SteadyLoadToggle } from './load-buttons.tsx';
import styles from './sql-console.module.css';

/** The editor's placeholder. It is run if the user submits an empty editor. */
const EXAMPLE = 'SELECT * FROM orders\nWHERE id = 1010';

/**
 * The SQL input. Enter runs the draft, Shift+Enter inserts a newline, and the up arrow recalls
 * earlier statements.
 */
export function SqlEditor({ session }: { readonly session: SqlSession }) {
  const page = usePage();
  const { store } = page;
  const recall = useHistoryRecall(session);
  const { id, draft } = session;

  const submit = (event?: FormEvent): void => {
    event?.preventDefault();
    if (draft.trim() === '') store.getState().setDraft(id, EXAMPLE);
    void submitSqlDraft(page, id);
    recall.reset();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      submit();
    } else if (!hasBrowserModifier(event) && recall.move(event)) event.preventDefault();
  };

  return (
    <form className={styles['editor']} onSubmit={submit}>
      <div className={styles['toolbar']}>
        <EndpointSelect session={session} />
        <LoadOptionsButton />
      </div>
      <label>
        <span className="visually-hidden">SQL</span>
        <textarea
          translate="no"
          id="sql"
          // A fallback for browsers that do not support `field-sizing: content`.
          rows={Math.max(2, draft.split('\n', 8).length)}
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          placeholder={EXAMPLE}
          value={draft}
          onChange={({ target }) => store.getState().setDraft(id, target.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      <div className={styles['send']}>
        <Button kind="primary" isSubmit>
          Run
        </Button>
        <SingleWriteButton />
        <SteadyLoadToggle />
      </div>
    </form>
  );
}

const instanceLabel = ({ id, role }: InstanceView): string => {
  if (role === 'replica') return `replica ${id}`;
  return `${id}, the ${role === 'zombie' ? 'old ' : ''}writer`;
};

function instanceText(instance: InstanceView): string {
  const { tone, label } = nodeStatus(instance);
  return `${instanceLabel(instance)}${tone === 'healthy' ? '' : ` (${label})`}`;
}

function EndpointSelect({ session }: { readonly session: SqlSession }) {
  const { store } = usePage();
  const view = useClusterView();
  return (
    <label className={styles['endpoint']}>
      <span className="visually-hidden">Send to</span>
      <select
        value={session.endpoint}
        onChange={({ target }) => store.getState().setEndpoint(session.id, target.value)}
      >
        <option value="cluster">writer endpoint</option>
        {(view?.instances ?? []).map((instance) => (
          <option key={instance.id} value={instance.id}>
            {instanceText(instance)}
          </option>
        ))}
        {view?.restored ? <option value="restored">restored volume</option> : null}
      </select>
      <ChevronDown aria-hidden="true" />
    </label>
  );
}

/**
 * Lets the up and down arrow keys step through earlier statements, while preserving the unsent
 * draft.
 */
function useHistoryRecall({ id, draft, history }: SqlSession) {
  const { store } = usePage();
  const at = useRef<number | null>(null);
  const unsent = useRef('');

  const show = (index: number): void => {
    if (at.current === null) unsent.current = draft;
    at.current = index < history.length ? index : null;
    store.getState().setDraft(id, history[index]?.text ?? unsent.current);
  };
  const move = ({ key, currentTarget }: KeyboardEvent<HTMLTextAreaElement>): boolean => {
    const { selectionStart, selectionEnd, value } = currentTarget;
    const oneLine = !value.includes('\n');
    const current = at.current ?? history.length;
    if (key === 'ArrowUp' && current > 0 && (oneLine || selectionEnd === 0)) show(current - 1);
    else if (
      key === 'ArrowDown' &&
      at.current !== null &&
      (oneLine || selectionStart === value.length)
    )
      show(current + 1);
    else return false;
    return true;
  };
  return { move, reset: () => (at.current = null) };
}

import { type CSSProperties, type KeyboardEvent, type ReactNode, useRef } from 'react';
import { submitSqlDraft } from '../../app/replies/answer-now.ts';
import type { SqlSession } from '../../app/store/app-store.ts';
import { usePage } from '../kit/hooks/page.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';

interface SqlFormProps {
  readonly session: SqlSession;
  readonly value: string;
  onChange(value: string): void;
  /** The placeholder. It is run if the user submits an empty field. */
  readonly example: string;
  /** If set, Shift+Enter inserts a newline. */
  readonly isMultiline?: boolean;
  readonly className: string | undefined;
  readonly style?: CSSProperties;
  readonly toolbar?: ReactNode;
  /** The controls after the field, including the submit button. */
  readonly children: ReactNode;
}

type FieldKeyEvent = KeyboardEvent<HTMLTextAreaElement | HTMLInputElement>;

/** The SQL input. Enter runs the statement, and the up arrow recalls earlier ones. */
export function SqlForm(props: SqlFormProps) {
  const { session, value, onChange, example, isMultiline, toolbar, children } = props;
  const page = usePage();
  const recall = useHistoryRecall(props);
  const Field = isMultiline ? 'textarea' : 'input';

  const submit = (event: { preventDefault(): void }): void => {
    event.preventDefault();
    page.store.getState().setDraft(session.id, value.trim() === '' ? example : value);
    void submitSqlDraft(page, session.id);
    recall.reset();
  };
  const onKeyDown = (event: FieldKeyEvent): void => {
    if (event.key === 'Enter' && !event.shiftKey) submit(event);
    else if (!hasBrowserModifier(event) && recall.move(event)) event.preventDefault();
  };

  return (
    <form className={props.className} style={props.style} onSubmit={submit}>
      {toolbar}
      <Field
        translate="no"
        id="sql"
        aria-label="SQL"
        // A fallback for browsers that do not support `field-sizing: content`.
        rows={isMultiline ? Math.max(2, value.split('\n', 8).length) : undefined}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        placeholder={example}
        value={value}
        onChange={({ target }) => onChange(target.value)}
        onKeyDown={onKeyDown}
      />
      {children}
    </form>
  );
}

/**
 * Lets the up and down arrow keys step through earlier statements, while preserving the unsent
 * draft.
 */
function useHistoryRecall({ session: { history }, value, onChange }: SqlFormProps) {
  const at = useRef<number | null>(null);
  const unsent = useRef('');

  const show = (index: number): void => {
    if (at.current === null) unsent.current = value;
    at.current = index < history.length ? index : null;
    onChange(history[index]?.text ?? unsent.current);
  };
  const move = ({ key, currentTarget }: FieldKeyEvent): boolean => {
    const { selectionStart, selectionEnd } = currentTarget;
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

import styles from './preview.module.css';

/** Marking the lines of a longer file would make typing slow. */
export const MAX_MARKED_LENGTH = 20_000;

interface ScriptFieldProps {
  readonly text: string;
  /** The text with its comments blanked, line by line. */
  readonly sql: string;
  readonly describedBy: string;
  onChange(text: string): void;
}

/** A phone's keyboard would cover the text, so there the focus goes to the frame around the field. */
function takeFocus(frame: HTMLElement | null): void {
  const isTouch = matchMedia('(pointer: coarse)').matches;
  (isTouch ? frame : frame?.querySelector('textarea'))?.focus({ preventScroll: true });
}

/** A text field that marks the lines that will run. An invisible copy of the text lays out the marks. */
export function ScriptField({ text, sql, describedBy, onChange }: ScriptFieldProps) {
  const isMarked = text.length <= MAX_MARKED_LENGTH;
  const sqlLines = isMarked ? sql.split('\n') : [];
  return (
    <div
      ref={takeFocus}
      tabIndex={-1}
      translate="no"
      className={styles['field']}
      data-long={isMarked ? undefined : ''}
    >
      <div aria-hidden="true" className={styles['marks']}>
        {(isMarked ? text.split('\n') : []).map((line, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: A line has no identity but its number.
          <div key={i} data-runs={sqlLines[i]?.trim() ? '' : undefined}>
            {line}
          </div>
        ))}
      </div>
      <textarea
        aria-label="Script"
        aria-describedby={describedBy}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
    </div>
  );
}

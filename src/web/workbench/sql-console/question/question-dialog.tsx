import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { SqlReading } from '../../../../sql/text/sql-reading.ts';
import { formatCount } from '../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { Dialog } from '../../../kit/dialog.tsx';
import { questionStore, type SqlQuestion, statementsOf } from './ask.ts';
import styles from './question.module.css';

/** Shows the SQL that is in doubt, and what would run with and without it. */
export function SqlQuestionDialog() {
  const question = useStore(questionStore);
  return (
    <Dialog title="What should run?" wide>
      {question && <Question {...question} />}
    </Dialog>
  );
}

/** No button has the focus at first, so that a doubled Enter decides nothing. */
const takeFocus = (element: HTMLElement | null): void => element?.focus();

function Question({ read, answer }: SqlQuestion) {
  const [unchecked, setUnchecked] = useState<Readonly<Record<string, boolean>>>({});
  const without = useMemo(() => read(() => false), [read]);
  const chosen = useMemo(() => read((id) => !unchecked[id]), [read, unchecked]);
  const isSeveral = chosen.doubts.length > 1 || Object.keys(unchecked).length > 0;
  const { length } = chosen.doubts;
  const places = length > 1 ? ` in ${formatCount(length, 'place')}` : '';
  return (
    <>
      <div
        ref={takeFocus}
        tabIndex={0}
        role="group"
        aria-label="SQL in doubt"
        className={styles['doubts']}
      >
        <p>{`Nothing has run yet, because this SQL is in doubt${places}:`}</p>
        {chosen.doubts.map(({ id, sql, reason }) => (
          <label key={id}>
            <input
              type="checkbox"
              hidden={!isSeveral}
              disabled={!isSeveral}
              checked={!unchecked[id]}
              onChange={() => setUnchecked({ ...unchecked, [id]: !unchecked[id] })}
            />
            <span>
              <code translate="no">{shorten(sql)}</code> {reason}
            </span>
          </label>
        ))}
      </div>
      <div className={styles['choices']}>
        <Choice
          label={isSeveral ? 'Run with the checked SQL' : 'Run with it'}
          reading={chosen}
          other={without}
          answer={answer}
        />
        <Choice
          label={isSeveral ? 'Run without any of it' : 'Run without it'}
          reading={without}
          other={chosen}
          answer={answer}
        />
      </div>
    </>
  );
}

/** A file can have thousands of statements, each with thousands of rows. */
const MAX_LISTED = 20;
/** A longer list may be partly scrolled out of view, so it starts with its length. */
const MAX_UNCOUNTED = 3;
const shorten = (sql: string): string =>
  sql.length > 400 ? `${sql.slice(0, 200)} … ${sql.slice(-200)}` : sql;

interface ChoiceProps extends Pick<SqlQuestion, 'answer'> {
  readonly label: string;
  readonly reading: SqlReading;
  readonly other: SqlReading;
}

function Choice({ label, reading, other, answer }: ChoiceProps) {
  const [all, others] = [statementsOf(reading), statementsOf(other)];
  const difference = [...all, null].findIndex((sql, i) => sql !== others[i]);
  const from = Math.max(0, Math.min(difference - MAX_LISTED / 2, all.length - MAX_LISTED));
  const isEmpty = all.length === 0;
  const omitted = (count: number) =>
    count > 0 && <p>{`… ${formatCount(count, 'more statement')}`}</p>;
  return (
    <section aria-label={label}>
      <Button disabled={isEmpty} aria-disabled={isEmpty} onClick={() => answer(reading)}>
        {label}
      </Button>
      <div tabIndex={0} role="group" aria-label="What would run" className={styles['outcome']}>
        {all.length > MAX_UNCOUNTED && <p>{`${formatCount(all.length, 'statement')} in all`}</p>}
        {isEmpty ? <p>Nothing would run.</p> : omitted(from)}
        <code translate="no">
          {all
            .slice(from, from + MAX_LISTED)
            .map(shorten)
            .join('\n')}
        </code>
        {omitted(all.length - from - MAX_LISTED)}
        {reading.skipped.slice(0, MAX_LISTED).map((message) => (
          <p key={message}>{message.replace('Skipped', 'Skips')}</p>
        ))}
      </div>
    </section>
  );
}

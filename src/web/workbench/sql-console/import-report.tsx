import { groups, sum } from 'd3-array';
import { createContext, useContext, useEffect, useRef, useState } from 'react';
import type { ImportedTable, ImportReport, SkippedRow } from '../../../app/store/file-import.ts';
import { quoteName } from '../../../sql/definition/token-reader.ts';
import { formatCount, formatList, plural } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { ColumnHeads } from '../../kit/column-heads.tsx';
import { DialogClose } from '../../kit/dialog.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { downloadRunFile } from '../../share/run-file.ts';
import styles from './import-dialog.module.css';

/** Shows how a file was read and what was imported. What needs the user's attention comes first. */
export function ImportReportView({ report }: { readonly report: ImportReport }) {
  const { fileName, database, facts, tables, warnings } = report;
  const summary = useRef<HTMLParagraphElement>(null);
  // The report replaces the progress bar, so move the focus to make screen readers announce it.
  useEffect(() => summary.current?.focus(), []);
  const rows = sum(tables, (table) => table.rows);
  const isIncomplete = tables.some(({ notice, skipped }) => notice !== null || skipped.length > 0);
  return (
    <FileTextPattern value={fileTextPattern(report)}>
      <div className={styles['report']}>
        <p ref={summary} tabIndex={-1} className={styles['summary']}>
          <span translate="no">{fileName}</span>
          <span>
            {`: imported ${formatCount(tables.length, 'table')} with ${formatCount(rows, 'row')}.${isIncomplete ? ' Some rows were left out.' : ''}`}
          </span>
        </p>
        <Choices report={report} />
        {warnings.length > 0 ? (
          <section>
            <h3>Changed or skipped</h3>
            <ul className={styles['warnings']}>
              {[...new Set(warnings)].map((warning) => (
                <li key={warning}>
                  <Message text={warning} />
                </li>
              ))}
            </ul>
          </section>
        ) : null}
        <dl>
          <dt>Database</dt>
          <dd translate="no">{database}</dd>
          {facts.flatMap(({ label, value }) => [
            <dt key={`${label} ${value} term`}>{label}</dt>,
            <dd key={`${label} ${value}`}>
              <Message text={value} />
            </dd>,
          ])}
        </dl>
        {tables.map((table) => (
          <Table key={table.name} {...table} />
        ))}
        <Footer />
      </div>
    </FileTextPattern>
  );
}

function Choices({ report: { choices, importAgain } }: { readonly report: ImportReport }) {
  if (choices.length === 0) return null;
  return (
    <section>
      <h3>Check how the file was read</h3>
      {choices.map(({ id, message, alternatives }) => (
        <div key={id} role="group" aria-label={message} className={styles['choice']}>
          <p>
            <Message text={message} />
          </p>
          {alternatives.map(({ value, label }) => (
            <Button key={value} onClick={() => void importAgain({ [id]: value })}>
              <Message text={label} />
            </Button>
          ))}
        </div>
      ))}
      <p className={styles['hint']}>
        If you choose another reading, the file is imported again and replaces the table.
      </p>
    </section>
  );
}

/** Matches a name that SQL would read as several words, or as a number. */
const NEEDS_BACKTICKS = /[^\p{L}\d_$]|^\d+$/u;

function Table({ name, rows, columns, notice, skipped }: ImportedTable) {
  const oddColumn = columns.find((column) => NEEDS_BACKTICKS.test(column.name));
  return (
    <section>
      <h3>
        <code translate="no">{name}</code>{' '}
        <span className={styles['hint']}>{formatCount(rows, 'row')}</span>
      </h3>
      {notice === null ? null : <p className={styles['problem']}>{notice}</p>}
      {skipped.length > 0 ? <SkippedRows rows={skipped} /> : null}
      {columns.length > 0 ? (
        <table>
          <ColumnHeads names={['Column', 'Type']} />
          <tbody>
            {columns.map(({ name: column, type, note }) => (
              <tr key={column}>
                <th scope="row" translate="no">
                  {column}
                </th>
                <td>
                  <code translate="no">{type}</code>
                  {note === null ? null : (
                    <p className={styles['hint']}>
                      <Message text={note} />
                    </p>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      ) : null}
      {oddColumn ? (
        <p className={styles['hint']}>
          <span>In SQL, put a name like this in backticks: </span>
          <code translate="no">{quoteName(oddColumn.name)}</code>
        </p>
      ) : null}
    </section>
  );
}

/** Lists the skipped rows. Rows that failed for the same reason share one entry. */
function SkippedRows({ rows }: { readonly rows: readonly SkippedRow[] }) {
  return (
    <ul className={styles['skipped']}>
      {groups(rows, ({ problem }) => problem).map(([problem, same]) => (
        <li key={problem}>
          <p className={styles['problem']}>
            <Message
              text={`Skipped ${plural(same.length, 'row')} ${formatList(same.map(({ number }) => `${number}`))}. ${problem}`}
            />
          </p>
          <code translate="no">{same[0]?.excerpt}</code>
        </li>
      ))}
    </ul>
  );
}

function Footer() {
  const page = usePage();
  const [fitsInLink] = useState(() => page.links.fitsInLink());
  return (
    <div className={styles['footer']}>
      {fitsInLink ? null : (
        <>
          <p>The run is now too large for a link. To keep or share all of it, save it as a file.</p>
          <Button onClick={() => downloadRunFile(page.app, page.player.position())}>
            Save as a file
          </Button>
        </>
      )}
      <DialogClose asChild>
        <Button kind="primary">Done</Button>
      </DialogClose>
    </div>
  );
}

const QUOTATION = /“[^”]*”|(?<!\w)'[^']*'/;

/**
 * Returns a pattern with one group, which matches the parts of a report's messages that come from
 * the file: quotations, and names after the word "table" or "column" or at the start of a message.
 */
function fileTextPattern({ tables }: ImportReport): RegExp {
  const names = tables
    .flatMap(({ name, columns }) => [name, ...columns.map((column) => column.name)])
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const name = `(?<=^|[Tt]able |[Cc]olumn )(?:${names.join('|')})(?!\\w)`;
  return new RegExp(`(${QUOTATION.source}|${name})`);
}

const FileTextPattern = createContext(new RegExp(`(${QUOTATION.source})`));

/** Renders a message of the report, and excludes the file's own text from page translation. */
function Message({ text }: { readonly text: string }) {
  return text.split(useContext(FileTextPattern)).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a message are never reordered.
      <bdi key={i} translate="no">
        {part}
      </bdi>
    ),
  );
}

/** A grid of buttons over the picture's columns. It is one tab stop, and the arrow keys move within it. */
import { type CSSProperties, type KeyboardEvent, useState } from 'react';
import { type EditedLog, type EditedRecord, NODES } from '../../analysis/edited-log/edited-log.ts';
import { moveToNextGroup, toggleCopy, toggleEnd } from '../../analysis/edited-log/edits.ts';
import type { ClusterLayout } from '../../graphics/scene/cluster/layout/types.ts';
import { clamp } from '../../graphics/scene/drawing/geometry.ts';
import type { LogContent } from '../../lessons/edited-log/log-content.ts';
import { showsEnds } from '../../lessons/edited-log/log-picture.ts';
import { groupName } from '../../lessons/practice/log-facts.ts';
import type { EditorProps } from './editor-props.ts';
import styles from './log.module.css';

interface Cell {
  readonly label: string;
  /** Undefined for a cell that is a plain button. */
  readonly isChecked?: boolean;
  readonly text?: string;
  apply(): EditedLog;
}

interface Row {
  readonly kind: 'group' | 'end' | 'node';
  readonly name: string;
  /** What the picture says about the row, for screen readers. */
  readonly description?: string;
  readonly style: CSSProperties;
  cellOf(record: EditedRecord): Cell;
}

/** The space above the zones, which holds the mini-transactions and the LSNs. */
const HEAD_PX = 40;

function headRows(content: LogContent, { bands }: ClusterLayout, scale: number): readonly Row[] {
  const { log } = content;
  const groups: Row = {
    ...{ kind: 'group', name: 'Protection group', style: {} },
    cellOf: ({ lsn, group }) => ({
      label: `${lsn} is in ${groupName(log, group)}. Move it to the next group`,
      text: `${log.groupNumbers[group]}`,
      apply: () => moveToNextGroup(log, lsn),
    }),
  };
  const ends: Row = {
    ...{ kind: 'end', name: 'End of a mini-transaction' },
    style: {
      top: Math.max(0, (bands.y - HEAD_PX) * scale),
      height: Math.min(HEAD_PX, bands.y) * scale,
    },
    cellOf: ({ lsn, isEnd }) => ({
      label: `${lsn} ends a mini-transaction`,
      isChecked: isEnd,
      apply: () => toggleEnd(log, lsn),
    }),
  };
  return [log.groupNumbers.length > 1 ? groups : [], showsEnds(content) ? ends : []].flat();
}

const nodeRows = ({ log, answers, shows }: LogContent, layout: ClusterLayout, scale: number) =>
  NODES.map((node): Row => {
    const { y = 0, h = 0 } = layout.nodes.get(node)?.box ?? {};
    const scls = answers.scls.map(
      (each, group) =>
        `, ${answers.scls.length > 1 ? `${groupName(log, group)} ` : ''}SCL ${each[node] ?? 'none'}`,
    );
    return {
      ...{ kind: 'node', name: node, description: shows ? scls.join('') : '' },
      style: { top: y * scale, height: h * scale },
      cellOf: ({ lsn, holders }) => ({
        label: `${node} has ${lsn}`,
        isChecked: holders.includes(node),
        apply: () => toggleCopy(log, lsn, node),
      }),
    };
  });

const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ...{ ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] },
  ...{ Home: [0, -Infinity], End: [0, Infinity] },
};

interface GridProps extends EditorProps {
  readonly layout: ClusterLayout;
  readonly scale: number;
}

export function LogGrid({ content, editor, layout, scale }: GridProps) {
  const { records } = content.log;
  const rows = [...headRows(content, layout, scale), ...nodeRows(content, layout, scale)];
  const [focused, setFocused] = useState({ name: 'A1', column: 0 });
  const row = Math.max(
    0,
    rows.findIndex(({ name }) => name === focused.name),
  );
  const column = Math.min(focused.column, records.length - 1);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const move = !event.altKey && MOVES[event.key];
    if (move || event.key === ' ') event.stopPropagation();
    if (!move) return;
    event.preventDefault();
    const index =
      clamp(row + move[0], 0, rows.length - 1) * records.length +
      clamp(column + move[1], 0, records.length - 1);
    event.currentTarget.querySelectorAll('button')[index]?.focus();
  };
  const { left, pitch } = layout.columns;
  return (
    <div
      className={styles['grid']}
      style={{ left: left * scale, width: pitch * scale * records.length }}
      role="grid"
      aria-label="Redo records by storage node"
      onKeyDown={onKeyDown}
    >
      {rows.map(({ kind, name, description = '', style, cellOf }, r) => (
        <div key={name} role="row" data-kind={kind} style={style}>
          <span role="rowheader" className={kind === 'group' ? undefined : 'visually-hidden'}>
            {kind === 'group' ? <abbr title={name}>PG</abbr> : name + description}
          </span>
          {records.map((record, c) => {
            const { label, isChecked, text, apply } = cellOf(record);
            return (
              <div key={record.lsn} role="gridcell">
                <button
                  type="button"
                  aria-pressed={isChecked}
                  aria-label={label}
                  tabIndex={r === row && c === column ? 0 : -1}
                  onFocus={() => setFocused({ name, column: c })}
                  onClick={() => editor.edit(apply())}
                >
                  {text}
                </button>
              </div>
            );
          })}
        </div>
      ))}
    </div>
  );
}

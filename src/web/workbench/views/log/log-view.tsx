import { type KeyboardEvent, useRef, useState } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import { type LogPicture, renderLogPicture } from '../../../../graphics/scene/log/log-picture.ts';
import { describeLogCursor } from '../../../../graphics/scene/log/log-words.ts';
import {
  type LogDisplayOptions,
  type LogLayout,
  MAX_COLUMN_PX,
  MIN_COLUMN_PX,
} from '../../../../graphics/scene/log/plan.ts';
import { useApp, usePage } from '../../hooks/page.ts';
import { useZoomable } from '../../hooks/use-zoomable.ts';
import { ViewPicture } from '../frame/view-picture.tsx';
import { LogViewPanel } from './log-telling.tsx';
import { useLog } from './use-log.ts';

const ZOOM = 1.25;
const PAGE_COLUMNS = 10;
const HINT = 'Arrow keys move between records, Enter selects one, and + and − zoom.';

type Cursor = NonNullable<LogDisplayOptions['cursor']>;

const lsnOf = (selection: EntityRef | null): number | null =>
  selection?.kind === 'record' ? Number(selection.id) : null;

/** The log on the rulers of its copies. Follows the newest record until somebody reads further back. */
export function LogView() {
  const { player, store } = usePage();
  const log = useLog();
  const group = useApp((state) => state.focusGroup);
  const selected = useApp((state) => lsnOf(state.selection));
  const hovered = useApp((state) => lsnOf(state.hover));
  const [columnPx, setColumnPx] = useState<number | null>(null);
  const shownPx = useRef(0);
  const [back, setBack] = useState(0);
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [reading, setReading] = useState<string | null>(null);

  const moveTo = (plan: LogLayout, requested: Cursor): void => {
    const { columns, tracks, from, to } = plan;
    const column = clamp(requested.column, 0, columns.length - 1);
    const row = clamp(requested.row, 0, tracks.length - 1);
    setCursor({ row, column });
    setReading(describeLogCursor(plan, row, column));
    if (column < from) setBack(Math.max(0, columns.length - column - (to - from)));
    if (column >= to) setBack(columns.length - column - 1);
  };
  const onKey = ({ key }: KeyboardEvent, { layout }: LogPicture): boolean => {
    const here = cursor ?? { row: 0, column: layout.to - 1 };
    const to = MOVES[key]?.(here, layout);
    if (to) moveTo(layout, cursor ? to : here);
    const column = layout.columns[here.column];
    if (key === 'Enter' && column?.kind === 'record')
      store.getState().select({ kind: 'record', id: String(column.entry.lsn) });
    if (key === 'Escape') {
      setCursor(null);
      setReading(null);
    }
    return to !== undefined || key === 'Enter';
  };
  const widen = (direction: 1 | -1): void =>
    setColumnPx(clamp(shownPx.current * ZOOM ** direction, MIN_COLUMN_PX, MAX_COLUMN_PX));
  useZoomable({ zoomIn: () => widen(1), zoomOut: () => widen(-1), fit: () => setColumnPx(null) });
  return (
    <ViewPicture<LogPicture>
      label="Log: the redo records on each segment, in LSN order"
      hint={HINT}
      reading={reading}
      stamp={() => player.count()}
      onKey={onKey}
      onZoom={widen}
      onPan={(dxPx, { layout: { columns, from, to } }) =>
        setBack((now) => clamp(now - dxPx / shownPx.current, 0, columns.length - (to - from)))
      }
      draw={(viewport) => {
        const display = {
          group,
          selected,
          hovered,
          columnPx,
          scrollColumns: Math.round(back),
          cursor,
        };
        const picture = renderLogPicture(player.view(), log().entries, display, viewport);
        shownPx.current = picture.layout.columnPx;
        return picture;
      }}
    >
      {(picture) => <LogViewPanel picture={picture} />}
    </ViewPicture>
  );
}

const MOVES: Readonly<Record<string, (from: Cursor, plan: LogLayout) => Cursor>> = {
  ArrowLeft: ({ row, column }) => ({ row, column: column - 1 }),
  ArrowRight: ({ row, column }) => ({ row, column: column + 1 }),
  ArrowUp: ({ row, column }) => ({ row: row - 1, column }),
  ArrowDown: ({ row, column }) => ({ row: row + 1, column }),
  PageUp: ({ row, column }) => ({ row, column: column - PAGE_COLUMNS }),
  PageDown: ({ row, column }) => ({ row, column: column + PAGE_COLUMNS }),
  Home: ({ row }) => ({ row, column: 0 }),
  End: ({ row }, { columns }) => ({ row, column: columns.length - 1 }),
};

/**
 * The log view, which shows the redo log as a grid with one column per record, in LSN order, and a
 * row for each segment. It makes gaps and consistency points visible (SIGMOD'17 §4.1).
 * `use-log-history.ts` accumulates the records from the run's events, `log-panel.tsx` lists the key
 * LSNs, and `log-table.tsx` is the table version.
 */
import { type KeyboardEvent, useRef, useState } from 'react';
import { markedWriteOf } from '../../../../app/own-statement/marks.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import {
  type LogDisplayOptions,
  type LogLayout,
  MAX_COLUMN_PX,
  MIN_COLUMN_PX,
} from '../../../../graphics/scene/log/log-layout.ts';
import { type LogPicture, renderLogPicture } from '../../../../graphics/scene/log/log-picture.ts';
import { describeLogCursor } from '../../../../graphics/scene/log/log-text.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useOwnStatement } from '../../hooks/use-own-statement.ts';
import { useRegisterZoomTarget } from '../../hooks/use-zoom-target.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { HistoryLoader } from '../frame/view-history.tsx';
import { LogViewPanel } from './log-panel.tsx';
import { LogTable } from './log-table.tsx';
import { scrollColumnsAfter } from './log-zoom.ts';
import { LOG_HISTORY, useLogHistory } from './use-log-history.ts';

const ZOOM_FACTOR = 1.25;
/** This width exceeds that of the columns of a spread-out log. */
const MAX_LINKED_COLUMN_PX = 4 * MAX_COLUMN_PX;
const PAGE_COLUMNS = 10;
const KEYBOARD_HINT = 'Arrow keys move between records, Enter selects one, and + and − zoom.';

type LogCursor = NonNullable<LogDisplayOptions['cursor']>;

const recordLsnOf = (selection: EntityRef | null): number | null =>
  selection?.kind === 'record' ? Number(selection.id) : null;

const LogView = () => (
  <HistoryLoader history={LOG_HISTORY}>
    <LogGrid />
  </HistoryLoader>
);

export const components = { Picture: LogView, Table: LogTable };

/** The store holds the column width and the scroll position, so that a link keeps them. */
function useLogZoom() {
  const { setViewZoom } = usePage().store.getState();
  const { scale, x } = useAppState((state) => state.viewZoom);
  return {
    columnPx: scale === null ? null : clamp(scale, MIN_COLUMN_PX, MAX_LINKED_COLUMN_PX),
    scrollBack: x ?? 0,
    setColumnPx: (px: number | null) => setViewZoom({ scale: px }),
    setScrollBack: (columns: number) => setViewZoom({ x: columns || null }),
  };
}

/**
 * Draws the redo records that each segment holds. Follows the newest record until the user scrolls
 * back.
 */
function LogGrid() {
  const { player, store } = usePage();
  const getLog = useLogHistory();
  const readOwn = useOwnStatement();
  const group = useAppState((state) => state.focusGroup);
  const selected = useAppState((state) => recordLsnOf(state.selection));
  const hovered = useAppState((state) => recordLsnOf(state.hover));
  const { columnPx, setColumnPx, scrollBack, setScrollBack } = useLogZoom();
  const renderedColumnPx = useRef(0);
  const [cursor, setCursor] = useState<LogCursor | null>(null);
  const [readout, setReadout] = useState<string | null>(null);

  const moveTo = (layout: LogLayout, requested: LogCursor): void => {
    const { columns, tracks, from, to } = layout;
    const column = clamp(requested.column, 0, columns.length - 1);
    const row = clamp(requested.row, 0, tracks.length - 1);
    setCursor({ row, column });
    setReadout(describeLogCursor(layout, row, column));
    if (column < from) setScrollBack(Math.max(0, columns.length - column - (to - from)));
    if (column >= to) setScrollBack(columns.length - column - 1);
  };
  const onKey = ({ key }: KeyboardEvent, { layout }: LogPicture): boolean => {
    const current = cursor ?? { row: 0, column: layout.to - 1 };
    const to = MOVE_BY_KEY[key]?.(current, layout);
    if (to) moveTo(layout, cursor ? to : current);
    const column = layout.columns[current.column];
    if (key === 'Enter' && column?.kind === 'record')
      store.getState().select({ kind: 'record', id: String(column.entry.lsn) });
    if (key === 'Escape') {
      setCursor(null);
      setReadout(null);
    }
    return to !== undefined || key === 'Enter';
  };
  const scaledColumnPx = (factor: number): number => zoomColumn(renderedColumnPx.current, factor);
  const onPanZoom = (step: ZoomStep, { layout }: LogPicture): void => {
    const nextColumnPx = scaledColumnPx(step.factor);
    if (step.factor !== 1) {
      setColumnPx(nextColumnPx);
      // Zooming during playback keeps following the newest record.
      if (scrollBack === 0 && player.isPlaying()) return;
    }
    setScrollBack(scrollColumnsAfter(layout, scrollBack, step, nextColumnPx));
  };
  useRegisterZoomTarget({
    zoomIn: () => setColumnPx(scaledColumnPx(ZOOM_FACTOR)),
    zoomOut: () => setColumnPx(scaledColumnPx(1 / ZOOM_FACTOR)),
    fit: () => {
      setColumnPx(null);
      setScrollBack(0);
    },
  });
  return (
    <ViewCanvas<LogPicture>
      label="Log: the redo records on each segment, in LSN order"
      hint={KEYBOARD_HINT}
      readout={readout}
      revision={() => player.count()}
      onKey={onKey}
      onPanZoom={onPanZoom}
      draw={(viewport) => {
        const display = {
          group,
          selected,
          hovered,
          columnPx,
          scrollColumns: Math.round(scrollBack),
          cursor,
          marked: markedWriteOf(readOwn()),
        };
        const picture = renderLogPicture(player.view(), getLog().entries, display, viewport);
        renderedColumnPx.current = picture.layout.columnPx;
        return picture;
      }}
    >
      {(picture) => <LogViewPanel picture={picture} />}
    </ViewCanvas>
  );
}

const MOVE_BY_KEY: Readonly<Record<string, (from: LogCursor, layout: LogLayout) => LogCursor>> = {
  ArrowLeft: ({ row, column }) => ({ row, column: column - 1 }),
  ArrowRight: ({ row, column }) => ({ row, column: column + 1 }),
  ArrowUp: ({ row, column }) => ({ row: row - 1, column }),
  ArrowDown: ({ row, column }) => ({ row: row + 1, column }),
  PageUp: ({ row, column }) => ({ row, column: column - PAGE_COLUMNS }),
  PageDown: ({ row, column }) => ({ row, column: column + PAGE_COLUMNS }),
  Home: ({ row }) => ({ row, column: 0 }),
  End: ({ row }, { columns }) => ({ row, column: columns.length - 1 }),
};

/** A spread-out log's columns can exceed the maximum width, and zooming in must not shrink them. */
const zoomColumn = (px: number, factor: number): number =>
  clamp(px * factor, MIN_COLUMN_PX, Math.max(MAX_COLUMN_PX, px));

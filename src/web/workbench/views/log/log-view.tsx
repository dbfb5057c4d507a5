/**
 * The log view, which shows where the copies of the redo log differ (SIGMOD'17 §4.1). It opens fitted,
 * and zooms in to single records. `log-panel.tsx` lists the key LSNs, and `log-table.tsx` is the table
 * version.
 */

import { type KeyboardEvent, useEffect, useState } from 'react';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import type { Viewport } from '../../../../graphics/scene/drawing/picture.ts';
import type { LogColumn } from '../../../../graphics/scene/log/columns.ts';
import { maxStretchesIn } from '../../../../graphics/scene/log/fit-stretches.ts';
import {
  findColumn,
  firstLsnOf,
  type LogDisplayOptions,
  type LogLayout,
} from '../../../../graphics/scene/log/log-layout.ts';
import {
  type LogPicture,
  type LogTarget,
  renderLogPicture,
} from '../../../../graphics/scene/log/log-picture.ts';
import { describeLogCursor } from '../../../../graphics/scene/log/log-text.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { HistoryLoader } from '../frame/view-history.tsx';
import { LogViewPanel } from './log-panel.tsx';
import { LogTable } from './log-table.tsx';
import { useLogCamera } from './use-log-camera.ts';
import { LOG_HISTORY, recordLsnOf, useLogCopies } from './use-log-copies.ts';

const PAGE_COLUMNS = 10;
const KEYBOARD_HINT = 'Arrow keys move, Enter opens or selects, + and − zoom, and 0 fits.';

interface Cell {
  readonly row: number;
  readonly column: number;
}

const LogView = () => (
  <HistoryLoader history={LOG_HISTORY}>
    <LogGrid />
  </HistoryLoader>
);

export const components = { Picture: LogView, Table: LogTable };

/** Returns the cell under the keyboard cursor, unless its record does not exist at this moment. */
function cursorCell(layout: LogLayout): Cell | null {
  const { cursor } = layout.options;
  const column = findColumn(layout, cursor?.lsn);
  return cursor && column >= 0
    ? { row: Math.min(cursor.row, layout.tracks.length - 1), column }
    : null;
}

/** The picture is painted outside React, so this runs whenever its panel catches up with it. */
function AfterRender({ run }: { readonly run: () => void }): null {
  useEffect(run);
  return null;
}

function LogGrid() {
  const { player, store } = usePage();
  const getCopies = useLogCopies();
  const camera = useLogCamera();
  const selected = useAppState((state) => recordLsnOf(state.selection));
  const hovered = useAppState((state) => recordLsnOf(state.hover));
  const isZoomed = useAppState((state) => state.viewZoom.scale !== null);
  const [cursor, setCursor] = useState<LogDisplayOptions['cursor']>(null);
  const [readout, setReadout] = useState<string | null>(null);

  const moveTo = ({ columns, tracks, from, to, columnPx }: LogLayout, requested: Cell): void => {
    const k = clamp(requested.column, 0, columns.length - 1);
    const column = columns[k];
    if (!column) return;
    setCursor({ row: clamp(requested.row, 0, tracks.length - 1), lsn: firstLsnOf(column) });
    if (k < from) camera.scrollTo(columns.length - k - (to - from), columnPx);
    if (k >= to) camera.scrollTo(columns.length - k - 1, columnPx);
  };
  const activate = (column: LogColumn | undefined): void => {
    if (column?.kind === 'stretch' && column.stretch.kind === 'records') camera.open(column.first);
    if (column?.kind === 'record')
      store.getState().select({ kind: 'record', id: String(column.entry.lsn) });
  };
  const onKey = ({ key }: KeyboardEvent, { layout }: LogPicture): boolean => {
    const cell = cursorCell(layout);
    const current = cell ?? { row: 0, column: layout.to - 1 };
    const to = MOVE_BY_KEY[key]?.(current, layout);
    if (to) moveTo(layout, cell ? to : current);
    if (key === 'Enter') activate(layout.columns[current.column]);
    if (key === 'Escape') setCursor(null);
    return to !== undefined || key === 'Enter';
  };
  const follow = (layout: LogLayout): void => {
    const cell = cursorCell(layout);
    setReadout(cell && describeLogCursor(layout, cell.row, cell.column));
    camera.saveScroll();
  };
  const draw = (viewport: Viewport): LogPicture => {
    const copies = getCopies(maxStretchesIn(viewport.widthPx), camera.keptGroup());
    const options = { selected, hovered, cursor, ...camera.options() };
    const picture = renderLogPicture(copies, options, viewport);
    camera.onDrawn(picture.layout);
    return picture;
  };
  return (
    <ViewCanvas<LogPicture>
      label={`Log: ${isZoomed ? 'single' : 'the'} redo records on each copy, in LSN order`}
      hint={KEYBOARD_HINT}
      readout={readout}
      revision={() => player.count()}
      onKey={onKey}
      onClick={({ opensLsn }: LogTarget) => {
        if (opensLsn !== undefined) camera.open(opensLsn);
        return opensLsn !== undefined;
      }}
      onPanZoom={(step, { layout }) => camera.panZoom(step, layout)}
      print={(viewport) => draw({ ...viewport, isExport: true })}
      draw={draw}
    >
      {({ layout }) => (
        <>
          <LogViewPanel layout={layout} onFit={isZoomed ? camera.showAll : null} />
          <AfterRender run={() => follow(layout)} />
        </>
      )}
    </ViewCanvas>
  );
}

const MOVE_BY_KEY: Readonly<Record<string, (from: Cell, layout: LogLayout) => Cell>> = {
  ArrowLeft: ({ row, column }) => ({ row, column: column - 1 }),
  ArrowRight: ({ row, column }) => ({ row, column: column + 1 }),
  ArrowUp: ({ row, column }) => ({ row: row - 1, column }),
  ArrowDown: ({ row, column }) => ({ row: row + 1, column }),
  PageUp: ({ row, column }) => ({ row, column: column - PAGE_COLUMNS }),
  PageDown: ({ row, column }) => ({ row, column: column + PAGE_COLUMNS }),
  Home: ({ row }) => ({ row, column: 0 }),
  End: ({ row }, { columns }) => ({ row, column: columns.length - 1 }),
};

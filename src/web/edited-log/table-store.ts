/** The table that the user is entering, and the last one read. Other screens hand tables over here. */
import { createStore } from 'zustand/vanilla';
import type { EditedLog } from '../../analysis/edited-log/edited-log.ts';
import {
  formatTable,
  isTooLarge,
  type ParsedTable,
  parseTable,
} from '../../analysis/edited-log/table.ts';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { deepEqual } from '../../base/json-values.ts';

/** The text in the dialog, and why it was refused. */
export interface Draft {
  readonly text: string;
  readonly problem: string;
}

interface TableState {
  readonly isOpen: boolean;
  /** The text stays after the dialog closes, for as long as the log is the one it was typed over. */
  readonly typed: (Draft & { readonly over: EditedLog }) | null;
  /** The last table as it was read and, if it has marks, as it reads with them swapped. */
  readonly readings: readonly ParsedTable[];
}

export const tableStore = createStore<TableState>(() => ({
  isOpen: false,
  typed: null,
  readings: [],
}));

export const draftOf = ({ typed }: TableState, log: EditedLog): Draft =>
  typed?.over === log ? typed : { text: formatTable(log), problem: '' };

/** Opens the dialog, and changes its text or its problem. */
export function showDraft(editor: LogEditor, change: Partial<Draft>): void {
  const { log } = editor.state();
  const typed = { ...draftOf(tableStore.getState(), log), ...change, over: log };
  tableStore.setState({ isOpen: true, typed });
}

/** Shows the table as the log. If it is refused, the dialog shows its text and the reason. */
export function takeTable(editor: LogEditor, text: string): void {
  const table = parseTable(text);
  if (!table.ok) {
    // A browser takes seconds to lay out megabytes in a text box.
    showDraft(editor, { problem: table.problem, ...(isTooLarge(text) ? {} : { text }) });
    return;
  }
  const swapped = table.value.canSwap ? parseTable(text, { isSwapped: true }) : null;
  const readings = swapped?.ok ? [table.value, swapped.value] : [table.value];
  tableStore.setState({ isOpen: false, typed: null, readings });
  editor.replace(table.value.log);
}

/** Finds the reading by its log, so that the summary follows Undo and Redo. */
export function readingOf({ readings }: TableState, log: EditedLog) {
  const shown = readings.find((reading) => deepEqual(reading.log, log));
  return shown && { summary: shown.summary, swapped: readings.find((each) => each !== shown)?.log };
}

import { useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import type { EditedLog } from '../../analysis/edited-log/edited-log.ts';
import { DEFAULT_EXAMPLE, EXAMPLES } from '../../analysis/edited-log/examples.ts';
import { formatTable, MAX_TABLE_BYTES, TOO_LARGE } from '../../analysis/edited-log/table.ts';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { deepEqual } from '../../base/json-values.ts';
import { decodeFileText } from '../../scenario/files/file-text.ts';
import { decodeOrAsk } from '../kit/encoding/ask-encoding.ts';
import { usePage } from '../kit/hooks/page.ts';
import { type Draft, showDraft, tableStore, takeTable } from './table-store.ts';

export type TableInput = ReturnType<typeof useTableInput>;

/** The app opens these itself: scenarios, tours, traces and SQL dumps. */
const APP_FILE = /\.(jsonl?|sql|html?)$/i;

/** Takes the text and the files that are pasted or dropped anywhere but in a field or a dialog of the app. */
function useDropAndPaste(isOn: boolean, take: (input: string | File) => void): void {
  const receive = useEffectEvent((event: Event, data: DataTransfer | null): void => {
    const [file] = data?.files ?? [];
    // A spreadsheet's clipboard also holds a picture of the cells, so its text comes first.
    const input = data?.getData('text') || file;
    const owner = input === file ? '[role=dialog]' : 'input, textarea, [role=dialog]';
    const isOwned = event.target instanceof Element && event.target.closest(owner);
    if (!input || isOwned || (input === file && APP_FILE.test(file.name))) return;
    event.preventDefault();
    event.stopPropagation();
    take(event.type === 'drop' && file ? file : input);
  });
  useEffect(() => {
    if (!isOn) return;
    const abort = new AbortController();
    // These listeners capture, so that they run before the app's own handlers for files and text.
    const options = { capture: true, signal: abort.signal };
    addEventListener('dragover', (event) => event.preventDefault(), options);
    addEventListener('drop', (event) => receive(event, event.dataTransfer), options);
    addEventListener('paste', (event) => receive(event, event.clipboardData), options);
    return () => abort.abort();
  }, [isOn]);
}

/** Keeps the dialog's text for the tab. Returns a function that gives the text typed over a log. */
function useKeptText(): (log: EditedLog) => Partial<Draft> {
  const { kept } = usePage();
  useEffect(
    () =>
      tableStore.subscribe(({ typed }) => {
        const isTyped = typed && typed.text !== formatTable(typed.over);
        kept.put('log-table', () => (isTyped ? { value: typed, label: 'your typed log' } : null));
      }),
    [kept],
  );
  return (log) => {
    const typed = kept.read('log-table');
    return typed && deepEqual(typed.over, log) ? { text: typed.text } : {};
  };
}

export function useTableInput(editor: LogEditor, isOn: boolean) {
  const { store } = usePage();
  const state = useStore(tableStore);
  const keptTextOver = useKeptText();
  const take = (text: string): void => takeTable(editor, text);
  /** Shows a problem in the dialog, and leaves its text as it is. */
  const refuse = (problem: string): void => showDraft(editor, { problem });
  const takeFile = async (file: File): Promise<void> => {
    const buffer = await file.arrayBuffer().catch(() => null);
    if (buffer === null) return refuse(`“${file.name}” could not be read.`);
    const bytes = new Uint8Array(buffer);
    const text = await decodeOrAsk(store, file, (encoding) => decodeFileText(bytes, { encoding }));
    if (text?.ok) take(text.value);
    else if (text) refuse(text.problem);
  };
  useDropAndPaste(isOn, (input) => {
    if (typeof input === 'string') take(input);
    else if (input.size > MAX_TABLE_BYTES) refuse(TOO_LARGE);
    else void takeFile(input);
  });
  return {
    // A link or the browser's Back can replace the log under an open dialog.
    draft: state.isOpen && state.typed?.over === editor.state().log ? state.typed : null,
    open: () => showDraft(editor, keptTextOver(editor.state().log)),
    close: () => tableStore.setState({ isOpen: false }),
    type: (text: string) => showDraft(editor, { text }),
    take,
    refuse,
    /** Says where an example comes from. */
    noteOn: (shown: EditedLog) =>
      EXAMPLES.find((each) => each !== DEFAULT_EXAMPLE && deepEqual(each.log, shown))?.note,
  };
}

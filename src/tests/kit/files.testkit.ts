/** Passes files to the page, and reads its downloads. jsdom's files cannot be read. */
import { Blob, File } from 'node:buffer';
import { fireEvent } from '@testing-library/react';
import { vi } from 'vitest';
import { currentPage, runFramesUntil, settled } from './render.testkit.tsx';
import { click } from './workbench.testkit.ts';

/** The contents of files, by name. */
type Files = Readonly<Record<string, string | Uint8Array<ArrayBuffer>>>;

const createFiles = (files: Files) =>
  Object.entries(files).map(
    ([name, content]) => new File([content], name) as unknown as globalThis.File,
  );

/** Opens files as the entry script does when they are dropped on the page. */
export const openFiles = (files: Files): Promise<void> =>
  settled(currentPage().openFiles(createFiles(files)));

/** Selects `files` in the file picker that `action` opens, and waits until they have been opened. */
export async function pickFiles(action: () => Promise<void>, files: Files): Promise<void> {
  const showPicker = vi.spyOn(HTMLInputElement.prototype, 'click');
  const open = vi.spyOn(currentPage(), 'openFiles');
  await action();
  const picker = showPicker.mock.contexts.at(-1) as HTMLInputElement;
  fireEvent.change(picker, { target: { files: createFiles(files) } });
  await settled(open.mock.results.at(-1)!.value);
  showPicker.mockRestore();
  open.mockRestore();
}

/** Clicks a button, and returns the file that it downloads. */
export async function download(button: string | RegExp) {
  vi.stubGlobal('Blob', Blob);
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:download');
  const save = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await click('button', button);
  await runFramesUntil(() => save.mock.lastCall);
  const { download: name } = save.mock.contexts[0] as HTMLAnchorElement;
  const blob = createUrl.mock.lastCall![0] as Blob;
  createUrl.mockRestore();
  save.mockRestore();
  const bytes = Buffer.from(await settled(blob.arrayBuffer()));
  return { name, bytes, text: bytes.toString('utf8') };
}

/** Asks for the encoding of a file that is not UTF-8. `encoding-dialog.tsx` renders the question. */
import { createStore } from 'zustand/vanilla';
import type { AppStore } from '../../../app/store/app-store.ts';
import type { DecodedFile } from '../../../scenario/files/file-text.ts';
import type { Result } from '../../../sim/engine/result.ts';
import { onDialogClosed } from '../on-dialog-closed.ts';

export interface EncodingQuestion {
  readonly fileName: string;
  /** Why the file could not be read without an answer. */
  readonly problem: string;
  decode(encoding: string): Result<string>;
  answer(encoding: string): void;
}

export const encodingQuestion = createStore<EncodingQuestion | null>(() => null);

/** A file can pass from one reader to another, and the user answers only once. */
const answers = new WeakMap<File, string>();

/** Returns the file's text or problem, or null if the user declines to choose an encoding. */
export async function decodeOrAsk(
  store: AppStore,
  file: File,
  decode: (encoding?: string) => DecodedFile,
): Promise<Result<string> | null> {
  const decoded = decode(answers.get(file));
  if (decoded.ok || decoded.cause !== 'encoding') return decoded;
  const { openDialog } = store.getState();
  // This cancels an earlier question.
  openDialog(null);
  const answer = (encoding: string): void => {
    answers.set(file, encoding);
    openDialog(null);
  };
  encodingQuestion.setState(
    { fileName: file.name, problem: decoded.problem, decode, answer },
    true,
  );
  openDialog('encoding');
  await new Promise<void>((resolve) =>
    onDialogClosed(store, 'encoding', () => {
      encodingQuestion.setState(null);
      resolve();
    }),
  );
  return answers.has(file) ? decode(answers.get(file)) : null;
}

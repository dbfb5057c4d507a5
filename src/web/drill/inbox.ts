/**
 * The AWS CLI output that the drill has received. It outlives the screen, so that the user can leave
 * and return. It contains the user's identifiers, so it stays out of the app's store and is never saved.
 */
import { createStore } from 'zustand/vanilla';
import { type ImportedCluster, qualifiedName } from '../../analysis/drill/cluster.ts';
import type { SkippedDatabase } from '../../analysis/drill/import/import-clusters.ts';
import type { Inventory } from '../../analysis/drill/import/inventory.ts';
import { readAwsOutput, TOO_LARGE_MESSAGE } from '../../analysis/drill/import/read-output.ts';
import {
  addOutputs,
  importReceived,
  NO_OUTPUTS,
  type OutputKind,
  type ReceivedOutputs,
} from '../../analysis/drill/import/received-outputs.ts';
import type { AppServices } from '../../app/app.ts';
import type { AppStore } from '../../app/store/app-store.ts';
import { deepEqual } from '../../base/json-values.ts';
import { MAX_FILE_BYTES } from '../../scenario/files/file-size.ts';
import { decodeFileText } from '../../scenario/files/file-text.ts';
import { err, type Result } from '../../sim/engine/result.ts';
import { decodeOrAsk } from '../kit/encoding/ask-encoding.ts';

/** A file or pasted text that may hold the AWS CLI's output. */
type DrillInput = File | string;

let nextId = 0;

/** The ID makes a repeated error a new element, which a screen reader announces again. */
export const createProblem = (message: string, fileName = '') => ({
  id: nextId++,
  message,
  fileName,
});

type Problem = ReturnType<typeof createProblem>;

export interface Inbox {
  readonly received: ReceivedOutputs;
  readonly clusters: readonly ImportedCluster[];
  readonly chosen?: ImportedCluster | undefined;
  readonly skipped: readonly SkippedDatabase[];
  readonly problems: readonly Problem[];
}

export const inbox = createStore<Inbox>(() => ({
  received: NO_OUTPUTS,
  clusters: [],
  skipped: [],
  problems: [],
}));

/** Each file is parsed in one task, and no account needs more pages than this. */
const MAX_FILES = 32;

async function readInput(store: AppStore, input: DrillInput): Promise<Result<Inventory>> {
  if (typeof input === 'string') return readAwsOutput(input);
  if (input.size >= MAX_FILE_BYTES) return err(TOO_LARGE_MESSAGE);
  const buffer = await input.arrayBuffer().catch(() => null);
  if (buffer === null) return err('The file could not be read. If it is a folder, open it first.');
  const bytes = new Uint8Array(buffer);
  const text = await decodeOrAsk(store, input, (encoding) => decodeFileText(bytes, { encoding }));
  if (text === null) return err('The file was not read, because no encoding was chosen.');
  return text.ok ? readAwsOutput(text.value) : text;
}

function update(received: ReceivedOutputs, problems: readonly Problem[] = []): void {
  const before = inbox.getState();
  const imported = importReceived(received);
  const { clusters = [], skipped = [] } = imported.ok ? imported.value : {};
  // The user's choice stands, unless the new input is only about other clusters.
  const changed = clusters.filter((each) => !before.clusters.some((old) => deepEqual(old, each)));
  const candidates = changed.length > 0 ? changed : clusters;
  const name = before.chosen && qualifiedName(before.chosen.names);
  const chosen = candidates.find(({ names }) => qualifiedName(names) === name) ?? candidates[0];
  inbox.setState({ received, clusters, chosen, skipped, problems });
}

/** Reads files or pasted text. An input that is refused leaves the earlier ones in place. */
export async function receiveInputs(store: AppStore, inputs: readonly DrillInput[]): Promise<void> {
  const problems: Problem[] = [];
  if (inputs.length > MAX_FILES)
    problems.push(createProblem(`Only the first ${MAX_FILES} files were read.`));
  const inventories: Inventory[] = [];
  for (const input of inputs.slice(0, MAX_FILES)) {
    const result = await readInput(store, input);
    if (result.ok) inventories.push(result.value);
    else problems.push(createProblem(result.problem, typeof input === 'string' ? '' : input.name));
  }
  const { received } = inbox.getState();
  const added = inventories.length > 0 ? addOutputs(received, inventories) : null;
  if (added && !added.ok)
    problems.push(...added.problem.split('\n').map((line) => createProblem(line)));
  update(added?.ok ? added.value : received, problems);
}

export const clearOutput = (kind: OutputKind): void =>
  update({ ...inbox.getState().received, [kind]: [] });

/** Prepares for another import. An input with several clusters is kept, to choose from. */
export function startOver(): void {
  if (inbox.getState().clusters.length < 2) update(NO_OUTPUTS);
}

/** Opens the drill's import form with inputs. The Back button returns to the current screen. */
export async function sendToDrill(
  { questions, store }: Pick<AppServices, 'questions' | 'store'>,
  inputs: readonly DrillInput[],
): Promise<void> {
  await questions.open('drill', true);
  await receiveInputs(store, inputs);
}

import type { ImportedCluster } from '../../analysis/operations/drill/cluster.ts';
import {
  DESCRIBE_CLUSTERS,
  DESCRIBE_INSTANCES,
} from '../../analysis/operations/drill/import/commands.ts';
import {
  importClusters,
  type SkippedDatabase,
} from '../../analysis/operations/drill/import/import-clusters.ts';
import type { Inventory } from '../../analysis/operations/drill/import/inventory.ts';
import {
  readAwsOutput,
  TOO_LARGE_MESSAGE,
} from '../../analysis/operations/drill/import/read-output.ts';
import {
  addOutputs,
  importReceived,
  NO_OUTPUTS,
  type OutputKind,
  type ReceivedOutputs,
} from '../../analysis/operations/drill/import/received-outputs.ts';
import { SAMPLE_OUTPUTS } from '../../analysis/operations/drill/samples.ts';
import { createButton, createElement, createIcon } from '../../graphics/host/dom.ts';
import { MAX_FILE_BYTES } from '../../scenario/files/file-text.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import { err, type Result } from '../../sim/engine/result.ts';
import { formatCount } from '../../text/format.ts';
import { buttonClass } from '../incidents/operations-page.ts';
import styles from './drill-page.module.css';
import {
  createCode,
  createDrillIcon,
  createHeadline,
  createName,
  createTextButton,
  untranslated,
} from './elements.ts';
import type { DrillInput } from './inbox.ts';
import { OutputBox } from './output-box.ts';
import { displayName } from './report-text.ts';

export const IMPORT_HEADLINE = 'Drill your own cluster';
/** Each file is parsed in one task, and no account needs more pages than this. */
const MAX_FILES = 32;

async function readInput(input: DrillInput): Promise<Result<Inventory>> {
  if (typeof input === 'string') return readAwsOutput(input);
  if (input.size >= MAX_FILE_BYTES) return err(TOO_LARGE_MESSAGE);
  const buffer = await input.arrayBuffer().catch(() => null);
  if (buffer === null) return err('The file could not be read. If it is a folder, open it first.');
  return readAwsOutput(new Uint8Array(buffer));
}

/** An error message, with the name of the file that it is about, if any. */
type Problem = string | { readonly fileName: string; readonly message: string };

/** Shows an error message, with the commands that it quotes as code. */
function createProblem(problem: Problem): HTMLElement {
  const [message, ...prefix] =
    typeof problem === 'string' ? [problem] : [problem.message, createName(problem.fileName), ': '];
  const parts = message
    .split(/"(aws [^"]+)"/)
    .map((part, index) => (index % 2 === 1 ? createCode(part) : part));
  const text = createElement('span', undefined, ...prefix, ...parts);
  return createElement('p', undefined, createDrillIcon('warning'), text);
}

function describeMissing(cluster: ImportedCluster | undefined): string {
  const missing = cluster?.missingCommands ?? [];
  if (missing.includes(DESCRIBE_INSTANCES))
    return 'Without the second output, zones and sizes are assumed.';
  if (missing.includes(DESCRIBE_CLUSTERS))
    return 'Without the first output, the writer is assumed.';
  return '';
}

/** Receives the output of the two commands, and lets the user choose a cluster to drill. */
export class ImportForm {
  readonly root: HTMLElement;
  readonly footerItems: readonly HTMLElement[];
  readonly #onRun: (cluster: ImportedCluster) => void;
  readonly #boxes: readonly OutputBox[];
  readonly #problems = createElement('div', styles['problems']);
  readonly #chooser = createElement('div', styles['chooser']);
  readonly #status = createElement('p', 'visually-hidden');
  readonly #missing = createElement('p', styles['hint']);
  readonly #runButton: HTMLButtonElement;
  #received = NO_OUTPUTS;
  #clusters: readonly ImportedCluster[] = [];
  #chosen: ImportedCluster | undefined;

  constructor(onRun: (cluster: ImportedCluster) => void) {
    this.#onRun = onRun;
    this.#boxes = (['clusters', 'instances'] as const).map(
      (kind) =>
        new OutputBox(kind, {
          receive: (inputs) => void this.receive(inputs),
          clear: () => this.#clear([kind]),
        }),
    );
    this.#problems.role = 'alert';
    this.#status.role = 'status';
    const lead = 'Run these two read-only AWS CLI commands, then paste or drop their output.';
    this.root = createElement(
      'div',
      styles['form'],
      createHeadline(IMPORT_HEADLINE),
      createElement('p', styles['lead'], lead),
      createElement('ol', styles['steps'], ...this.#boxes.map(({ root }) => root)),
      this.#problems,
      this.#chooser,
      this.#status,
      createElement(
        'p',
        styles['privacy'],
        createElement('b', undefined, createDrillIcon('lock'), 'Nothing leaves your browser.'),
        ' Identifiers appear only in your own report. Links and files call your instances W, R1 and R2.',
      ),
    );
    const samples = Object.values(SAMPLE_OUTPUTS).map(({ label, clusters, instances }) =>
      createTextButton(label, () => this.#runSample(`${clusters}\n${instances}`)),
    );
    this.#runButton = createButton(
      buttonClass('filled'),
      () => this.#run(),
      'Run the drills',
      createIcon('next'),
    );
    this.footerItems = [
      createElement('p', styles['aside'], 'Try a sample:', ...samples),
      this.#missing,
      this.#runButton,
    ];
    this.#update(NO_OUTPUTS, []);
  }

  /** Reads files or pasted text. An input that is refused leaves the earlier ones in place. */
  async receive(inputs: readonly DrillInput[]): Promise<void> {
    const problems: Problem[] =
      inputs.length > MAX_FILES ? [`Only the first ${MAX_FILES} files were read.`] : [];
    const inventories: Inventory[] = [];
    for (const input of inputs.slice(0, MAX_FILES)) {
      const result = await readInput(input);
      if (result.ok) inventories.push(result.value);
      else if (typeof input === 'string') problems.push(result.problem);
      else problems.push({ fileName: input.name, message: result.problem });
    }
    const added = inventories.length > 0 ? addOutputs(this.#received, inventories) : null;
    if (added && !added.ok) problems.push(...added.problem.split('\n'));
    this.#update(added?.ok ? added.value : this.#received, problems);
  }

  /** Prepares for another import. An input with several clusters is kept, to choose from. */
  startOver(): void {
    if (this.#clusters.length < 2) this.#clear(['clusters', 'instances']);
  }

  #clear(kinds: readonly OutputKind[]): void {
    const emptied = Object.fromEntries(kinds.map((kind) => [kind, []]));
    this.#update({ ...this.#received, ...emptied }, []);
  }

  #run(): void {
    if (this.#chosen) this.#onRun(this.#chosen);
    else
      this.#update(this.#received, ['Paste or drop at least one output first, or try a sample.']);
  }

  #runSample(text: string): void {
    const inventory = readAwsOutput(text);
    const imported = inventory.ok ? importClusters([inventory.value]) : inventory;
    if (imported.ok) this.#onRun(imported.value.clusters[0]);
    else this.#update(this.#received, [imported.problem]);
  }

  #update(received: ReceivedOutputs, problems: readonly Problem[]): void {
    const imported = importReceived(received);
    const { clusters = [], skipped = [] } = imported.ok ? imported.value : {};
    // The user's choice stands, unless the new input is only about other clusters.
    const changed = clusters.filter((each) => !this.#clusters.some((old) => deepEqual(old, each)));
    const candidates = changed.length > 0 ? changed : clusters;
    const name = this.#chosen?.names.cluster;
    this.#chosen = candidates.find(({ names }) => names.cluster === name) ?? candidates[0];
    this.#received = received;
    this.#clusters = clusters;
    this.#problems.replaceChildren(...problems.map(createProblem));
    this.#chooser.replaceChildren(...this.#createChooser(), ...createSkippedList(skipped));
    this.#renderChoice();
    if (problems.length > 0) this.#problems.scrollIntoView({ block: 'center' });
  }

  #renderChoice(): void {
    const summaries = this.#boxes.map((box) => box.render(this.#received, this.#chosen));
    const missing = describeMissing(this.#chosen);
    this.#missing.textContent = missing;
    this.#status.textContent = [...summaries, missing].join(' ').trim();
    this.#runButton.ariaDisabled = `${this.#chosen === undefined}`;
  }

  #createChooser(): readonly HTMLElement[] {
    const clusters = this.#clusters;
    if (clusters.length < 2) return [];
    const options = clusters.map((cluster) => {
      const name = displayName(cluster.names.cluster) || 'Unnamed';
      const label = `${name} (${formatCount(cluster.topology.length, 'instance')})`;
      return new Option(label, '', false, cluster === this.#chosen);
    });
    const select = createElement('select', undefined, ...options);
    select.autocomplete = 'off';
    select.addEventListener('change', () => {
      this.#chosen = clusters[select.selectedIndex];
      this.#renderChoice();
    });
    const label = `Choose one of ${clusters.length} clusters`;
    return [createElement('label', undefined, label, untranslated(select))];
  }
}

function createSkippedList(skipped: readonly SkippedDatabase[]): readonly HTMLElement[] {
  if (skipped.length === 0) return [];
  const items = skipped.map(({ identifier, reason }) =>
    untranslated(
      createElement('li', undefined, createName(identifier), `: ${reason.split('. ')[0]}.`),
    ),
  );
  const summary = `${formatCount(skipped.length, 'other database')} cannot be drilled`;
  return [
    createElement(
      'details',
      undefined,
      createElement('summary', undefined, summary),
      createElement('ul', undefined, ...items),
    ),
  ];
}

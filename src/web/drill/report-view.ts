import { type ImportedCluster, instanceIdAt } from '../../analysis/operations/drill/cluster.ts';
import { DRILL_TIMING_NOTE } from '../../analysis/operations/drill/drills.ts';
import type { Finding } from '../../analysis/operations/drill/findings.ts';
import { createButton, createElement, createIcon, setText } from '../../graphics/host/dom.ts';
import { formatList } from '../../text/format.ts';
import { markIncidentCaption } from '../incidents/caption-markup.ts';
import { buttonClass, createLink } from '../incidents/operations-page.ts';
import pageStyles from './drill-page.module.css';
import { DrillTable } from './drill-table.ts';
import {
  createCommand,
  createDrillIcon,
  createHeadline,
  createName,
  createTextButton,
  untranslated,
} from './elements.ts';
import styles from './report.module.css';
import type { Report } from './report.ts';
import { describeResults, summarize } from './report-text.ts';

export interface ReportActions {
  open(report: Report): void;
  /** Returns to the import form, which keeps what it has received unless `isAnother` is true. */
  openForm(isAnother: boolean): void;
  openWorkbench(): void;
}

const createSection = (name: string, title: string, ...content: readonly Node[]): HTMLElement =>
  createElement('section', styles[name], createElement('h3', undefined, title), ...content);

/** Lists the instances with their full names, which the picture may have to shorten. */
function createInstanceList({ topology, names, assumed }: ImportedCluster): HTMLElement {
  const items = topology.map(({ az, tier, size }, index) => {
    const id = instanceIdAt(index);
    const sizeText = assumed.sizes.includes(id) ? `${size} (assumed)` : size;
    const facts = createElement('span', undefined, `AZ ${az} · tier ${tier} · ${sizeText}`);
    const text = createElement('span', undefined, createName(names.instances[id]), ' ', facts);
    return createElement('li', undefined, createElement('b', undefined, id), ' ', text);
  });
  return createSection(
    'instances',
    'Instances',
    untranslated(createElement('ul', undefined, ...items)),
  );
}

/** Shows a report: the findings, the cluster, the drills, and what the results depend on. */
export class ReportView {
  readonly root: HTMLElement;
  readonly footerItems: readonly HTMLElement[];
  readonly report: Report;
  readonly #actions: ReportActions;
  readonly #table: DrillTable;
  readonly #progress = createElement('progress', undefined);
  readonly #status = createElement('span', undefined);

  constructor(report: Report, picture: HTMLElement, actions: ReportActions) {
    const { cluster, findings } = report;
    const { headline, detail } = summarize(report);
    this.report = report;
    this.#actions = actions;
    this.#table = new DrillTable(report);
    this.#progress.ariaLabel = 'Drills';
    this.#status.role = 'status';
    this.root = createElement(
      'div',
      styles['report'],
      untranslated(createElement('p', styles['subject'], ...this.#describeSubject())),
      createHeadline(headline),
      createElement('p', pageStyles['lead'], ...markIncidentCaption(detail)),
      ...findings.slice(1).map((finding) => this.#createFinding(finding)),
      ...this.#createCommands(),
      untranslated(picture),
      ...this.#createAssumptions(),
      createElement('p', styles['progress'], this.#progress, this.#status),
      this.#table.root,
      createElement('div', styles['notes'], createInstanceList(cluster), this.#createNotes()),
    );
    this.footerItems = this.#createFooterItems();
  }

  /** Shows the progress of the drills, and the results so far. */
  update(): void {
    const { runner, isComplete } = this.report;
    this.#table.update();
    this.#progress.value = runner.progress;
    this.#progress.hidden = isComplete;
    const status = isComplete ? describeResults(runner.results) : 'Running the drills…';
    setText(this.#status, status);
  }

  showFailure(error: unknown): void {
    const cause = error instanceof Error ? error.message : String(error);
    this.#progress.hidden = true;
    setText(this.#status, `The simulation has stopped: ${cause}`);
  }

  #describeSubject(): readonly (Node | string)[] {
    const { cluster, fixes, findings } = this.report;
    const name =
      cluster.names.cluster === null ? 'Anonymous cluster' : createName(cluster.names.cluster);
    if (fixes.length === 0 || findings.length === 0) return [name];
    return [name, `, with ${formatList(fixes.map(({ change }) => change))}`];
  }

  #createFinding({ headline, detail, fix }: Finding): HTMLElement {
    const rerun = createTextButton(`Rerun with ${fix.change}`, () =>
      this.#actions.open(this.report.withFix(fix)),
    );
    const text = createElement('p', undefined, ...markIncidentCaption(detail), ' ', rerun);
    return createSection('finding', headline, text);
  }

  #createCommands(): readonly HTMLElement[] {
    const commands = this.report.fixes.map(({ command }) => command).join('\n');
    if (commands === '') return [];
    const title = 'Only the simulation has changed. To change your cluster, review and run:';
    return [createSection('fix', title, createCommand(commands, 'the command'))];
  }

  #createAssumptions(): readonly HTMLElement[] {
    const { assumptions, missingCommands } = this.report.cluster;
    if (assumptions.length === 0) return [];
    const items = assumptions.map((text) => createElement('li', undefined, text));
    const add = createTextButton('Add the missing output', () => this.#actions.openForm(false));
    const list = createElement('ul', undefined, ...items);
    return [
      createSection('assumptions', 'Assumptions', list, ...(missingCommands[0] ? [add] : [])),
    ];
  }

  #createNotes(): HTMLElement {
    const source = this.report.drills.find(({ published }) => published)?.published?.source ?? '';
    const link = createLink(pageStyles['link'], source, 'Source of AWS’s ranges');
    Object.assign(link, { target: '_blank', rel: 'noopener noreferrer' });
    const workbench = createTextButton('Open in the workbench', this.#actions.openWorkbench);
    return createSection(
      'timing',
      'About these results',
      createElement(
        'p',
        undefined,
        `Which instance is promoted follows AWS’s documented rules. ${DRILL_TIMING_NOTE}`,
      ),
      createElement('p', pageStyles['aside'], link, workbench),
    );
  }

  #createFooterItems(): readonly HTMLElement[] {
    const { report } = this;
    const { open, openForm } = this.#actions;
    const { original } = report;
    const fix = report.findings[0]?.fix;
    const privacy = 'Shared links include roles, zones, tiers and sizes, but no identifiers.';
    const line = buttonClass('line');
    const items: HTMLElement[] = [
      createElement(
        'p',
        `${pageStyles['aside']} ${styles['shared']}`,
        createDrillIcon('lock'),
        privacy,
      ),
    ];
    if (!(original && fix))
      items.push(createButton(line, () => openForm(true), 'Import another cluster'));
    if (original)
      items.push(
        createButton(line, () => open(original), createIcon('back'), 'Back to the original'),
      );
    if (fix)
      items.push(
        createButton(
          buttonClass('filled'),
          () => open(report.withFix(fix)),
          `Rerun with ${fix.change}`,
          createIcon('next'),
        ),
      );
    return items;
  }
}

import type { ImportedCluster } from '../../analysis/operations/drill/cluster.ts';
import type { DrillResult } from '../../analysis/operations/drill/drill-runner.ts';
import type { Drill } from '../../analysis/operations/drill/drills.ts';
import { encodeDrillLink, packAssumedFacts } from '../../analysis/operations/drill/links.ts';
import { createElement, createIcon } from '../../graphics/host/dom.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { createLink } from '../incidents/operations-page.ts';
import { createDrillIcon, createName } from './elements.ts';
import styles from './report.module.css';
import type { Report } from './report.ts';
import { formatOutage, formatPromoted } from './report-text.ts';

type Content = readonly (Node | string)[];

const COLUMNS = [
  ['Drill'],
  ['Promoted'],
  ['Time without writes', 'simulated'],
  ['AWS’s published range'],
  ['Acknowledged commits lost'],
] as const;

/** The outage that fills a bar. It is fixed, so that the bars of different reports can be compared. */
const FULL_BAR_MS = 60_000;

const createNote = (...content: Content): HTMLElement =>
  createElement('small', undefined, ...content);

/** Shows the original report's value if the fixes changed it. */
function describeChange(
  { original, cluster }: Report,
  result: DrillResult,
  format: (result: DrillResult, cluster: ImportedCluster) => string,
): Content {
  const before = original?.runner.results.find(({ drill }) => drill.fault === result.drill.fault);
  const text = original && before && format(before, original.cluster);
  if (!text || text === format(result, cluster)) return [];
  return [createElement('small', styles['changed'], `Before: ${text}`)];
}

function describePromoted(report: Report, result: DrillResult): Content {
  const { cluster, findings } = report;
  const { promoted, drill, recovered } = result;
  const change = describeChange(report, result, formatPromoted);
  const isFlagged = findings.some(
    ({ id, instances }) => id === 'smaller-first-in-line' && instances.includes(promoted ?? ''),
  );
  const isWarning = isFlagged || !recovered;
  const value = createElement(
    isWarning || promoted !== null ? 'b' : 'span',
    isWarning ? styles['warning'] : undefined,
    ...(isWarning ? [createDrillIcon('warning')] : []),
    formatPromoted(result, cluster),
    ...(isFlagged ? [createElement('span', 'visually-hidden', ', smaller than the writer')] : []),
  );
  if (promoted === null) return [value, ...change];
  const tied = drill.candidates.filter((id) => id !== promoted);
  const others = tied.length > 2 ? formatCount(tied.length, 'other') : formatList(tied);
  return [
    value,
    createNote(createName(cluster.names.instances[promoted])),
    ...(tied.length > 0 ? [createNote(`Tied with ${others}`)] : []),
    ...change,
  ];
}

function describeOutage(report: Report, result: DrillResult): Content {
  const change = describeChange(report, result, formatOutage);
  if (result.writeOutageMs === 0)
    return [
      createElement('span', styles['outage'], createElement('span', undefined, '0 s')),
      ...change,
    ];
  const bar = createElement('i', undefined);
  bar.style.setProperty('--share', `${Math.min(1, result.writeOutageMs / FULL_BAR_MS)}`);
  bar.toggleAttribute('data-clipped', result.writeOutageMs > FULL_BAR_MS);
  const time = createElement('b', undefined, formatOutage(result));
  return [createElement('span', styles['outage'], time, bar), ...change];
}

function createWatchLink({ cluster }: Report, { run, drill }: DrillResult): HTMLElement {
  const href = encodeDrillLink(run, packAssumedFacts(cluster));
  const link = createLink(styles['watch'], href, 'Watch', createIcon('next'));
  link.ariaLabel = `Watch: ${drill.title}`;
  return link;
}

/** Creates a row. Until the drill has a result, the cells that depend on it are empty. */
function createRow(report: Report, drill: Drill, result?: DrillResult): HTMLElement {
  const zone = drill.az && report.cluster.names.zones[drill.az];
  const title = createElement('th', undefined, drill.title, createNote(createName(zone)));
  title.scope = 'row';
  const lostClass = styles[result?.lostCommits === 0 ? 'none' : 'warning'];
  const contents: readonly Content[] = [
    result ? describePromoted(report, result) : [],
    result ? describeOutage(report, result) : [],
    [drill.published?.text ?? '–'],
    result ? [createElement('b', lostClass, `${result.lostCommits}`)] : [],
    result ? [createWatchLink(report, result)] : [],
  ];
  const cells = contents.map((content, index) => {
    const cell = createElement('td', undefined, createElement('div', undefined, ...content));
    // A phone shows each row as a list, with these labels in place of the header.
    cell.dataset['label'] = COLUMNS[index + 1]?.join(', ') ?? '';
    return Object.assign(cell, { role: 'cell' });
  });
  const row = createElement('tr', undefined, Object.assign(title, { role: 'rowheader' }), ...cells);
  row.toggleAttribute('data-spared', drill.published === null);
  return Object.assign(row, { role: 'row' });
}

/** The table of drills. Its roles are explicit, because Safari drops them if CSS changes `display`. */
export class DrillTable {
  readonly root: HTMLElement;
  readonly #report: Report;
  readonly #body: HTMLElement;
  #filledCount = 0;

  constructor(report: Report) {
    this.#report = report;
    const headers = [
      ...COLUMNS.map(([title, note]) => (note ? [title, ' ', createNote(note)] : [title])),
      [createElement('span', 'visually-hidden', 'Replay')],
    ].map((content) =>
      Object.assign(createElement('th', undefined, ...content), {
        scope: 'col',
        role: 'columnheader',
      }),
    );
    const headerRow = Object.assign(createElement('tr', undefined, ...headers), { role: 'row' });
    const rows = report.drills.map((drill) => createRow(report, drill));
    this.#body = createElement('tbody', undefined, ...rows);
    const head = createElement('thead', undefined, headerRow);
    this.root = createElement('table', styles['drills'], head, this.#body);
    Object.assign(this.root, { role: 'table', ariaLabel: 'Drills' });
  }

  /** Fills in the rows of the drills that have ended since the last call. */
  update(): void {
    const report = this.#report;
    for (const result of report.runner.results.slice(this.#filledCount))
      this.#body.children[this.#filledCount++]?.replaceWith(
        createRow(report, result.drill, result),
      );
  }
}

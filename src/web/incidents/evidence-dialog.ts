import type { OperationsRecord } from '../../analysis/operations/record.ts';
import { EVIDENCE_TIMEOUT_SECONDS, runEvidenceQuery } from '../../app/questions/evidence-query.ts';
import { pauseTemporarily } from '../../app/run/pause-temporarily.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, createIcon } from '../../graphics/host/dom.ts';
import { describeMetricPlot, drawMetricPlot } from '../../graphics/scene/deployment/metric-plot.ts';
import type { Evidence } from '../../lessons/incidents/incident.ts';
import {
  connectionRows,
  errorRows,
  formatSeconds,
} from '../../lessons/questions/incident/application-log.ts';
import { metricUnit } from '../../lessons/questions/incident/plot-data.ts';
import landingStyles from '../landing/landing.module.css';
import styles from './evidence-dialog.module.css';
import { SmallPicture } from './small-picture.ts';

const MAX_UNBROKEN_LENGTH = 20;

const TITLES = {
  'rds-events': 'RDS events',
  cloudwatch: 'CloudWatch',
  'application-log': 'Application log',
} as const;

export const evidenceLabel = (evidence: Evidence): string =>
  evidence.kind === 'query' ? evidence.label : TITLES[evidence.kind];

const paragraph = (text: string): HTMLElement => createElement('p', undefined, text);

/** Only sentences wrap. A time or an ID stays on one line. */
const createCell = (tag: 'th' | 'td', text: string): HTMLElement =>
  createElement(tag, text.length <= MAX_UNBROKEN_LENGTH ? styles['short'] : undefined, text);

/** Creates a table, or a paragraph with `emptyText` if there are no rows. */
function createTable(
  columns: readonly string[],
  rows: readonly (readonly unknown[])[],
  emptyText: string,
): HTMLElement {
  if (rows.length === 0) return paragraph(emptyText);
  const row = (tag: 'th' | 'td', cells: readonly unknown[]): HTMLElement =>
    createElement('tr', undefined, ...cells.map((cell) => createCell(tag, `${cell ?? 'NULL'}`)));
  return createElement(
    'table',
    undefined,
    createElement('thead', undefined, row('th', columns)),
    createElement('tbody', undefined, ...rows.map((cells) => row('td', cells))),
  );
}

/** Runs the query on each instance that the evidence names, and tabulates the replies. */
function createQueryResults(
  player: RunPlayer,
  evidence: Extract<Evidence, { readonly kind: 'query' }>,
): readonly HTMLElement[] {
  const replies = evidence.instances(player.view()).map((id) => {
    const outcome = runEvidenceQuery(player, evidence, id);
    const table = outcome?.kind === 'result' ? outcome.tables[0] : undefined;
    const problem =
      outcome?.kind === 'problem'
        ? outcome.message
        : `No reply within ${EVIDENCE_TIMEOUT_SECONDS} s.`;
    return { id, table, remark: table ? (table.rows.length === 0 ? 'Empty set.' : null) : problem };
  });
  const columns = replies.find(({ table }) => table)?.table?.columns ?? [];
  const rows = replies.flatMap(({ id, table }) => table?.rows.map((row) => [id, ...row]) ?? []);
  const results = Object.assign(createTable(['Sent to', ...columns], rows, ''), {
    translate: false,
  });
  return [
    createElement('code', undefined, evidence.text),
    ...(rows.length > 0 ? [results] : []),
    ...replies.flatMap(({ id, remark }) => (remark ? paragraph(`${id}: ${remark}`) : [])),
    ...(replies.length === 0 ? [paragraph('There is no instance to send this query to.')] : []),
  ];
}

/** Shows what an operator would see at the current moment of an incident. It pauses playback. */
export class EvidenceDialog {
  readonly root = createElement('dialog', styles['dialog']);
  readonly #player: RunPlayer;
  #plots: readonly SmallPicture[] = [];
  #resume = (): void => {};

  constructor(player: RunPlayer) {
    this.#player = player;
    this.root.setAttribute('aria-labelledby', 'evidence-title');
    // The content covers the whole dialog, so only a click on the backdrop has it as its target.
    this.root.addEventListener('click', ({ target }) => target === this.root && this.root.close());
    this.root.addEventListener('close', () => {
      for (const plot of this.#plots) plot.destroy();
      this.#plots = [];
      this.root.replaceChildren();
      this.#resume();
    });
  }

  open(evidence: Evidence, record: OperationsRecord): void {
    this.#resume = pauseTemporarily(this.#player);
    const { timeUs } = this.#player.position();
    const title = createElement(
      'h2',
      undefined,
      evidence.kind === 'query' ? 'Query' : TITLES[evidence.kind],
    );
    title.id = 'evidence-title';
    const close = createButton(
      landingStyles['button'],
      () => this.root.close(),
      createIcon('close'),
    );
    close.ariaLabel = 'Close';
    const resolution = evidence.kind === 'cloudwatch' ? ', with one point per second' : '';
    const subtitle = paragraph(`Simulated, at ${formatSeconds(timeUs)}${resolution}`);
    const body = createElement(
      'section',
      styles['body'],
      ...this.#content(evidence, record, timeUs),
    );
    // The keyboard must be able to scroll a long table.
    Object.assign(body, { tabIndex: 0, ariaLabel: evidenceLabel(evidence) });
    this.root.replaceChildren(createElement('div', styles['head'], title, subtitle, close), body);
    this.root.showModal();
  }

  #content(evidence: Evidence, record: OperationsRecord, nowUs: number): readonly HTMLElement[] {
    switch (evidence.kind) {
      case 'query':
        return createQueryResults(this.#player, evidence);
      case 'rds-events': {
        const rows = record.rdsEvents
          .filter(({ atUs }) => atUs <= nowUs)
          .map(({ atUs, id, source, message }) => [formatSeconds(atUs), source, message, id ?? '']);
        return [createTable(['Time', 'Source', 'Message', 'Event ID'], rows, 'No events.')];
      }
      case 'cloudwatch':
        return [
          createElement(
            'div',
            styles['plots'],
            ...this.#createPlots(evidence.metrics, record, nowUs),
          ),
        ];
      case 'application-log':
        return [
          createTable(
            ['Connections', 'Endpoint', 'Instance', 'State'],
            connectionRows(this.#player.view()),
            'No connections.',
          ),
          createTable(
            ['Requests', 'First', 'Last', 'Result'],
            errorRows(record, nowUs),
            'No errors.',
          ),
        ];
    }
  }

  #createPlots(names: readonly string[], { metrics }: OperationsRecord, nowUs: number) {
    const seconds = Math.max(1, Math.floor(nowUs / 1e6));
    return names.map((name) => {
      const lines = metrics
        .filter((series) => series.name === name)
        .map(({ source, values }) => ({ source, values: values.slice(0, seconds) }));
      const plot = new SmallPicture(
        styles['plot'],
        (pen, size) => drawMetricPlot(pen, lines, size, seconds),
        describeMetricPlot(lines),
      );
      this.#plots = [...this.#plots, plot];
      const unit = createElement('span', undefined, metricUnit(name));
      return createElement(
        'figure',
        undefined,
        createElement('figcaption', undefined, `${name} `, unit),
        plot.root,
      );
    });
  }
}

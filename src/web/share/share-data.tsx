import { type ReactNode, useMemo } from 'react';
import { accountFeedOf } from '../../app/account/account-feed.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { listUserData } from '../../scenario/files/user-data.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import type { TraceViewerId } from '../../scenario/tools/tools.ts';
import { type PageServices, usePage, useRunSummary } from '../kit/hooks/page.ts';
import type { ExportableTable } from '../kit/hooks/view-export.ts';
import { buildCommitsTable } from './export/commits-table.ts';
import { buildCostTable } from './export/cost-table.ts';
import { downloadBlob, downloadText, exportFileName } from './export/download.ts';
import { buildEventsTable } from './export/events-table.ts';
import { exportSequenceDiagram } from './export/sequence-export.ts';
import { type ExportedTable, toCsv, toJson } from './export/table-formats.ts';
import { buildTraceFile } from './export/trace-file.ts';
import { type ReportProgress, useExportTask } from './export/use-export-task.tsx';
import rowStyles from './form-rows.module.css';
import { downloadRunFile } from './run-file.ts';
import styles from './share.module.css';
import { RunUserData, useExportLink } from './user-data.tsx';

type TableBuilder = (
  page: PageServices,
  link: string | null,
  report: ReportProgress,
) => ExportedTable | Promise<ExportedTable>;

const TABLES: readonly (readonly [title: string, says: string, build: TableBuilder])[] = [
  [
    'Events',
    'One row per event so far, with its cause, its source, and the redo records and segments involved.',
    ({ player }, link, report) => buildEventsTable(player, link, report),
  ],
  [
    'Metrics',
    'One row per commit, with its time for the client and the time of each acknowledgment.',
    ({ player, playing }, link) =>
      buildCommitsTable(
        player,
        link,
        accountFeedOf(playing).accountAt(player.position())?.account ?? null,
      ),
  ],
  [
    'Cost',
    'The usage so far, and the AWS cost per month at the same rate.',
    ({ player, store }, link) => buildCostTable(player, link, store.getState().settings.prices),
  ],
];

const FORMATS = [
  ['CSV', toCsv, 'text/csv'],
  ['JSON', toJson, 'application/json'],
] as const;
type Format = (typeof FORMATS)[number];

const labResultsTable = (
  { run, ...labRows }: ExportableTable,
  lab: string,
): (typeof TABLES)[number] => [
  'Lab results',
  'The numbers behind the current experiment.',
  ({ player }, currentLink) => {
    const sourceRun = run ?? player.run();
    const { scenario, seed } = sourceRun;
    const linkData = { run: sourceRun, at: null, play: false, title: '', ui: { view: 'lab', lab } };
    // The box describes the current run, so the link of an earlier one must hold no more than that.
    const isCovered = listUserData([sourceRun], [player.run()]).length === 0;
    const earlierLink = isCovered ? currentLink?.replace(/#.*/s, encodeLink(linkData)) : null;
    const link = sourceRun === player.run() ? currentLink : (earlierLink ?? null);
    return { ...labRows, name: 'answer', link, scenario: scenario.title, seed };
  },
];

/**
 * The Data tab. Saves the run as a file that Redoscope can reopen, or exports data for spreadsheets
 * and other tools.
 */
export function ShareDataTab() {
  const page = usePage();
  const { player, store } = page;
  const { link, checkbox } = useExportLink({ needsRun: true });
  const task = useExportTask();
  const isLong = useRunSummary(
    ({ count }) => count > player.cachedRange().to - player.cachedRange().from + 1,
  );
  const hasSql =
    checkbox !== null && player.run().interventions.some(({ act }) => act.op === 'sql');
  const labRows = page.viewExports.answer?.() ?? null;
  const tables = labRows
    ? [labResultsTable(labRows, store.getState().labQuery), ...TABLES]
    : TABLES;
  const save = (title: string, build: TableBuilder, [format, serialize, type]: Format) =>
    task.start(async (report) => {
      const table = await build(page, link(), report);
      const name = exportFileName(player.run().scenario.id, table.seed, table.name);
      downloadText(`${name}.${format.toLowerCase()}`, serialize(table), type);
      store.getState().toast(`${title} saved. ${table.range}`);
    });
  return (
    <>
      <dl className={styles['files']}>
        <ExportRow
          title="This run"
          description="The scenario, seed and actions. Drop the file on this page to open it."
        >
          <FileButton
            text="Save"
            label="Save this run as a file"
            onClick={() => downloadRunFile(page.app)}
          />
        </ExportRow>
      </dl>
      <RunUserData />
      <dl className={styles['files']}>
        {tables.map(([title, description, build]) => (
          <ExportRow key={title} title={title} description={description}>
            {FORMATS.map((format) => (
              <FileButton
                key={format[0]}
                text={format[0]}
                label={`${title} as ${format[0]}`}
                onClick={() => save(title, build, format)}
              />
            ))}
          </ExportRow>
        ))}
        <SequenceDiagramExport link={link()} />
        <TraceExport link={link} start={task.start} />
      </dl>
      {task.progress}
      {hasSql ? (
        <p className={styles['includes']}>
          Without the link, the events, the diagram and the traces have no values except your word.
        </p>
      ) : null}
      {checkbox}
      {isLong ? (
        <p className={styles['note']}>
          This run is long, so only its most recent events can be exported.
        </p>
      ) : null}
    </>
  );
}

interface FileButtonProps {
  readonly text: string;
  /** The accessible name, which also says what is exported. */
  readonly label: string;
  onClick(): void;
}

const FileButton = ({ text, label, onClick }: FileButtonProps) => (
  <button type="button" className="button" aria-label={label} onClick={onClick}>
    {text}
  </button>
);

interface ExportRowProps {
  readonly title: string;
  /** Describes the exported files. Shown as a tooltip. */
  readonly description: string;
  readonly children: ReactNode;
}

const ExportRow = ({ title, description, children }: ExportRowProps) => (
  <div className={rowStyles['row']} title={description}>
    <dt>{title}</dt>
    <dd>{children}</dd>
  </div>
);

/** Exports the followed transaction, or the current time range, as a Mermaid sequence diagram. */
function SequenceDiagramExport({ link }: { readonly link: string | null }) {
  const { player, store } = usePage();
  // The text is kept with its description, so that the two always match.
  const { description, name, text } = useMemo(
    () => exportSequenceDiagram({ player, store, link }),
    [player, store, link],
  );
  const { toast } = store.getState();
  const save = (): void => {
    downloadText(`${exportFileName(player.run().scenario.id, name)}.mmd`, text, 'text/vnd.mermaid');
    toast(`Sequence diagram saved. ${description}`);
  };
  const copy = async (): Promise<void> => {
    if (await browserUrl.copyToClipboard(text)) toast(`Sequence diagram copied. ${description}`);
    else toast('The diagram could not be copied.', { tone: 'problem', details: [text] });
  };
  return (
    <ExportRow
      title="Sequence diagram"
      description={`The messages between nodes, in Mermaid syntax. ${description}`}
    >
      <FileButton text="Copy" label="Copy sequence diagram" onClick={copy} />
      <FileButton text="Mermaid" label="Sequence diagram for Mermaid" onClick={save} />
    </ExportRow>
  );
}

interface TraceExportProps extends Pick<ReturnType<typeof useExportTask>, 'start'> {
  link(): string | null;
}

/** Exports each node's events and messages for third-party trace viewers. */
function TraceExport({ link, start }: TraceExportProps) {
  const { player, store } = usePage();
  const save = (tool: TraceViewerId) =>
    start(async (report) => {
      const file = await buildTraceFile(player, link(), tool, report);
      const { scenario, seed } = player.run();
      if (file !== null)
        downloadBlob(
          `${exportFileName(scenario.id, seed, tool)}.${file.extension}`,
          new Blob([file.content]),
        );
      store.getState().toast(file?.description ?? 'There are no events in that time range.');
    });
  return (
    <ExportRow
      title="Trace"
      description="Each node’s events and messages, to open in Perfetto (ui.perfetto.dev) or ShiViz (bestchai.bitbucket.io/shiviz)."
    >
      <FileButton text="Perfetto" label="Trace for Perfetto" onClick={() => save('perfetto')} />
      <FileButton text="ShiViz" label="Log for ShiViz" onClick={() => save('shiviz')} />
    </ExportRow>
  );
}

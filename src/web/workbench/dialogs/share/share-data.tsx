import { type ReactNode, useState } from 'react';
import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { UserSettings } from '../../../../app/store/storage.ts';
import { encodeLink } from '../../../../scenario/links/link.ts';
import type { TraceViewerId } from '../../../../scenario/tools/tools.ts';
import { billTable } from '../../export/bill-table.ts';
import { commitsTable } from '../../export/commits-table.ts';
import { download, downloadText, fileName } from '../../export/download.ts';
import { eventsTable } from '../../export/events-table.ts';
import { sequenceNow } from '../../export/sequence-now.ts';
import { type ExportedTable, toCsv, toJson } from '../../export/table-text.ts';
import { saveFile } from '../../header/scenario-files.ts';
import type { OfferedRows } from '../../hooks/offer.ts';
import { usePage, useSummary } from '../../hooks/page.ts';
import styles from './share.module.css';

type Make = (player: RunPlayer, link: string, typedPrices: UserSettings['prices']) => ExportedTable;

const TABLES: readonly (readonly [title: string, says: string, make: Make])[] = [
  [
    'Events',
    'One row per event so far, with its cause, its source, and the redo records and segments involved.',
    eventsTable,
  ],
  [
    'Metrics',
    'One row per commit, with its latency and the time of each acknowledgment.',
    commitsTable,
  ],
  ['Cost', 'The usage so far, and the AWS cost per month at the same rate.', billTable],
];

const FORMATS = [
  ['CSV', toCsv, 'text/csv'],
  ['JSON', toJson, 'application/json'],
] as const satisfies readonly (readonly [string, (table: ExportedTable) => string, string])[];

/** What the Lab view has found out. */
const laboratory = ({ run, ...labRows }: OfferedRows, lab: string): (typeof TABLES)[number] => [
  'Lab results',
  'The numbers behind the current experiment.',
  (player, here) => {
    const of = run ?? player.run();
    const { scenario, seed } = of;
    const linkData = { run: of, at: null, play: false, title: '', ui: { view: 'lab', lab } };
    const link = of === player.run() ? here : here.replace(/#.*/s, encodeLink(linkData));
    return { ...labRows, name: 'answer', link, scenario: scenario.title, seed };
  },
];

/** The run as a file that opens again; and as data, for spreadsheets and programs. */
export function ShareData() {
  const page = usePage();
  const { player, links, store } = page;
  const isLong = useSummary(
    ({ count }) => count > player.cachedRange().to - player.cachedRange().from + 1,
  );
  const labRows = page.showing.answer?.() ?? null;
  const tables = labRows ? [laboratory(labRows, store.getState().labQuery), ...TABLES] : TABLES;
  const save = (
    title: string,
    make: Make,
    [format, print, type]: (typeof FORMATS)[number],
  ): void => {
    const table = make(player, links.currentLink(), store.getState().settings.prices);
    const name = fileName(player.run().scenario.id, table.seed, table.name);
    downloadText(`${name}.${format.toLowerCase()}`, print(table), type);
    store.getState().toast(`${title} saved. ${table.range}`);
  };
  return (
    <>
      <dl className={styles['files']}>
        <Files
          of="This run"
          description="The scenario, seed and actions. Drop the file on this page to open it."
        >
          <File name="Save this run as a file" label="Save" save={() => saveFile(page)} />
        </Files>
        {tables.map(([title, description, make]) => (
          <Files key={title} of={title} description={description}>
            {FORMATS.map((format) => (
              <File
                key={format[0]}
                name={`${title} as ${format[0]}`}
                label={format[0]}
                save={() => save(title, make, format)}
              />
            ))}
          </Files>
        ))}
        <Sequence />
        <TraceExport />
      </dl>
      {isLong ? (
        <p className={styles['note']}>
          This run is long, so only its most recent events can be exported.
        </p>
      ) : null}
    </>
  );
}

interface FilesProps {
  readonly of: string;
  /** What is in them, for whoever points at the name. */
  readonly description: string;
  readonly children: ReactNode;
}

const Files = ({ of, description, children }: FilesProps) => (
  <div title={description}>
    <dt>{of}</dt>
    <dd>{children}</dd>
  </div>
);

interface FileProps {
  readonly name: string;
  readonly label: string;
  save(): void;
}

const File = ({ name, label, save }: FileProps) => (
  <button type="button" aria-label={name} onClick={save}>
    {label}
  </button>
);

/** The followed write, or the stretch of time at hand, as a diagram for documents. */
function Sequence() {
  const { player, links, store } = usePage();
  // Of the moment at which the card was opened: what is copied is what is said here.
  const [{ description, name, text }] = useState(() =>
    sequenceNow({ player, store, link: links.currentLink() }),
  );
  const { toast } = store.getState();
  const save = (): void => {
    downloadText(`${fileName(player.run().scenario.id, name)}.mmd`, text, 'text/vnd.mermaid');
    toast(`Sequence diagram saved. ${description}`);
  };
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      toast(`Sequence diagram copied. ${description}`);
    } catch {
      toast('The diagram could not be copied.', { tone: 'problem', details: [text] });
    }
  };
  return (
    <Files
      of="Sequence diagram"
      description={`The messages between nodes, in Mermaid syntax. ${description}`}
    >
      <File name="Copy sequence diagram" label="Copy" save={() => void copy()} />
      <File name="Sequence diagram for Mermaid" label="Mermaid" save={save} />
    </Files>
  );
}

/** What each machine did and heard, for programs that others wrote to show such things. */
function TraceExport() {
  const { player, links, store } = usePage();
  const save = async (tool: TraceViewerId): Promise<void> => {
    const { toolFile } = await import('../../export/tool-file.ts');
    const file = toolFile(player, links.currentLink(), tool);
    const { scenario, seed } = player.run();
    if (file !== null)
      download(`${fileName(scenario.id, seed, tool)}.${file.ending}`, new Blob([file.content]));
    store.getState().toast(file?.description ?? 'There are no events in that time range.');
  };
  return (
    <Files
      of="Trace"
      description="Each node’s events and messages, to open in Perfetto (ui.perfetto.dev) or ShiViz (bestchai.bitbucket.io/shiviz)."
    >
      <File name="Trace for Perfetto" label="Perfetto" save={() => void save('perfetto')} />
      <File name="Log for ShiViz" label="ShiViz" save={() => void save('shiviz')} />
    </Files>
  );
}

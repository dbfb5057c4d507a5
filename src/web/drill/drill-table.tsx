// biome-ignore-all lint/a11y: Safari drops a table's implicit roles if CSS changes its `display`.
import { TriangleAlert } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { DrillResult } from '../../analysis/drill/drill-runner.ts';
import type { Drill } from '../../analysis/drill/drills.ts';
import { encodeDrillLink, packAssumedFacts } from '../../analysis/drill/links.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { Icon } from '../kit/icon.tsx';
import { Name } from './elements.tsx';
import styles from './report.module.css';
import type { Report } from './report.ts';
import { formatOutage, formatPromoted } from './report-text.ts';

/** The outage that fills a bar. It is fixed, so that the bars of different reports can be compared. */
const FULL_BAR_MS = 60_000;

interface ResultProps {
  readonly report: Report;
  readonly result: DrillResult;
}

/** Shows the original report's value if the fixes changed it. */
function Change({ report, result, format }: ResultProps & { format: typeof formatPromoted }) {
  const { original, cluster } = report;
  const before = original?.runner.results.find(({ drill }) => drill.fault === result.drill.fault);
  const text = original && before && format(before, original.cluster);
  if (!text || text === format(result, cluster)) return null;
  return <small className={styles['changed']}>Before: {text}</small>;
}

function Promoted({ report, result }: ResultProps) {
  const { cluster, findings } = report;
  const { promoted, drill, recovered } = result;
  const isFlagged = findings.some(
    ({ id, instances }) => id === 'smaller-first-in-line' && instances.includes(promoted ?? ''),
  );
  const isWarning = isFlagged || !recovered;
  const Value = isWarning || promoted !== null ? 'b' : 'span';
  const tied = promoted === null ? [] : drill.candidates.filter((id) => id !== promoted);
  const others = tied.length > 2 ? formatCount(tied.length, 'other') : formatList(tied);
  return (
    <div>
      <Value className={isWarning ? styles['warning'] : undefined}>
        {isWarning && <TriangleAlert />}
        {formatPromoted(result, cluster)}
        {isFlagged && <span className="visually-hidden">, smaller than the writer</span>}
      </Value>
      {promoted !== null && (
        <small>
          <Name name={cluster.names.instances[promoted]} />
        </small>
      )}
      {tied.length > 0 && <small>Tied with {others}</small>}
      <Change report={report} result={result} format={formatPromoted} />
    </div>
  );
}

function Outage({ report, result }: ResultProps) {
  const share = result.writeOutageMs / FULL_BAR_MS;
  const style = { '--share': Math.min(1, share) } as CSSProperties;
  return (
    <div>
      <span className={styles['outage']}>
        {share > 0 ? <b>{formatOutage(result)}</b> : <span>0 s</span>}
        {share > 0 && <i style={style} data-clipped={share > 1 || undefined} />}
      </span>
      <Change report={report} result={result} format={formatOutage} />
    </div>
  );
}

function LostCommits({ result: { lostCommits } }: ResultProps) {
  return <b className={styles[lostCommits === 0 ? 'none' : 'warning']}>{lostCommits}</b>;
}

function WatchLink({ report, result: { run, drill } }: ResultProps) {
  const href = encodeDrillLink(run, packAssumedFacts(report.cluster));
  return (
    <a className={styles['watch']} href={href} aria-label={`Watch: ${drill.title}`}>
      Watch
      <Icon name="next" />
    </a>
  );
}

/**
 * The columns after the drill's title. A column without a `Result` can be filled before the drill
 * ends.
 */
const COLUMNS = [
  { title: 'Promoted', Result: Promoted },
  { title: 'Time without writes', note: 'simulated', Result: Outage },
  { title: 'AWS’s published range' },
  { title: 'Acknowledged commits lost', Result: LostCommits },
];

function Row({ report, drill }: { readonly report: Report; readonly drill: Drill }) {
  const result = report.runner.results[report.drills.indexOf(drill)];
  const range = drill.published?.text ?? '–';
  return (
    <tr role="row" data-spared={drill.published === null || undefined}>
      <th role="rowheader" scope="row">
        {drill.title}
        <small>
          <Name name={drill.az && report.cluster.names.zones[drill.az]} />
        </small>
      </th>
      {COLUMNS.map(({ title, note, Result }) => (
        // A phone shows each row as a list, with these labels in place of the header.
        <td key={title} role="cell" data-label={note ? `${title}, ${note}` : title}>
          {Result ? result && <Result report={report} result={result} /> : <div>{range}</div>}
        </td>
      ))}
      <td role="cell">{result && <WatchLink report={report} result={result} />}</td>
    </tr>
  );
}

export function DrillTable({ report }: { readonly report: Report }) {
  return (
    <table className={styles['drills']} role="table" aria-label="Drills">
      <thead>
        <tr role="row">
          {[{ title: 'Drill', note: '' }, ...COLUMNS].map(({ title, note }) => (
            <th key={title} role="columnheader" scope="col">
              {title} {note ? <small>{note}</small> : null}
            </th>
          ))}
          <th role="columnheader" scope="col">
            <span className="visually-hidden">Replay</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {report.drills.map((drill) => (
          <Row key={drill.title} report={report} drill={drill} />
        ))}
      </tbody>
    </table>
  );
}

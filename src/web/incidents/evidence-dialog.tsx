// biome-ignore-all lint/suspicious/noArrayIndexKey: a row has no identity but its position.

import { Search } from 'lucide-react';
import { memo, useState } from 'react';
import type { OperationsRecord } from '../../analysis/incidents/record.ts';
import { EVIDENCE_TIMEOUT_SECONDS, runEvidenceQuery } from '../../app/questions/evidence-query.ts';
import { describeMetricPlot, drawMetricPlot } from '../../graphics/scene/incidents/metric-plot.ts';
import { connectionRows, errorRows } from '../../lessons/adapters/incident/application-log.ts';
import { metricUnit } from '../../lessons/adapters/incident/plot-data.ts';
import type { Evidence } from '../../lessons/incidents/incident.ts';
import { formatSeconds } from '../../text/time.ts';
import { usePage } from '../kit/hooks/page.ts';
import { Modal } from '../kit/modal.tsx';
import incidentStyles from './incident.module.css';
import styles from './incident-dialog.module.css';
import { SmallPicture } from './small-picture.tsx';
import { useIncident } from './use-incident.ts';

/** Only sentences wrap. A time or an ID stays on one line. */
const MAX_UNBROKEN_LENGTH = 20;

const TITLES = {
  query: 'Query',
  'rds-events': 'RDS events',
  cloudwatch: 'CloudWatch',
  'application-log': 'Application log',
} as const;

const evidenceLabel = (evidence: Evidence): string =>
  evidence.kind === 'query' ? evidence.label : TITLES[evidence.kind];

interface TableProps {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
  readonly emptyText?: string;
  readonly translate?: 'no';
}

function Table({ columns, rows, emptyText, translate }: TableProps) {
  if (rows.length === 0) return emptyText ? <p>{emptyText}</p> : null;
  const renderRow = (Cell: 'th' | 'td', values: readonly unknown[], key = 0) => {
    const cells = values.map((value, i) => {
      const text = `${value ?? 'NULL'}`;
      return (
        <Cell key={i} className={text.length <= MAX_UNBROKEN_LENGTH ? styles['short'] : undefined}>
          {text}
        </Cell>
      );
    });
    return <tr key={key}>{cells}</tr>;
  };
  return (
    <table translate={translate}>
      <thead>{renderRow('th', columns)}</thead>
      <tbody>{rows.map((row, i) => renderRow('td', row, i))}</tbody>
    </table>
  );
}

type Query = Extract<Evidence, { readonly kind: 'query' }>;

/** Runs the query once on each instance that the evidence names, and tabulates the replies. */
const QueryResults = memo(function Results({ evidence }: { readonly evidence: Query }) {
  const { player } = usePage();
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
  return (
    <>
      <code translate="no">{evidence.text}</code>
      <Table columns={['Sent to', ...columns]} rows={rows} translate="no" />
      {replies.map(({ id, remark }) => remark && <p key={id}>{`${id}: ${remark}`}</p>)}
      {replies.length === 0 && <p>There is no instance to send this query to.</p>}
    </>
  );
});

function MetricPlot(props: { name: string; record: OperationsRecord; nowUs: number }) {
  const { name, record, nowUs } = props;
  const seconds = Math.max(1, Math.floor(nowUs / 1e6));
  const lines = record.metrics
    .filter((series) => series.name === name)
    .map(({ source, values }) => ({ source, values: values.slice(0, seconds) }));
  return (
    <figure>
      <figcaption>
        {name} <span>{metricUnit(name)}</span>
      </figcaption>
      <SmallPicture
        className={styles['plot']}
        description={describeMetricPlot(lines)}
        draw={(pen, size) => drawMetricPlot(pen, lines, size, seconds)}
      />
    </figure>
  );
}

function Content({ evidence, nowUs }: { readonly evidence: Evidence; readonly nowUs: number }) {
  const { player } = usePage();
  const [view] = useState(() => player.view());
  // The recording may still be behind the player when the dialog opens.
  const record = useIncident((controls) => controls.attempts()?.current.recording.record());
  if (evidence.kind === 'query') return <QueryResults evidence={evidence} />;
  if (!record) return <p>Nothing has been recorded yet.</p>;
  switch (evidence.kind) {
    case 'rds-events': {
      const columns = ['Time', 'Source', 'Message', 'Event ID'];
      const rows = record.rdsEvents
        .filter(({ atUs }) => atUs <= nowUs)
        .map(({ atUs, id, source, message }) => [
          formatSeconds(atUs, 0),
          source,
          message,
          id ?? '',
        ]);
      return <Table columns={columns} rows={rows} emptyText="No events." />;
    }
    case 'cloudwatch': {
      const plots = evidence.metrics.map((name) => (
        <MetricPlot key={name} name={name} record={record} nowUs={nowUs} />
      ));
      return <div className={styles['plots']}>{plots}</div>;
    }
    case 'application-log':
      return (
        <>
          <Table
            columns={['Connections', 'Endpoint', 'Instance', 'State']}
            rows={connectionRows(view)}
            emptyText="No connections."
          />
          <Table
            columns={['Requests', 'First', 'Last', 'Result']}
            rows={errorRows(record, nowUs)}
            emptyText="No errors."
          />
        </>
      );
  }
}

/** Shows what an operator would see at one moment of an incident. */
export function EvidenceDialog({ evidence, onClose }: { evidence: Evidence; onClose(): void }) {
  const { player } = usePage();
  const [nowUs] = useState(player.position().timeUs);
  const resolution = evidence.kind === 'cloudwatch' ? ', with one point per second' : '';
  return (
    <Modal
      className={styles['body']}
      title={TITLES[evidence.kind]}
      subtitle={`Simulated, at ${formatSeconds(nowUs, 0)}${resolution}`}
      label={evidenceLabel(evidence)}
      onClose={onClose}
    >
      <Content evidence={evidence} nowUs={nowUs} />
    </Modal>
  );
}

interface EvidenceButtonsProps {
  readonly offered: readonly Evidence[];
  onOpen(evidence: Evidence): void;
}

export function EvidenceButtons({ offered, onOpen }: EvidenceButtonsProps) {
  return (
    <>
      <h3>Evidence</h3>
      {offered.map((evidence) => {
        const label = evidenceLabel(evidence);
        return (
          <button
            key={label}
            type="button"
            className={incidentStyles['evidence']}
            aria-haspopup="dialog"
            onClick={() => onOpen(evidence)}
          >
            <Search className="icon" />
            {evidence.kind === 'query' ? <code translate="no">{label}</code> : label}
          </button>
        );
      })}
    </>
  );
}

import { Lock } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { instanceIdAt, qualifiedName } from '../../analysis/drill/cluster.ts';
import { DRILL_TIMING_NOTE } from '../../analysis/drill/drills.ts';
import {
  chainCommands,
  describeOmissions,
  describeTiming,
} from '../../analysis/drill/fix-commands.ts';
import { summarizeUndecided } from '../../analysis/drill/undecided.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import { TimeSlice } from '../../app/clock/sliced-task.ts';
import { formatList } from '../../text/format.ts';
import { IncidentText } from '../incidents/incident-text.tsx';
import { LargeButton } from '../incidents/operations-frame.tsx';
import { classNames } from '../kit/class-names.ts';
import { errorMessage } from '../kit/error-message.ts';
import { useCommand, usePage } from '../kit/hooks/page.ts';
import { Icon } from '../kit/icon.tsx';
import drillStyles from './drill.module.css';
import { DrillTable } from './drill-table.tsx';
import { Command, Name, TextButton, TextWithCommands } from './elements.tsx';
import { startOver } from './inbox.ts';
import styles from './report.module.css';
import type { Report } from './report.ts';
import { describeResults, summarize } from './report-text.ts';
import { TopologyPicture } from './topology-picture.tsx';

interface ReportProps {
  readonly report: Report;
  onOpen(report: Report): void;
}

/** Simulates in short slices while it is mounted, and renders each time a drill ends. */
function Drills({ report }: { readonly report: Report }) {
  const progress = useRef<HTMLProgressElement>(null);
  const message = useRef<HTMLSpanElement>(null);
  const [, setResults] = useState(report.runner.results);
  const [failure, setFailure] = useState<string | null>(null);
  const [stopped, setStopped] = useState<Report | null>(null);
  const isStopped = stopped === report;
  useEffect(() => {
    if (isStopped) return;
    const bar = progress.current;
    const slice = new TimeSlice(() => performance.now());
    let isActive = true;
    const simulate = async (): Promise<void> => {
      await nextTask();
      while (isActive && bar?.isConnected && !report.isComplete) {
        report.advance(slice);
        bar.value = report.runner.progress;
        // Stop is about to disappear.
        if (report.isComplete && bar.parentElement?.matches(':focus-within'))
          message.current?.focus({ preventScroll: true });
        setResults(report.runner.results);
        await nextTask();
      }
    };
    simulate().catch((error) => setFailure(errorMessage(error)));
    return () => {
      isActive = false;
    };
  }, [report, isStopped]);
  const { isComplete, runner } = report;
  const hasEnded = isComplete || failure !== null;
  const unfinished = isStopped ? 'The drills are stopped.' : 'Running the drills…';
  const status = isComplete ? describeResults(runner.results) : unfinished;
  return (
    <>
      <p className={styles['progress']}>
        <progress ref={progress} aria-label="Drills" value={runner.progress} hidden={hasEnded} />
        <span ref={message} role="status" tabIndex={-1}>
          {failure === null ? status : `The simulation has stopped: ${failure}`}
        </span>
        <TextButton hidden={hasEnded} onClick={() => setStopped(isStopped ? null : report)}>
          {isStopped ? 'Continue' : 'Stop'}
        </TextButton>
      </p>
      <DrillTable report={report} />
    </>
  );
}

/** Lists the instances' full names, which the picture may shorten, and the basis of the results. */
function Notes({ report }: { readonly report: Report }) {
  const { topology, names, assumed } = report.cluster;
  const workbench = useCommand('simple');
  const source = report.drills.find(({ published }) => published)?.published?.source;
  const instances = topology.map(({ az, tier, size }, index) => {
    const id = instanceIdAt(index);
    const sizeText = assumed.sizes.includes(id) ? `${size} (assumed)` : size;
    return (
      <li key={id}>
        <b>{id}</b>{' '}
        <span>
          <Name name={names.instances[id]} /> <span>{`AZ ${az} · tier ${tier} · ${sizeText}`}</span>
        </span>
      </li>
    );
  });
  return (
    <div className={styles['notes']}>
      <section className={styles['instances']}>
        <h3>Instances</h3>
        <ul translate="no">{instances}</ul>
      </section>
      <section className={styles['timing']}>
        <h3>About these results</h3>
        <p>Which instance is promoted follows AWS’s documented rules. {DRILL_TIMING_NOTE}</p>
        <p className={drillStyles['aside']}>
          <a
            className={drillStyles['link']}
            href={source}
            target="_blank"
            rel="noopener noreferrer"
          >
            Source of AWS’s ranges
          </a>
          <TextButton onClick={() => void workbench.run()}>Open in the workbench</TextButton>
        </p>
      </section>
    </div>
  );
}

/** Shows a report: the findings, the cluster, the drills, and what the results depend on. */
export function ReportView({ report, onOpen }: ReportProps) {
  const { questions } = usePage();
  const { cluster, findings, undecided, fixes } = report;
  const unchecked = undecided.length > 0 && summarizeUndecided(undecided);
  const summary = summarize(report);
  const changes = formatList(fixes.map(({ change }) => change));
  const commands = chainCommands(fixes.map(({ command }) => command));
  const omissions = describeOmissions(cluster, commands);
  const timing = describeTiming(commands);
  return (
    <div className={styles['report']}>
      <p className={styles['subject']} translate="no">
        <Name name={qualifiedName(cluster.names) ?? 'Anonymous cluster'} />
        {fixes.length > 0 && findings.length + undecided.length > 0 && `, with ${changes}`}
      </p>
      <h2 id="headline" className="page-title" tabIndex={-1}>
        {summary.headline}
      </h2>
      <p className="page-lead">
        {unchecked && findings.length === 0 ? (
          <TextWithCommands text={summary.detail} />
        ) : (
          <IncidentText text={summary.detail} />
        )}
      </p>
      {findings.slice(1).map(({ id, headline, detail, fix }) => (
        <section key={id} className={styles['finding']}>
          <h3>{headline}</h3>
          <p>
            <IncidentText text={detail} />{' '}
            <TextButton onClick={() => onOpen(report.withFix(fix))}>
              Rerun with {fix.change}
            </TextButton>
          </p>
        </section>
      ))}
      {unchecked && findings.length > 0 && (
        <section className={styles['finding']}>
          <h3>{unchecked.headline}</h3>
          <p>
            <TextWithCommands text={unchecked.detail} />
          </p>
        </section>
      )}
      {commands !== '' && (
        <section className={styles['fix']}>
          <h3>Only the simulation has changed. To change your cluster, review and run:</h3>
          <Command command={commands} label="the command" />
          {omissions && <p>{omissions}</p>}
          {timing && <p>{timing}</p>}
        </section>
      )}
      <TopologyPicture cluster={cluster} headline={summary.headline} />
      {cluster.assumptions.length > 0 && (
        <section className={styles['assumptions']}>
          <h3>Assumptions</h3>
          <ul>
            {cluster.assumptions.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
          {cluster.missingCommands.length > 0 && (
            <TextButton onClick={() => void questions.open('drill', true)}>
              Add the missing output
            </TextButton>
          )}
        </section>
      )}
      <Drills report={report} />
      <Notes report={report} />
    </div>
  );
}

export function ReportFooter({ report, onOpen }: ReportProps) {
  const { questions } = usePage();
  const { original } = report;
  const fix = report.findings[0]?.fix;
  const importAnother = (): void => {
    startOver();
    void questions.open('drill', true);
  };
  return (
    <>
      <p className={classNames(drillStyles['aside'], styles['shared'])}>
        <Lock />
        Shared links include roles, zones, tiers and sizes, but no identifiers.
      </p>
      {!(original && fix) && (
        <LargeButton onClick={importAnother}>Import another cluster</LargeButton>
      )}
      {original && (
        <LargeButton onClick={() => onOpen(original)}>
          <Icon name="back" />
          Back to the original
        </LargeButton>
      )}
      {fix && (
        <LargeButton isPrimary onClick={() => onOpen(report.withFix(fix))}>
          {`Rerun with ${fix.change}`}
          <Icon name="next" />
        </LargeButton>
      )}
    </>
  );
}

// biome-ignore-all lint/suspicious/noArrayIndexKey: the input may repeat or omit any name.

import { Lock, TriangleAlert } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { type ImportedCluster, qualifiedName } from '../../analysis/drill/cluster.ts';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES } from '../../analysis/drill/describe-commands.ts';
import { importClusters } from '../../analysis/drill/import/import-clusters.ts';
import { readAwsOutput } from '../../analysis/drill/import/read-output.ts';
import { SAMPLE_OUTPUTS } from '../../analysis/drill/samples.ts';
import { formatCount } from '../../text/format.ts';
import { LargeButton } from '../incidents/operations-frame.tsx';
import { Icon } from '../kit/icon.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './drill.module.css';
import { Name, TextButton, TextWithCommands } from './elements.tsx';
import { createProblem, inbox } from './inbox.ts';
import { describeReceived, OutputBox } from './output-box.tsx';
import { displayName } from './report-text.ts';

const HEADLINE = 'Drill your own cluster';

function describeMissing(cluster: ImportedCluster | undefined): string {
  const missing = cluster?.missingCommands ?? [];
  if (missing.includes(DESCRIBE_INSTANCES))
    return 'Without the second output, zones and sizes are assumed.';
  if (missing.includes(DESCRIBE_CLUSTERS))
    return 'Without the first output, the writer is assumed.';
  return '';
}

/** Shows the error messages, with the commands that they quote as code. */
function Problems() {
  const problems = useStore(inbox, (state) => state.problems);
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (problems.length > 0) root.current?.scrollIntoView({ block: 'center' });
  }, [problems]);
  return (
    <div ref={root} className={styles['problems']} role="alert">
      {problems.map(({ id, message, fileName }) => (
        <p key={id}>
          <TriangleAlert />
          <span>
            <Name name={fileName} />
            {fileName ? ': ' : null}
            <TextWithCommands text={message} />
          </span>
        </p>
      ))}
    </div>
  );
}

function ClusterChooser() {
  const { clusters, chosen, skipped } = useStore(inbox);
  return (
    <div className={styles['chooser']}>
      {clusters.length > 1 && (
        <label>
          Choose one of {clusters.length} clusters
          <select
            autoComplete="off"
            translate="no"
            value={chosen && clusters.indexOf(chosen)}
            onChange={({ target }) => inbox.setState({ chosen: clusters[target.selectedIndex] })}
          >
            {clusters.map(({ names, topology }, i) => (
              <option key={i} value={i}>
                {`${displayName(qualifiedName(names)) || 'Unnamed'} (${formatCount(topology.length, 'instance')})`}
              </option>
            ))}
          </select>
        </label>
      )}
      {skipped.length > 0 && (
        <details>
          <summary>{formatCount(skipped.length, 'other database')} cannot be drilled</summary>
          <ul translate="no">
            {skipped.map(({ identifier, cause }, i) => (
              <li key={i}>
                <Name name={identifier} />: {cause}
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

/** Receives the output of the two commands, and lets the user choose a cluster to drill. */
export function ImportForm() {
  const state = useStore(inbox);
  useScreenExport(() => ({ says: HEADLINE }));
  const found = [describeReceived('clusters', state), describeReceived('instances', state)];
  const status = [...found.map((lines) => lines?.join('. ')), describeMissing(state.chosen)];
  return (
    <div className={styles['form']}>
      <h2 id="headline" className="page-title" tabIndex={-1}>
        {HEADLINE}
      </h2>
      <p className="page-lead">
        Run these two read-only AWS CLI commands, then paste or drop their output.
      </p>
      <ol className={styles['steps']}>
        <OutputBox kind="clusters" />
        <OutputBox kind="instances" />
      </ol>
      <Problems />
      <ClusterChooser />
      <p className="visually-hidden" role="status">
        {status.join(' ').trim()}
      </p>
      <p className={styles['privacy']}>
        <b>
          <Lock />
          Nothing leaves your browser.
        </b>{' '}
        Identifiers appear only in your own report. Links and files call your instances W, R1 and
        R2.
      </p>
    </div>
  );
}

export function ImportFooter({ onRun }: { onRun(cluster: ImportedCluster): void }) {
  const { chosen } = useStore(inbox);
  const refuse = (message: string): void => inbox.setState({ problems: [createProblem(message)] });
  const run = (): void =>
    chosen ? onRun(chosen) : refuse('Paste or drop at least one output first, or try a sample.');
  const runSample = (text: string): void => {
    const inventory = readAwsOutput(text);
    const imported = inventory.ok ? importClusters([inventory.value]) : inventory;
    if (imported.ok) onRun(imported.value.clusters[0]);
    else refuse(imported.problem);
  };
  return (
    <>
      <p className={styles['aside']}>
        Try a sample:
        {Object.values(SAMPLE_OUTPUTS).map(({ label, clusters, instances }) => (
          <TextButton key={label} onClick={() => runSample(`${clusters}\n${instances}`)}>
            {label}
          </TextButton>
        ))}
      </p>
      <p className={styles['hint']}>{describeMissing(chosen)}</p>
      <LargeButton isPrimary aria-disabled={!chosen} onClick={run}>
        Run the drills
        <Icon name="next" />
      </LargeButton>
    </>
  );
}

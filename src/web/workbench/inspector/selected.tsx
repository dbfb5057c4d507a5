import { X } from 'lucide-react';
import { type PropsWithChildren, useEffect, useRef, useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/amount-words.ts';
import type { ClusterView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findHostView } from '../../../status/components/machines.ts';
import { segmentOf, segmentsOf } from '../actions/segments.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { usePageOwners } from '../hooks/use-page-owners.ts';
import { IconButton } from '../kit/button.tsx';
import { StatusBadge } from '../kit/glyphs/standing.tsx';
import { TermText } from '../kit/term-text.tsx';
import { RedoRecordOrigin } from '../way/record-way.tsx';
import { TransactionTimeline } from '../way/transaction-way.tsx';
import { Acts } from './acts.tsx';
import { atAGlance } from './facts/at-a-glance.ts';
import type { Facts } from './facts/fact.ts';
import { factsOf } from './facts/facts.ts';
import { Figures } from './facts/figures.tsx';
import { lastWriteUs } from './facts/last-write.ts';
import styles from './inspector.module.css';
import { SegmentLogRuler } from './log/copy-ruler.tsx';
import { PageSchema } from './page-schema.tsx';
import { QuorumMeter } from './quorum/quorum-meter.tsx';
import { RestoreForm } from './restore-form.tsx';
import { type TabName, Tabs } from './tabs.tsx';
import { TheVolume } from './the-volume.tsx';

interface SelectionProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** What is selected, or the volume where that is not there at this moment. */
export function Selected({ view, selection, children }: PropsWithChildren<SelectionProps>) {
  const owners = usePageOwners();
  // What somebody looks at of one thing is of interest of the next one, too.
  const [tab, setTab] = useState<TabName | null>(null);
  const facts = factsOf(view, selection, (group) => owners().groupPages(group));
  useChartRequest(selection, () => setTab('Statechart'));
  const top = useRef<HTMLDivElement>(null);
  const key = `${selection.kind} ${selection.id}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: another thing is read from its name on.
  useEffect(() => {
    top.current?.scrollTo(0, 0);
  }, [key]);
  if (!facts) return <TheVolume view={view} />;
  return (
    <div ref={top} className={styles['inspector']}>
      <Head facts={facts} />
      <About key={key} {...{ view, selection, facts }} />
      <Tabs {...{ view, selection, facts, tab }} show={setTab} />
      {children}
    </div>
  );
}

/** Somebody asked for the statechart of what is selected. */
function useChartRequest({ kind, id }: EntityRef, show: () => void): void {
  const { store } = usePage();
  const isRequested = useApp(({ chartAsked }) => chartAsked?.kind === kind && chartAsked.id === id);
  useEffect(() => {
    if (!isRequested) return;
    show();
    store.getState().requestChart(null);
  });
}

/** Its name, where it is, what it is, and how it stands. */
function Head({ facts }: { readonly facts: Facts }) {
  const { store } = usePage();
  return (
    <header className={styles['head']}>
      <h2 className={styles['name']}>{facts.name}</h2>
      <p className={styles['where']}>{facts.where}</p>
      <IconButton
        label="Clear the selection"
        icon={X}
        keys="Esc"
        onClick={() => store.getState().select(null)}
      />
      <p className={styles['kind']}>
        {facts.kind ? <TermText text={facts.kind} /> : null}
        {facts.kind && facts.status ? ', ' : null}
        {facts.status ? <StatusBadge of={facts.status} /> : null}
      </p>
    </header>
  );
}

interface AboutProps extends SelectionProps {
  readonly facts: Facts;
}

function About({ view, selection, facts }: AboutProps) {
  const { player } = usePage();
  const focus = useApp((state) => state.focusGroup);
  const segment = selectedSegment(view, selection, focus);
  const diskUs = segment ? lastWriteUs(player, segment.host) : null;
  const disk =
    diskUs === null ? [] : [{ label: 'Last disk write time', value: formatShortDuration(diskUs) }];
  const isOneOfMany = selection.kind === 'node' && segmentsOnHost(view, selection.id).length > 1;
  return (
    <>
      {segment ? <SegmentLogRuler {...{ view, segment, isOneOfMany }} /> : null}
      <Acts view={view} selection={selection} />
      <div className={styles['told']}>
        <EntityExplanation {...{ view, selection, facts }} />
      </div>
      {selection.kind === 'page' ? <PageSchema page={Number(selection.id)} /> : null}
      <Figures facts={[...disk, ...atAGlance(view, selection)]} />
    </>
  );
}

/** What takes more than a figure. */
function EntityExplanation({ view, selection: { kind, id }, facts }: AboutProps) {
  const group = view.groups[Number(id)];
  if (kind === 'group' && group) return <QuorumMeter view={view} group={group} />;
  if (kind === 'transaction') return <TransactionTimeline txn={Number(id)} />;
  if (kind === 'record') return <RedoRecordOrigin lsn={Number(id)} />;
  return (
    <>
      {facts.description === '' ? null : (
        <p className={styles['says']}>
          <TermText text={facts.description} after={facts.kind ?? ''} />
        </p>
      )}
      {id === 'S3' && view.store ? <RestoreForm store={view.store} /> : null}
    </>
  );
}

const segmentsOnHost = (view: ClusterView, host: string): readonly SegmentView[] =>
  segmentsOf(view, findHostView(view, host)?.segments ?? []);

/** The copy whose log is shown: of a node with several, that of the group in focus. */
function selectedSegment(
  view: ClusterView,
  { kind, id }: EntityRef,
  focus: number | 'all',
): SegmentView | undefined {
  if (kind === 'segment') return segmentOf(view, id);
  if (kind !== 'node') return undefined;
  const segments = segmentsOnHost(view, id);
  return segments.find(({ group }) => group === focus) ?? segments[0];
}

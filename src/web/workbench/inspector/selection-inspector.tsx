import { ChevronDown, ChevronUp, X } from 'lucide-react';
import { type PropsWithChildren, useEffect, useRef, useState } from 'react';
import { PageOwnersReader } from '../../../app/selectors/page-owners-reader.ts';
import { findSegment } from '../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { formatShortDuration } from '../../../text/time.ts';
import { IconButton } from '../../kit/button.tsx';
import { StatusBadge } from '../../kit/glyphs/status-badge.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { TermText } from '../../kit/term-text.tsx';
import { useAccountAt } from '../hooks/use-account.ts';
import { RedoRecordOrigin } from '../lineage/redo-record-origin.tsx';
import { TransactionTimeline } from '../lineage/transaction-timeline.tsx';
import { entityDetails } from './facts/entity-details.ts';
import type { EntityDetails } from './facts/fact.ts';
import { fact, type SelectionProps } from './facts/fact.ts';
import { KeyFigures } from './facts/fact-list.tsx';
import styles from './inspector.module.css';
import { RecordDropButtons } from './network-tab.tsx';
import { PageSchemaVersion } from './page-schema.tsx';
import { QuickActions } from './quick-actions.tsx';
import { lastDiskWriteLatencyUs } from './recent-events.ts';
import { RestoreForm } from './restore-form.tsx';
import { InspectorTabs } from './tabs.tsx';
import { VolumeSummary } from './volume-summary.tsx';

/** Shows the volume summary instead, if the entity does not exist at the playhead. */
export function SelectionInspector({ view, selection }: SelectionProps) {
  const facts = useEntityDetails(view, selection);
  const top = useRef<HTMLDivElement>(null);
  const key = keyOf(selection);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` scrolls back to the top when the selection changes.
  useEffect(() => {
    top.current?.scrollTo(0, 0);
  }, [key]);
  if (!facts) return <VolumeSummary view={view} />;
  return (
    <div ref={top} className={styles['inspector']}>
      <EntityHeader facts={facts} />
      <EntityBody {...{ view, selection, facts }} />
    </div>
  );
}

const MACHINE_KINDS: readonly EntityRef['kind'][] = ['node', 'segment', 'instance', 'zone'];

/**
 * Shows the selection above a view's own controls. A machine, and anything that was selected in
 * another view, starts as a header alone, so that those controls stay in sight.
 */
export function FoldedSelection({ view, selection }: SelectionProps) {
  const facts = useEntityDetails(view, selection);
  const isFromOtherView = useAppState((state) => state.selectionBeforeView === selection);
  const isChartRequested = useAppState((state) => state.chartRequest?.id === selection.id);
  const [chosenOpen, setOpen] = useState<boolean | null>(null);
  if (isChartRequested && !chosenOpen) setOpen(true);
  const isOpen = chosenOpen ?? !(isFromOtherView || MACHINE_KINDS.includes(selection.kind));
  if (!facts) return null;
  return (
    <div className={styles['folded']}>
      <EntityHeader facts={facts}>
        <IconButton
          label={`Details of ${facts.name}`}
          icon={isOpen ? ChevronUp : ChevronDown}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        />
      </EntityHeader>
      {isOpen ? <EntityBody {...{ view, selection, facts }} /> : null}
    </div>
  );
}

const keyOf = ({ kind, id }: EntityRef): string => `${kind} ${id}`;

function useEntityDetails(view: ClusterView, selection: EntityRef) {
  const { player } = usePage();
  const [owners] = useState(() => new PageOwnersReader());
  const at = useAccountAt(view.timeUs);
  return entityDetails(view, selection, (group) => owners.current(player).groupPages(group), at);
}

function EntityBody(props: EntityOverviewProps) {
  return (
    <>
      <EntityOverview key={keyOf(props.selection)} {...props} />
      <InspectorTabs {...props} />
    </>
  );
}

function EntityHeader({ facts, children }: PropsWithChildren<{ readonly facts: EntityDetails }>) {
  const { store } = usePage();
  return (
    <header className={styles['head']}>
      <h2 className={styles['name']}>{facts.name}</h2>
      <p className={styles['location']}>{facts.location}</p>
      {children}
      <IconButton
        label="Clear the selection"
        icon={X}
        shortcut="Esc"
        onClick={() => store.getState().select(null)}
      />
      <p className={styles['kind']}>
        {facts.kind ? <TermText text={facts.kind} /> : null}
        {facts.kind && facts.status ? ', ' : null}
        {facts.status ? <StatusBadge status={facts.status} /> : null}
      </p>
    </header>
  );
}

interface EntityOverviewProps extends SelectionProps {
  readonly facts: EntityDetails;
}

function EntityOverview({ view, selection, facts }: EntityOverviewProps) {
  const { player } = usePage();
  const host = selection.kind === 'node' ? selection.id : findSegment(view, selection.id)?.host;
  const diskUs = host ? lastDiskWriteLatencyUs(player, host) : null;
  const disk = diskUs === null ? [] : [fact('Last disk write time', formatShortDuration(diskUs))];
  return (
    <>
      <QuickActions view={view} selection={selection} />
      <div className={styles['explanation']}>
        <EntityExplanation {...{ view, selection, facts }} />
      </div>
      {selection.kind === 'page' ? <PageSchemaVersion page={Number(selection.id)} /> : null}
      <KeyFigures facts={[...disk, ...(facts.keyFacts ?? [])]} />
      {selection.kind === 'record' ? <RecordDropButtons {...{ view, selection }} /> : null}
    </>
  );
}

function EntityExplanation({ view, selection: { kind, id }, facts }: EntityOverviewProps) {
  if (kind === 'transaction') return <TransactionTimeline txn={Number(id)} />;
  if (kind === 'record') return <RedoRecordOrigin lsn={Number(id)} />;
  return (
    <>
      {facts.description && (
        <p className={styles['description']}>
          <TermText text={facts.description} precedingText={facts.kind ?? ''} />
        </p>
      )}
      {id === 'S3' && view.store ? <RestoreForm store={view.store} /> : null}
    </>
  );
}

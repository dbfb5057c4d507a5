import { min } from 'd3-array';
import { findAffectedGroup } from '../../../../analysis/log/log-copies.ts';
import type { LogSource } from '../../../../analysis/log/model.ts';
import { dropNextWrite } from '../../../../app/commands/drop-write.ts';
import type { LogLayout } from '../../../../graphics/scene/log/log-layout.ts';
import { runningReplicas } from '../../../../status/components/nodes.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import type { InspectorFact } from '../../inspector/facts/fact.ts';
import { fact, lsnFact } from '../../inspector/facts/fact.ts';
import { KeyFigures } from '../../inspector/facts/fact-list.tsx';
import {
  durableLsnFact,
  latestLsnFact,
  truncationFact,
} from '../../inspector/facts/volume-facts.ts';
import { ProtectionGroupSelect } from '../frame/group-select.tsx';
import { CollapsibleSection, PanelTitle, PeriodNote, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { ZoomButtons } from '../frame/zoom-buttons.tsx';
import { useLogSource } from './use-log-copies.ts';

/** The other replicas' read points are under “More”. */
const MAX_LISTED_REPLICAS = 2;

/** The word's group can be healthy while another one has lost copies. */
function useGroupAction({ groups }: LogLayout, source: LogSource) {
  const { setFocusGroup } = usePage().store.getState();
  const affected = findAffectedGroup(source);
  if (!affected || affected.healthy === affected.copies) return null;
  if (groups.some(({ healthy }) => healthy <= affected.healthy)) return null;
  return { label: `Show damaged group ${affected.id}`, run: () => setFocusGroup(affected.id) };
}

/** The side panel of the log view, which lists the key LSNs. It also sets the caption. */
export function LogViewPanel({ layout, onFit }: { layout: LogLayout; onFit: (() => void) | null }) {
  const suggestedAction = useSuggestedAction();
  const source = useLogSource()();
  const { entries, isComplete } = source.history;
  const { playing, store } = usePage();
  const groupAction = useGroupAction(layout, source);
  const fitAction = onFit && { label: 'Whole log', run: onFit };
  const { view } = layout;
  const replicaFacts = runningReplicas(view).map(({ id, readPoint }) =>
    lsnFact(`${id} read point`, readPoint),
  );
  const range = view.volume.ranges.at(-1);
  const annulled = range ? [fact('Annulled LSNs', truncationFact(range).value)] : [];
  // Suggest dropping a message, because that creates a gap in the log, which this view shows well.
  const dropTarget = layout.tracks
    .flatMap(({ segmentOf }) => segmentOf(layout.groups[0]?.id ?? 0) ?? [])
    .at(-2);
  const dropAction = dropTarget && {
    label: `Drop a message to ${dropTarget.host}`,
    run: () => dropNextWrite(playing, store, dropTarget),
  };
  return (
    <>
      <PublishCaption
        text={layout.caption.text}
        action={fitAction ?? groupAction ?? suggestedAction ?? dropAction ?? null}
      />
      <ViewPanel>
        <PanelTitle>Redo log</PanelTitle>
        <KeyFigures
          facts={[
            latestLsnFact(view),
            durableLsnFact(view),
            ...replicaFacts.slice(0, MAX_LISTED_REPLICAS),
            ...annulled,
          ]}
        />
        <ProtectionGroupSelect />
        <PeriodNote subject="The records" fromUs={isComplete ? undefined : entries[0]?.issuedUs} />
        <CollapsibleSection name="More">
          <KeyFigures facts={[...replicaFacts.slice(MAX_LISTED_REPLICAS), ...moreFacts(layout)]} />
          <ZoomButtons />
        </CollapsibleSection>
      </ViewPanel>
    </>
  );
}

function moreFacts({ groups, view }: LogLayout): readonly InspectorFact[] {
  const floor = min(groups, ({ segments }) => min(segments, (segment) => segment.floor));
  return [
    ...(groups.length === 1 ? groups : []).map(({ id, pgcl }) =>
      lsnFact(`Group ${id} complete LSN (PGCL)`, pgcl, 'PGCL'),
    ),
    lsnFact('Volume complete LSN (VCL)', view.volume.vcl, 'VCL'),
    lsnFact('Min read point (PGMRPL)', view.volume.pgmrpl, 'PGMRPL'),
    lsnFact('Garbage-collected up to', floor ?? 0),
  ];
}

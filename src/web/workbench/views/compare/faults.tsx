import { withoutBookkeeping } from '../../../../analysis/account/actions/list-actions.ts';
import { performActWithToast } from '../../../../app/commands/acts.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import type { Action } from '../../../../scenario/acts/act-definition.ts';
import { describeActWithTime } from '../../../../scenario/acts/acts.ts';
import {
  killOrRestartAction,
  killOrRestartZoneAction,
  toggleSlowAction,
} from '../../../../scenario/acts/power.ts';
import {
  pairedReplicaOf,
  whyInterventionIsAuroraOnly,
} from '../../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../../scenario/run.ts';
import type { Intervention } from '../../../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import {
  currentWriter,
  findInstanceView,
  hasManyNodes,
  isDownOrDestroyed,
} from '../../../../status/components/nodes.ts';
import { formatCount } from '../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { useClusterView, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import { ButtonGroup, PanelNote } from '../frame/panel.tsx';

/** On MySQL, the same fault slows the standby's EBS volume. */
const SLOW_DISK_NODE = 'B1';

/** Clicking a button again reverts its fault. */
export function CompareFaultButtons() {
  const { player, store } = usePage().app;
  const view = useClusterView();
  if (!view) return null;
  // If the original writer is down, the button restarts it, even if a replica has since been
  // promoted.
  const originalWriter = findInstanceView(view, INITIAL_WRITER_ID);
  const writer =
    originalWriter && isDownOrDestroyed(originalWriter) ? originalWriter : currentWriter(view);
  const onClick = ({ act, reason }: Action): void => {
    if (act) performActWithToast(player, store, act);
    else if (reason) store.getState().toast(reason, { tone: 'problem' });
  };
  const renderButton = (title: string, tooltip: string, action: Action) => (
    <Button
      key={title}
      title={tooltip}
      aria-pressed={action.on}
      aria-disabled={action.reason !== null}
      onClick={() => onClick(action)}
    >
      {title}
    </Button>
  );
  return (
    <ButtonGroup name="Faults on both systems">
      {hasManyNodes(view)
        ? null
        : renderButton(
            'Slow down one disk 10×',
            `Slows down storage node ${SLOW_DISK_NODE} on Aurora and the standby’s EBS volume on MySQL`,
            toggleSlowAction(view, SLOW_DISK_NODE),
          )}
      {renderButton(
        'Kill AZ B',
        'Aurora loses two of six copies and any replica there. MySQL loses its standby.',
        killOrRestartZoneAction(view, 'B'),
      )}
      {renderButton(
        'Kill AZ C',
        `Aurora loses two of six copies and any replica there. MySQL ${pairedReplicaOf(player.run(), player.position()) ? 'loses its read replica' : 'has nothing in AZ C'}.`,
        killOrRestartZoneAction(view, 'C'),
      )}
      {renderButton(
        'Kill the writer',
        'Kills Aurora’s writer and MySQL’s primary',
        killOrRestartAction(view, writer?.id ?? null),
      )}
    </ButtonGroup>
  );
}

/** Returns the interventions up to `nowUs` that have no MySQL equivalent. */
const auroraOnlyUpTo = (run: Run, nowUs: number): readonly Intervention[] =>
  withoutBookkeeping(run.interventions).filter(
    (each) => each.at.timeUs <= nowUs && whyInterventionIsAuroraOnly(run, each),
  );

/** Says which parts of the scenario apply only to Aurora, if any do. */
export function AuroraOnlySettingsNote() {
  const { deployment, application } = usePage().player.run().scenario.config;
  if (!deployment && !application) return null;
  return (
    <PanelNote>
      {deployment
        ? 'The deployment applies only to Aurora: MySQL keeps its primary in AZ A and its standby in AZ B. '
        : null}
      {application
        ? 'The application sends requests only to Aurora, so the two systems have different loads.'
        : null}
    </PanelNote>
  );
}

/** Describes the latest action that applied only to Aurora, and why MySQL has no equivalent. */
export function AuroraOnlyNote() {
  const { player } = usePage();
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const acts = auroraOnlyUpTo(player.run(), nowUs);
  const last = acts.at(-1);
  if (!last) return null;
  const description = describeActWithTime(last.act, last.at.timeUs, player.writerAt(last.at));
  const others = acts.length > 1 ? ` (and ${formatCount(acts.length - 1, 'earlier action')})` : '';
  return (
    <PanelNote>
      <strong>Aurora only:</strong> {description}
      {others}. MySQL has no equivalent: {whyInterventionIsAuroraOnly(player.run(), last)}.
    </PanelNote>
  );
}

/** Returns the remedy for a blocked cluster, or else a fault that both systems can have. */
export function useFaultAction(): ViewAction | null {
  const { player } = usePage();
  const suggestedAction = useSuggestedAction();
  const intervene = useApplyAct();
  const choose = () => {
    const view = player.view();
    // Among many nodes, a zone is the smallest storage fault that both systems can have.
    const [{ act, on }, start, end] = hasManyNodes(view)
      ? [killOrRestartZoneAction(view, 'B'), 'Kill AZ B', 'Restart AZ B']
      : [toggleSlowAction(view, SLOW_DISK_NODE), 'Slow down a disk', 'Restore disk speed'];
    return act && { label: on ? end : start, run: () => intervene(act) };
  };
  useRunSummary(() => choose()?.label);
  return suggestedAction ?? choose();
}

import { performActWithToast } from '../../../../app/commands/acts.ts';
import type { Deed } from '../../../../scenario/acts/act-kind.ts';
import { describeActWithTime, whyNoMysqlCounterpart } from '../../../../scenario/acts/acts.ts';
import {
  killOrRestartAction,
  killOrRestartZoneAction,
  toggleSlowAction,
} from '../../../../scenario/acts/power.ts';
import { auroraOnlyInterventions } from '../../../../scenario/comparison/mirrored.ts';
import type { Run } from '../../../../scenario/run.ts';
import type { Intervention } from '../../../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import {
  currentWriter,
  findInstanceView,
  isDownOrDestroyed,
} from '../../../../status/components/machines.ts';
import { formatCount } from '../../../../text/format.ts';
import { usePage, useSummary, useView } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import { Buttons, Note } from '../frame/panel.tsx';

/** The node whose disk is slowed, and what stands for it on the other side. */
export const SLOWED = 'B1';

/** What can be done to both systems at once; pressed again it is taken back. */
export function Faults() {
  const { player, store } = usePage();
  const view = useView();
  if (!view) return null;
  // The first writer stays the one that is brought back, whoever has taken over meanwhile.
  const first = findInstanceView(view, INITIAL_WRITER_ID);
  const database = first && isDownOrDestroyed(first) ? first : currentWriter(view);
  const press = ({ act, reason }: Deed): void => {
    if (act) performActWithToast(player, store, act);
    else if (reason) store.getState().toast(reason, { tone: 'problem' });
  };
  const fault = (title: string, to: string, action: Deed) => (
    <Button
      key={title}
      title={to}
      aria-pressed={action.on}
      aria-disabled={action.reason !== null}
      onClick={() => press(action)}
    >
      {title}
    </Button>
  );
  return (
    <Buttons name="Faults on both systems">
      {fault(
        'Slow down one disk 10×',
        `Slows down storage node ${SLOWED} on Aurora and the standby’s EBS volume on MySQL`,
        toggleSlowAction(view, SLOWED),
      )}
      {fault(
        'Kill AZ B',
        'Aurora loses two of six copies and any replica there. MySQL loses its standby.',
        killOrRestartZoneAction(view, 'B'),
      )}
      {fault(
        'Kill AZ C',
        'Aurora loses two of six copies and any replica there. MySQL has nothing in AZ C.',
        killOrRestartZoneAction(view, 'C'),
      )}
      {fault(
        'Kill the writer',
        'Kills Aurora’s writer and MySQL’s primary',
        killOrRestartAction(view, database?.id ?? null),
      )}
    </Buttons>
  );
}

/** What was done by now and means nothing to the other side. */
const unmatched = (run: Run, nowUs: number): readonly Intervention[] =>
  auroraOnlyInterventions(run).filter(({ at }) => at.timeUs <= nowUs);

/** Says what was done to Aurora alone, and why. */
export function Unmatched() {
  const { player } = usePage();
  const nowUs = useSummary((summary) => summary.shownUs);
  const acts = unmatched(player.run(), nowUs);
  const last = acts.at(-1);
  if (!last) return null;
  const done = describeActWithTime(last.act, last.at.timeUs, player.writerAt(last.at));
  const others = acts.length > 1 ? ` (and ${formatCount(acts.length - 1, 'earlier action')})` : '';
  return (
    <Note>
      <strong>Aurora only:</strong> {done}
      {others}. MySQL has no equivalent: {whyNoMysqlCounterpart(last.act)}.
    </Note>
  );
}

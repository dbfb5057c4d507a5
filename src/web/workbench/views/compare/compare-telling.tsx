import type { CommitHistories } from '../../../../graphics/scene/compare/pairs.ts';
import type { ComparisonPicture } from '../../../../graphics/scene/compare/picture.ts';
import { toggleSlowAction } from '../../../../scenario/acts/power.ts';
import { PAPER_LOAD_DEMO } from '../../../../scenario/comparison/paper-load.ts';
import { usePage } from '../../hooks/page.ts';
import { useHelp } from '../../hooks/use-help.ts';
import { useIntervene } from '../../hooks/use-perform.ts';
import { Fold, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/says.ts';
import { Faults, SLOWED, Unmatched } from './faults.tsx';
import { Board, SinceFault } from './numbers.tsx';
import { Published } from './published.tsx';

interface WriteChoiceProps {
  both(): CommitHistories;
  /** The transaction that stays in the picture; null lets it go with the newest. */
  readonly picked: number | null;
  pick(txn: number | null): void;
}

/** What the comparison says first, both systems in figures, and what can be done to both. */
export function ComparePanel(props: WriteChoiceProps & { readonly comparison: ComparisonPicture }) {
  const { comparison, both } = props;
  const { player } = usePage();
  const help = useHelp();
  const intervene = useIntervene();
  const { transaction } = comparison.moment;
  const { act, on } = toggleSlowAction(player.view(), SLOWED);
  const slow = act && {
    label: on ? 'Restore disk speed' : 'Slow down a disk',
    run: () => intervene(act),
  };
  const hops = {
    aurora: transaction?.aurora.hops ?? null,
    mysql: transaction?.mysql?.hops ?? null,
  };
  return (
    <>
      <PublishCaption text={comparison.description} action={help ?? slow} />
      <ViewPanel>
        <Board both={both} hops={hops}>
          <WriteChoice {...props} />
        </Board>
        <Fold name="Faults">
          <Faults />
        </Fold>
        <Fold
          name="Published results"
          startsOpen={player.run().scenario.id === PAPER_LOAD_DEMO.run.scenario.id}
        >
          <Published both={both} />
        </Fold>
        <SinceFault both={both} />
        <Unmatched />
      </ViewPanel>
    </>
  );
}

const MAX_LISTED_TRANSACTIONS = 20;

function WriteChoice({ both, picked, pick }: WriteChoiceProps) {
  const nowUs = usePage().player.shownUs();
  const newest = both()
    .aurora.all.filter(({ returned }) => returned.timeUs <= nowUs)
    .slice(-MAX_LISTED_TRANSACTIONS)
    .map(({ txn }) => txn);
  const listed = new Set([...newest.reverse(), ...(picked === null ? [] : [picked])]);
  return (
    <select
      aria-label="Transaction shown"
      value={picked ?? ''}
      onChange={({ target: { value } }) => pick(value === '' ? null : Number(value))}
    >
      <option value="">Latest</option>
      {[...listed].map((txn) => (
        <option key={txn} value={txn}>{`Transaction ${txn}`}</option>
      ))}
    </select>
  );
}

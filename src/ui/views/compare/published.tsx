import { playsBy } from '../../../protocol/settings/engine-version.ts';
import { PUBLISHED } from '../../../scenario/comparison/compare.ts';
import { aboutIos, OFFERED_LOAD } from '../../../scenario/comparison/explained.ts';
import { PAPER_LOAD } from '../../../scenario/comparison/paper-load.ts';
import { openingOf } from '../../../scenario/openings.ts';
import type { Side } from '../../../scene/compare/moment.ts';
import type { Both } from '../../../scene/compare/pairs.ts';
import { scoresAt } from '../../../scene/compare/scores.ts';
import { numberText } from '../../../scene/drawing/amount-words.ts';
import { figure, lengthText } from '../../../scene/metrics/axis-words.ts';
import { useCommand, usePage, useSummary } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import { Buttons, Note } from '../frame/panel.tsx';
import { Sides, some } from './numbers.tsx';

/** The paper's own measurement beside the simulated one, what is calibrated, and why they differ. */
export function Published({ both }: { both(): Both }) {
  const { player } = usePage();
  const cost = useCommand('bill');
  const scores = scoresAt(
    both(),
    useSummary((summary) => summary.shownUs),
  );
  const { id, config } = player.run().scenario;
  // Load brings Aurora's figure down, and size MySQL's up: one after the other.
  const isLoaded = id === PAPER_LOAD.run.scenario.id;
  const shows = isLoaded ? openingOf('many-pages') : PAPER_LOAD;
  const { putIn, left } = aboutIos(config.engine);
  const isCalibrated = playsBy(config.engine, 'one sender');
  const iosText = (side: Side, ios: number | null): string =>
    some(ios, (value) => `${figure(value)}${side === 'aurora' && isCalibrated ? '*' : ''}`);
  return (
    <>
      <Sides
        name="Published and simulated"
        rows={[
          ['I/Os a commit, published', (side) => String(PUBLISHED[side].iosPerTransaction)],
          ['I/Os a commit, simulated', (side) => iosText(side, scores[side].ios)],
          ['At all disks, simulated', (side) => iosText(side, scores[side].storedIos)],
          ['Last recovery, simulated', (side) => some(scores[side].recoveryUs, lengthText)],
        ]}
      />
      <Note>
        {isCalibrated ? '* ' : ''}
        {putIn} {left}
      </Note>
      {id === 'many-pages' ? (
        <Note>
          This short run is not a general result. Aurora needs fewer I/Os here because four
          transactions share each batch; at the same rate but one at a time, it needs more than
          MySQL.
        </Note>
      ) : null}
      <Note>{OFFERED_LOAD}</Note>
      <Buttons name="Other loads">
        {shows ? (
          <Button onClick={() => player.beginAnew(shows.run, shows.at)}>
            {isLoaded ? 'See a load with many pages' : 'See the paper’s load'}
          </Button>
        ) : null}
        <Button onClick={() => void cost.run()}>{cost.title()}</Button>
      </Buttons>
      <Note>
        Published ({PUBLISHED.source}): {numberText(PUBLISHED.aurora.transactions)} transactions
        against {numberText(PUBLISHED.mysql.transactions)} in 30&nbsp;min of SysBench write-only on
        100&nbsp;GB. I/Os are those at the database node: each of Aurora’s six copies counted,
        MySQL’s mirrors and standby not.
      </Note>
    </>
  );
}
